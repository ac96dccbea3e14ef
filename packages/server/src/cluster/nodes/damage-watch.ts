import { type Clock, type NodeId, Timeout } from "@pulsewire/runtime";
import { shellQuoted } from "@pulsewire/workbench/shell-quoted";
import type { DamageReport } from "../../admin/damage-report.ts";
import { inspectCopy } from "../../bookkeeper/bookie/inspect-copy.ts";
import type { LossPolicy } from "../../bookkeeper/client/ledger-losses.ts";
import { type Inspector, type LedgerSurvey, surveyLedger } from "../../bookkeeper/client/ledger-survey.ts";
import { type Bookie, LedgerMetadataStore, StorageError } from "../../bookkeeper/index.ts";
import type { EntryRange } from "../../bookkeeper/wire/entry-ranges.ts";
import type { LedgerCopy } from "../../bookkeeper/wire/ledger-copy.ts";
import type { ServerLog } from "../../log/server-log.ts";
import type { MetadataStore } from "../../metadata/index.ts";
import type { ResolvedOptions } from "../options/resolved-options.ts";
import { damagedTopicsOf, lossText, topicOf } from "./damaged-topics.ts";

/** Time for which a report waits for the ledgers that are being judged, in ms. Probes often have a limit of 1 s. */
const WAIT_MS = 300;

export interface DamageWatchOptions {
  clock: Clock;
  /** The cluster's own metadata session. */
  session: MetadataStore;
  log: ServerLog | undefined;
  options: Pick<ResolvedOptions, "settings" | "dataDir" | "onError">;
}

/**
 * Knows the damaged topics of a running cluster. Judges the ledgers that are in limbo when a bookie starts, and those in
 * which a broker or the Auditor has met a loss. Stores nothing, and reads nothing in a healthy cluster.
 */
export class DamageWatch implements LossPolicy, Inspector, Disposable {
  readonly #parts: DamageWatchOptions;
  readonly #ledgers: LedgerMetadataStore;
  readonly #losses = new Map<number, LedgerSurvey>();
  /** The ledgers that wait to be judged. */
  readonly #suspects = new Set<number>();
  readonly #seen = new WeakSet<Bookie>();
  #nodes: readonly { readonly bookie: Bookie }[] = [];
  #topics: DamageReport["damagedTopics"] = [];
  #looking: Promise<void> | undefined;

  constructor(parts: DamageWatchOptions) {
    this.#parts = parts;
    this.#ledgers = new LedgerMetadataStore(parts.session);
  }

  get skipsLostEntries(): boolean {
    return this.#parts.options.settings.autoSkipNonRecoverableData;
  }

  get forcesRecovery(): boolean {
    return this.skipsLostEntries || this.#parts.options.settings.managedLedgerForceRecovery;
  }

  /** @param nodes The cluster's list of bookies, which can change. */
  start(nodes: readonly { readonly bookie: Bookie }[]): void {
    this.#nodes = nodes;
    this.look();
  }

  /** Takes the survey of a part of a ledger. Clients repeat a failed read often, so only the first one counts. */
  onLoss(survey: LedgerSurvey): void {
    if (this.#losses.has(survey.ledgerId)) return;
    this.#suspects.add(survey.ledgerId);
    this.add(survey);
    this.look();
  }

  /** Judges a ledger in which a backup has found a loss. */
  suspect(ledgerId: number): void {
    this.#suspects.add(ledgerId);
    this.look();
  }

  /** Takes the survey of a whole ledger. */
  add(survey: LedgerSurvey): void {
    this.#losses.set(survey.ledgerId, survey);
  }

  onSkipped(survey: LedgerSurvey): void {
    const setting = this.skipsLostEntries ? "autoSkipNonRecoverableData" : "managedLedgerForceRecovery";
    const text = `${topicOf(survey)} skips lost data, because ${setting} is set: ${lossText(survey)}`;
    const { log, options } = this.#parts;
    // The log would limit the number of errors, and this line can be the only record of the loss.
    if (log === undefined) options.onError?.(new StorageError("Corrupt", text));
    else log.write("error", text);
  }

  /** Updates the damaged topics and the log in the background. */
  look(): void {
    const bookies = this.#nodes.map(({ bookie }) => bookie);
    if (bookies.some((bookie) => !this.#seen.has(bookie))) {
      for (const bookie of bookies) this.#seen.add(bookie);
      const inLimbo = bookies.flatMap(({ storage }) => [...storage.limboIds()]);
      for (const ledgerId of [...inLimbo, ...this.#losses.keys()]) this.#suspects.add(ledgerId);
    }
    if (this.#suspects.size + this.#losses.size + this.#topics.length === 0) return;
    this.#looking ??= this.#look()
      // Only the metadata store can fail here, which is an incident of its own. The next look continues.
      .catch(() => undefined)
      .finally(() => {
        this.#looking = undefined;
      });
  }

  /** Returns undefined if no topic is known to be damaged. */
  async report(): Promise<DamageReport | undefined> {
    this.look();
    if (this.#looking !== undefined) {
      await new Timeout(this.#parts.clock, WAIT_MS, () => undefined).run(() => this.#looking);
      // If the metadata store fails, the previous result stays.
      if (this.#looking !== undefined) await this.#publish().catch(() => undefined);
    }
    return this.#topics.length === 0 ? undefined : { damagedTopics: this.#topics, remedy: this.#remedy };
  }

  async inspect(id: NodeId, ledgerId: number, range: EntryRange): Promise<LedgerCopy | undefined> {
    const running = (): Bookie | undefined =>
      this.#nodes.find(({ bookie }) => bookie.id === id && !bookie.killed)?.bookie;
    // Entries in memory are read without a pause, so let other work have a turn.
    await new Promise<void>((resolve) => this.#parts.clock.soon(resolve));
    const bookie = running();
    const copy = bookie && (await inspectCopy(bookie.storage, ledgerId, range).catch(() => undefined));
    return running() === bookie ? copy : undefined;
  }

  [Symbol.dispose](): void {
    this.#nodes = [];
    this.#suspects.clear();
    this.#losses.clear();
  }

  async #look(): Promise<void> {
    for (const loss of this.#losses.values()) if (await this.#hasChanged(loss)) this.#suspects.add(loss.ledgerId);
    for (const ledgerId of this.#suspects) {
      const survey = await surveyLedger(this, this.#ledgers, ledgerId, "all");
      if (survey?.outcome === "loss") this.add(survey);
      else if (survey?.outcome !== "unknown") this.#losses.delete(ledgerId);
      const isOutdated =
        survey?.outcome === "unknown" && (await this.#ledgers.read(ledgerId)).version !== survey.version;
      this.#suspects.delete(ledgerId);
      if (isOutdated) this.#suspects.add(ledgerId);
    }
    await this.#publish();
  }

  /** Returns whether a ledger has changed, or its first missing entry is back. */
  async #hasChanged({ ledgerId, version, verdict }: LedgerSurvey): Promise<boolean> {
    const entryId = verdict.lost[0]?.[0] ?? verdict.lastEntryId + 1;
    const now = await surveyLedger(this, this.#ledgers, ledgerId, [entryId, entryId]);
    return now?.version !== version || now.outcome === "readable";
  }

  async #publish(): Promise<void> {
    const { session, log } = this.#parts;
    this.#topics = await damagedTopicsOf(session, this.#losses.values());
    log?.update(
      "damaged topics",
      this.#topics.map(({ topic, summary }) => [`Topic "${topic}" is damaged`, `Its ${summary}. ${this.#remedy}`]),
    );
  }

  get #remedy(): string {
    const { dataDir } = this.#parts.options;
    if (dataDir === undefined)
      return "Set `autoSkipNonRecoverableData` to skip what is lost, or delete the topic by force";
    return (
      `Stop the server, and put missing files back. If they are gone, run \`pulsewire check ${shellQuoted(dataDir)}\` ` +
      `and \`pulsewire repair ${shellQuoted(dataDir)} --accept-loss\`. You can also delete a topic by force`
    );
  }
}
