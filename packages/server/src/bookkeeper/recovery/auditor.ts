import { type Clock, type NodeId, Serial, type Timer } from "@pulsewire/runtime";
import { MetadataError, type MetadataStore } from "../../metadata/metadata-store.ts";
import { onSessionRenewed } from "../../metadata/renewing-metadata.ts";
import type { LedgerMetadataStore } from "../client/ledger-metadata-store.ts";
import { AVAILABLE_BOOKIES_KEY } from "../wire/bookie-registration.ts";
import { bookiesOf } from "./ledger-bookies.ts";
import type { AutoRecoverySettings } from "./recovery-settings.ts";
import type { RecoveryStatistics } from "./recovery-statistics.ts";
import { AUDITOR_KEY, type UnderReplication } from "./under-replication.ts";

/** Milliseconds between a failed election or audit and the next attempt. */
const RETRY_MS = 1_000;

export interface AuditorOptions {
  clock: Clock;
  metadata: MetadataStore;
  ledgers: LedgerMetadataStore;
  marks: UnderReplication;
  settings: AutoRecoverySettings;
  statistics: RecoveryStatistics;
  /** Returns the running bookies, writable or read-only. Rejects with a `BookKeeperError`. */
  registered(): Promise<ReadonlySet<NodeId>>;
  /** Returns the bookies that lack copies of a ledger's entries. Rejects with a `BookKeeperError`. */
  lacking(ledgerId: number, running: ReadonlySet<NodeId>): Promise<NodeId[]>;
  /** The name of this node. */
  self: NodeId;
  /** Called when an election or audit fails. The Auditor retries it. */
  onError(error: unknown): void;
}

/**
 * Finds ledgers that lack copies and marks them for the replication workers. All nodes are candidates, and one of them
 * is elected as the Auditor. The Auditor checks the ledgers each time a bookie is lost, and periodically.
 */
export class Auditor implements Disposable {
  readonly #options: AuditorOptions;
  readonly #watches: Disposable[];
  #state: "candidate" | "auditor" | "stopped" = "candidate";
  #electing = false;
  #timer: Timer | undefined;
  #delay: Timer | undefined;
  #tickers: Timer[] = [];
  readonly #audits = new Serial();

  constructor(options: AuditorOptions) {
    this.#options = options;
    const { metadata } = options;
    this.#watches = [
      metadata.watch(AUDITOR_KEY, ({ type, key }) => {
        if (key === AUDITOR_KEY && type === "deleted") this.stand();
      }),
      metadata.watch(AVAILABLE_BOOKIES_KEY, ({ type }) => this.#bookiesChanged(type)),
      metadata.onSessionExpired(() => this.#stepDown()),
      onSessionRenewed(metadata, () => this.stand()),
    ];
  }

  get elected(): boolean {
    return this.#state === "auditor";
  }

  /** Tries to become the Auditor. If another node is the Auditor, tries again when that node is lost. */
  stand(): void {
    if (this.#state !== "candidate" || this.#electing) return;
    this.#electing = true;
    this.#elect()
      .catch((error: unknown) => this.#retryLater(error))
      .finally(() => {
        this.#electing = false;
      });
  }

  /**
   * Checks immediately for lost bookies and marks their ledgers. Rejects with a `MetadataError` or a `BookKeeperError`.
   */
  audit(): Promise<void> {
    return this.#audits.run(() => this.#audit());
  }

  /**
   * Reads all copies of all ledgers, and marks ledgers with missing copies. Rejects with a `MetadataError` or a
   * `BookKeeperError`.
   */
  checkAllLedgers(): Promise<void> {
    return this.#audits.run(() => this.#checkAll());
  }

  [Symbol.dispose](): void {
    this.#state = "stopped";
    for (const timer of [this.#timer, this.#delay, ...this.#tickers]) timer?.cancel();
    for (const watch of this.#watches) watch[Symbol.dispose]();
  }

  async #elect(): Promise<void> {
    const { metadata, self, clock, settings } = this.#options;
    const before = metadata.sessionId;
    const own = `${self} ${before}`;
    try {
      await metadata.put(AUDITOR_KEY, new TextEncoder().encode(own), { expectedVersion: -1, ephemeral: true });
    } catch (error) {
      if (!(error instanceof MetadataError && error.code === "BadVersion")) throw error;
      // Read the key to find out who the Auditor is. Another node may have been elected, or this node, if the response
      // to its request was lost.
      const found = await metadata.get(AUDITOR_KEY);
      if (found === undefined) return this.#elect();
      if (new TextDecoder().decode(found.value) !== own) return;
    }
    if (this.#state !== "candidate" || metadata.sessionId !== before) return;
    this.#state = "auditor";
    const every = (seconds: number, work: () => void): Timer[] =>
      seconds === 0 ? [] : [clock.setTicker(seconds * 1000, work)];
    this.#tickers = [
      ...every(settings.auditorPeriodicBookieCheckInterval, () => this.#auditSoon()),
      ...every(settings.auditorPeriodicCheckInterval, () => {
        this.checkAllLedgers().catch((error: unknown) => this.#options.onError(error));
      }),
    ];
    this.#auditSoon();
  }

  #stepDown(): void {
    if (this.#state === "auditor") this.#state = "candidate";
    this.#delay?.cancel();
    this.#delay = undefined;
    for (const ticker of this.#tickers) ticker.cancel();
  }

  #retryLater(error: unknown): void {
    if (this.#state === "stopped") return;
    this.#options.onError(error);
    this.#timer?.cancel();
    this.#timer = this.#options.clock.setTimer(RETRY_MS, () => this.stand());
  }

  #bookiesChanged(type: string): void {
    if (this.#state !== "auditor") return;
    const { clock, settings, statistics } = this.#options;
    const delayMs = settings.lostBookieRecoveryDelay * 1000;
    if (type === "deleted" && delayMs === 0) this.#auditSoon();
    else if (type === "deleted" && this.#delay === undefined) {
      statistics.auditor_NUM_BOOKIE_AUDITS_DELAYED++;
      this.#delay = clock.setTimer(delayMs, () => {
        this.#delay = undefined;
        this.#auditSoon();
      });
    }
  }

  #auditSoon(): void {
    this.audit().catch((error: unknown) => {
      if (this.#state !== "auditor") return;
      this.#options.onError(error);
      this.#delay?.cancel();
      this.#delay = this.#options.clock.setTimer(RETRY_MS, () => {
        this.#delay = undefined;
        this.#auditSoon();
      });
    });
  }

  async #checkAll(): Promise<void> {
    const { ledgers, marks, statistics, lacking, registered } = this.#options;
    statistics.auditor_CHECK_ALL_LEDGERS_TIME_count++;
    const running = await registered();
    for (const ledgerId of await ledgers.list()) {
      if (this.#state === "stopped") return;
      statistics.auditor_NUM_LEDGERS_CHECKED++;
      const missing = await lacking(ledgerId, running);
      if (missing.length === 0) continue;
      if (await marks.mark(ledgerId, missing)) statistics.auditor_NUM_UNDER_REPLICATED_LEDGERS++;
    }
  }

  async #audit(): Promise<void> {
    const { ledgers, marks, statistics, registered } = this.#options;
    if (this.#state === "stopped") return;
    statistics.auditor_AUDIT_BOOKIES_TIME_count++;
    const running = await registered();
    for (const ledgerId of await ledgers.list()) {
      statistics.auditor_NUM_LEDGERS_CHECKED++;
      const missing = (await bookiesOf(ledgers, ledgerId)).filter((bookie) => !running.has(bookie));
      if (missing.length === 0) continue;
      if (await marks.mark(ledgerId, missing)) statistics.auditor_NUM_UNDER_REPLICATED_LEDGERS++;
    }
  }
}

/** Returns the node that runs the Auditor, from the value at `AUDITOR_KEY`. */
export function auditorNode(value: Uint8Array): NodeId {
  return new TextDecoder().decode(value).split(" ")[0] as NodeId;
}
