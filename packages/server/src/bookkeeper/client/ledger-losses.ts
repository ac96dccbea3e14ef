import type { EntryRange, EntryRanges } from "../wire/entry-ranges.ts";
import type { BookiePool } from "./bookie-pool.ts";
import { DamageError } from "./bookkeeper-error.ts";
import { lastKeptId } from "./ledger-metadata.ts";
import type { LedgerMetadataStore } from "./ledger-metadata-store.ts";
import { LedgerRecovery } from "./ledger-recovery.ts";
import { type LedgerSurvey, type SurveyScope, surveyLedger } from "./ledger-survey.ts";
import { closedBy } from "./ledger-verdict.ts";
import { type ReadableLedger, type ReadLosses, ReplicaReader } from "./replica-reader.ts";

/** Learns of lost entries, and decides whether a client continues without them. */
export interface LossPolicy {
  /** Whether reads skip lost entries. The ledger does not change. */
  readonly skipsLostEntries: boolean;
  /** Whether a recovery closes a damaged ledger, and gives up its lost entries for good. */
  readonly forcesRecovery: boolean;
  onLoss(survey: LedgerSurvey): void;
  onSkipped(survey: LedgerSurvey): void;
}

/** Finds out whether a failed read or recovery is due to a loss, and applies the policy. */
export class LedgerLosses implements ReadLosses {
  readonly #pool: BookiePool;
  readonly #store: LedgerMetadataStore;
  readonly #policy: LossPolicy;

  constructor(pool: BookiePool, store: LedgerMetadataStore, policy: LossPolicy) {
    this.#pool = pool;
    this.#store = store;
    this.#policy = policy;
  }

  get skipsLostEntries(): boolean {
    return this.#policy.skipsLostEntries;
  }

  async toSkip(
    { ledgerId, lastConfirmed }: ReadableLedger,
    range: EntryRange,
    failure: DamageError,
  ): Promise<EntryRanges> {
    const skips = this.skipsLostEntries;
    const survey = await this.#lossOf(ledgerId, skips ? [0, lastConfirmed] : range, failure);
    this.#policy.onLoss(survey);
    if (!skips) throw new LossError(failure);
    this.#policy.onSkipped(survey);
    return survey.verdict.lost;
  }

  /** Runs a recovery. If a loss prevents it and the policy allows it, gives up the lost entries and runs it again. */
  async recovering<T>(ledgerId: number, recover: () => Promise<T>): Promise<T> {
    try {
      return await recover();
    } catch (error) {
      if (!(error instanceof DamageError)) throw error;
      if (!this.#policy.forcesRecovery) {
        this.#policy.onLoss(await this.#lossOf(ledgerId, "end", error));
        throw new LossError(error);
      }
      await new LedgerRecovery(this.#pool, this.#store).fence(ledgerId);
      await this.#giveUp(await this.#lossOf(ledgerId, "thorough", error));
      return recover();
    }
  }

  /** Rejects with the failure unless a loss is certain. */
  async #lossOf(ledgerId: number, scope: SurveyScope, failure: DamageError): Promise<LedgerSurvey> {
    const survey = await surveyLedger(this.#pool, this.#store, ledgerId, scope);
    if (survey?.outcome !== "loss") throw failure;
    return survey;
  }

  async #giveUp(survey: LedgerSurvey): Promise<void> {
    const { ledgerId, metadata, verdict } = survey;
    const last = lastKeptId(closedBy(metadata, verdict, 0));
    const reader = new ReplicaReader({ ledgerId, metadata, lastConfirmed: last }, this.#pool);
    const [entry] = last < 0 ? [] : await reader.read(last, last);
    const closed = await this.#store.update(survey, closedBy(metadata, verdict, entry?.lengthBytes ?? 0));
    if (closed !== undefined) this.#policy.onSkipped(survey);
  }
}

/** A failure whose cause is a loss that the policy has learned of. */
export class LossError extends DamageError {
  constructor({ code, detail }: DamageError) {
    super(code, `${detail}. Stored data is damaged or missing, and \`pulsewire health\` names the remedy`);
  }
}
