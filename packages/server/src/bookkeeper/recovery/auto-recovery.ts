import type { Clock, Messenger, NodeId, Random, Timer } from "@pulsewire/runtime";
import type { MetadataStore } from "../../metadata/metadata-store.ts";
import { BookKeeperClient } from "../client/bookkeeper-client.ts";
import type { BookKeeperClientSettings } from "../client/client-settings.ts";
import { lastFragment } from "../client/ledger-metadata.ts";
import { type LedgerSurvey, surveyLedger } from "../client/ledger-survey.ts";
import { Auditor } from "./auditor.ts";
import { type LedgerLists, OrphanCollector, type OrphansFound } from "./orphan-collector.ts";
import type { AutoRecoverySettings } from "./recovery-settings.ts";
import type { RecoveryStatistics } from "./recovery-statistics.ts";
import { ReplicationWorker } from "./replication-worker.ts";
import { UnderReplication } from "./under-replication.ts";

export interface AutoRecoveryOptions {
  clock: Clock;
  random: Random;
  messenger: Messenger;
  /** The metadata session of the node. The node closes the session. */
  metadata: MetadataStore;
  /** The id of the node that runs this part of auto-recovery. */
  nodeId: NodeId;
  client?: Partial<BookKeeperClientSettings>;
  settings: AutoRecoverySettings;
  statistics: RecoveryStatistics;
  /** Determines which ledgers are in use. Default: orphaned ledgers are not deleted. */
  lists?: LedgerLists;
  /** Called when the check of all ledgers finds entries without an intact copy. */
  onLoss?: (survey: LedgerSurvey) => void;
  /** Called when a task fails. Auto-recovery retries the task. */
  onError?: ((error: unknown) => void) | undefined;
}

/** The part of auto-recovery that runs in one node: a candidate for the Auditor, and a replication worker. */
export class AutoRecovery implements AsyncDisposable {
  readonly auditor: Auditor;
  readonly #bookkeeper: BookKeeperClient;
  readonly #worker: ReplicationWorker;
  readonly #options: AutoRecoveryOptions;
  readonly #orphans: OrphanCollector | undefined;
  #orphanTicker: Timer | undefined;
  #collecting = false;

  constructor(options: AutoRecoveryOptions) {
    const { clock, random, messenger, metadata, nodeId, settings, statistics, onError = () => undefined } = options;
    this.#options = options;
    const own = `${nodeId}/auto-recovery`;
    this.#bookkeeper = new BookKeeperClient({
      clock,
      random: random.fork(own),
      messenger,
      metadata,
      nodeId: own,
      settings: { ...options.client },
    });
    const marks = new UnderReplication(metadata);
    const { ledgers, pool } = this.#bookkeeper;
    const common = { clock, marks, settings, statistics, registered: () => pool.registered(), onError };
    this.auditor = new Auditor({
      ...common,
      metadata,
      ledgers,
      self: nodeId,
      lacking: (ledgerId, running) => this.#check(ledgerId, running),
    });
    this.#worker = new ReplicationWorker({ ...common, bookkeeper: this.#bookkeeper });
    const { lists } = options;
    if (lists !== undefined) this.#orphans = new OrphanCollector({ ...common, bookkeeper: this.#bookkeeper, lists });
  }

  /**
   * Deletes ledgers that have been orphaned for `orphanLedgerGracePeriod`. Returns `undefined` if `lists` is not set.
   * Rejects with a `MetadataError` or a `BookKeeperError`.
   */
  async collectOrphans(): Promise<OrphansFound | undefined> {
    return this.#orphans?.collect();
  }

  /** Judges a ledger, and returns the bookies that lack copies which other bookies have. */
  async #check(ledgerId: number, running: ReadonlySet<NodeId>): Promise<NodeId[]> {
    const { pool, ledgers } = this.#bookkeeper;
    // Do not wait for a lost bookie, once for each of its ledgers.
    const inspect: typeof pool.inspect = async (bookie, ...part) =>
      running.has(bookie) ? pool.inspect(bookie, ...part) : undefined;
    const survey = await surveyLedger({ inspect }, ledgers, ledgerId, "all");
    if (survey === undefined) return [];
    const { metadata, verdict, outcome } = survey;
    if (outcome === "loss") this.#options.onLoss?.(survey);
    // Copies in the open fragment can still be on their way.
    const end = metadata.state === "CLOSED" ? Number.POSITIVE_INFINITY : lastFragment(metadata).firstEntryId;
    return [...verdict.lacking].filter(([, ids]) => ids.some(([first]) => first < end)).map(([bookie]) => bookie);
  }

  start(): void {
    this.auditor.stand();
    this.#worker.wake();
    const { clock, settings, onError = () => undefined } = this.#options;
    const intervalMs = settings.orphanLedgerCheckInterval * 1000;
    if (intervalMs === 0) return;
    this.#orphanTicker = clock.setTicker(intervalMs, () => {
      if (!this.auditor.elected || this.#collecting) return;
      this.#collecting = true;
      this.collectOrphans()
        .catch(onError)
        .finally(() => {
          this.#collecting = false;
        });
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.auditor[Symbol.dispose]();
    this.#orphanTicker?.cancel();
    const stopping = this.#worker[Symbol.asyncDispose]();
    // Close the client first, which fails the requests that the worker is waiting for.
    this.#bookkeeper.close();
    await stopping;
  }
}
