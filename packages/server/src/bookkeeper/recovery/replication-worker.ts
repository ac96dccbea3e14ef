import type { Clock, NodeId, Timer } from "@pulsewire/runtime";
import { MetadataError } from "../../metadata/metadata-store.ts";
import type { BookKeeperClient } from "../client/bookkeeper-client.ts";
import { BookKeeperError, DamageError } from "../client/bookkeeper-error.ts";
import { lastFragment } from "../client/ledger-metadata.ts";
import type { VersionedLedgerMetadata } from "../client/ledger-metadata-store.ts";
import { FragmentReplicator, type Replacement } from "./fragment-replicator.ts";
import { endLimbos, type Limbos, limbosOf } from "./limbo.ts";
import type { AutoRecoverySettings } from "./recovery-settings.ts";
import type { RecoveryStatistics } from "./recovery-statistics.ts";
import type { UnderReplicatedLedger, UnderReplication } from "./under-replication.ts";

export interface ReplicationWorkerOptions {
  clock: Clock;
  bookkeeper: BookKeeperClient;
  marks: UnderReplication;
  settings: AutoRecoverySettings;
  statistics: RecoveryStatistics;
  /** Returns the running bookies, writable or read-only. Rejects with a `BookKeeperError`. */
  registered(): Promise<ReadonlySet<NodeId>>;
  /** Called when a ledger's copies cannot be restored. The worker retries the ledger. */
  onError(error: unknown): void;
}

/**
 * Restores missing copies. The worker locks one under-replicated ledger at a time. The lock expires with the worker's
 * session, so that another worker can take over after a crash. If a ledger cannot be copied, the worker retries it
 * after a delay.
 */
export class ReplicationWorker implements AsyncDisposable {
  readonly #options: ReplicationWorkerOptions;
  readonly #replicator: FragmentReplicator;
  readonly #watch: Disposable;
  /** Ledgers that could not be restored, with the time of their next attempt. */
  readonly #retryAtMs = new Map<number, number>();
  /**
   * Ledgers that this worker may still have locked without working on them, because a request to lock or unlock them
   * has failed.
   */
  readonly #strayLocks = new Set<number>();
  /**
   * Ledgers whose writer still has time to replace a lost bookie. When the timer expires, the worker recovers the
   * ledger.
   */
  readonly #waiting = new Map<number, Timer>();
  /** Recoveries of ledgers whose writer did not replace a lost bookie in time. They run in parallel with the passes. */
  readonly #finishing = new Set<Promise<void>>();
  /** Ledgers whose damage has been reported. It lasts until an operator acts, so further attempts are silent. */
  readonly #damaged = new Set<number>();
  #timer: Timer | undefined;
  #running: Promise<void> | undefined;
  #again = false;
  #stopped = false;

  constructor(options: ReplicationWorkerOptions) {
    this.#options = options;
    this.#replicator = new FragmentReplicator(options);
    this.#watch = options.marks.onWork(() => this.wake());
  }

  /** Searches for ledgers to restore, immediately or after the current pass. */
  wake(): void {
    this.#again = true;
    if (this.#stopped || this.#running !== undefined) return;
    this.#running = this.#run().finally(() => {
      this.#running = undefined;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stopped = true;
    this.#replicator.stop();
    this.#watch[Symbol.dispose]();
    this.#timer?.cancel();
    for (const timer of this.#waiting.values()) timer.cancel();
    await Promise.all([this.#running, ...this.#finishing]);
  }

  async #run(): Promise<void> {
    while (this.#again && !this.#stopped) {
      this.#again = false;
      try {
        await this.#pass();
      } catch (error) {
        // Report the error and try again later. The marks still exist, so any worker that reaches the metadata store
        // can continue.
        this.#options.onError(error);
        this.#wakeIn(this.#options.settings.rwRereplicateBackoffMs);
      }
    }
  }

  async #pass(): Promise<void> {
    const { marks, clock } = this.#options;
    for (const ledgerId of this.#strayLocks) {
      await marks.unlock(ledgerId);
      this.#strayLocks.delete(ledgerId);
    }
    if (!(await marks.enabled())) return;
    // Another worker can have restored these ledgers.
    for (const [ledgerId, atMs] of this.#retryAtMs) if (atMs <= clock.monotonicMs()) this.#retryAtMs.delete(ledgerId);
    const locked = await marks.locked();
    for (const ledgerId of await marks.list()) {
      if (this.#stopped) return;
      const retryAtMs = this.#retryAtMs.get(ledgerId) ?? 0;
      if (retryAtMs > clock.monotonicMs()) this.#wakeIn(retryAtMs - clock.monotonicMs());
      else if (!locked.has(ledgerId) && !this.#waiting.has(ledgerId)) await this.#lockAndRestore(ledgerId);
    }
  }

  async #lockAndRestore(ledgerId: number): Promise<void> {
    const { marks, statistics } = this.#options;
    this.#strayLocks.add(ledgerId);
    const locked = await marks.lock(ledgerId);
    this.#strayLocks.delete(ledgerId);
    if (!locked) return;
    let keepLock = false;
    try {
      const mark = await marks.read(ledgerId);
      if (mark === undefined) return;
      statistics.replication_worker_REREPLICATE_OP_count++;
      keepLock = (await this.#restore(mark)) === "wait for writer";
      if (keepLock) this.#waitForWriter(ledgerId);
    } catch (error) {
      this.#retryLater(ledgerId, error);
    } finally {
      if (!keepLock) await this.#unlock(ledgerId);
    }
  }

  async #restore(mark: UnderReplicatedLedger, graceEnded = false): Promise<"done" | "wait for writer"> {
    const { marks, bookkeeper, statistics } = this.#options;
    const { ledgerId } = mark;
    let ledger: VersionedLedgerMetadata;
    try {
      ledger = await bookkeeper.readMetadata(ledgerId);
    } catch (error) {
      if (!(error instanceof BookKeeperError) || error.code !== "NoSuchLedger") throw error;
      await marks.clear(mark);
      this.#damaged.delete(ledgerId);
      this.#retryAtMs.delete(ledgerId);
      return "done";
    }
    const { running, ...replacement } = await this.#replacementOf(mark);
    // Include bookies that are being decommissioned. Their limbo ends once the ledger no longer uses them.
    const limbos = await limbosOf(bookkeeper.pool, ledgerId, running);
    // Read the metadata again after the limbos. The newer metadata lists all fragments that can have lost entries, and
    // shows whether the ledger must be fenced.
    if (limbos.size > 0) ledger = await bookkeeper.readMetadata(ledgerId);
    if (this.#isWrittenToLostBookie(ledger, replacement)) {
      if (!graceEnded) return "wait for writer";
      // Check before the recovery that other bookies can store the copies, and reject otherwise. The recovery would
      // fence the writer without any benefit.
      await this.#replicator.targets(ledger.metadata, lastFragment(ledger.metadata), replacement);
      ledger = await bookkeeper.recoverLedger(ledgerId);
    } else if (needsRecovery(ledger, limbos)) {
      // Copy the existing entries immediately, but recover the ledger later. The limbo ends only once the ledger is
      // closed.
      if (!graceEnded) {
        await this.#replicator.replicate(ledger, replacement);
        return "wait for writer";
      }
      ledger = await bookkeeper.recoverLedger(ledgerId);
    }
    await this.#replicator.replicate(ledger, replacement);
    await endLimbos(bookkeeper.pool, ledger, limbos);
    statistics.replication_worker_NUM_FULL_OR_PARTIAL_LEDGERS_REPLICATED++;
    this.#damaged.delete(ledgerId);
    this.#retryAtMs.delete(ledgerId);
    // Start another pass if the mark has changed, because more copies have been lost in the meantime.
    if (!(await marks.clear(mark))) this.#again = true;
    return "done";
  }

  /** Returns the bookies whose copies must be replaced, and those of them that are running. */
  async #replacementOf({
    missingReplicas,
    leavingReplicas,
  }: UnderReplicatedLedger): Promise<Replacement & { running: readonly NodeId[] }> {
    const { registered, bookkeeper } = this.#options;
    const all = await registered();
    const running = missingReplicas.filter((bookie) => all.has(bookie));
    const from = new Set([...missingReplicas, ...leavingReplicas]);
    // Mark the other bookies as lost, so that reads try the running bookies first.
    for (const bookie of from) if (!all.has(bookie)) bookkeeper.pool.link(bookie).lost();
    const back = new Set(running.filter((bookie) => !leavingReplicas.includes(bookie)));
    return { from, back, running };
  }

  #isWrittenToLostBookie({ metadata }: VersionedLedgerMetadata, { from, back }: Replacement): boolean {
    if (metadata.state === "CLOSED") return false;
    return lastFragment(metadata).bookies.some((bookie) => from.has(bookie) && !back.has(bookie));
  }

  /**
   * Waits for the writer to replace the lost bookie, and recovers the ledger if the writer does not do so in time. The
   * worker keeps the lock in the meantime.
   */
  #waitForWriter(ledgerId: number): void {
    const { clock, settings, marks } = this.#options;
    const finish = async (): Promise<void> => {
      try {
        const mark = await marks.read(ledgerId);
        if (mark !== undefined) await this.#restore(mark, true);
      } catch (error) {
        this.#retryLater(ledgerId, error);
      } finally {
        this.#waiting.delete(ledgerId);
        await this.#unlock(ledgerId);
      }
    };
    const timer = clock.setTimer(settings.openLedgerRereplicationGracePeriod, () => {
      const finishing = finish();
      this.#finishing.add(finishing);
      void finishing.finally(() => this.#finishing.delete(finishing));
    });
    this.#waiting.set(ledgerId, timer);
  }

  async #unlock(ledgerId: number): Promise<void> {
    try {
      await this.#options.marks.unlock(ledgerId);
    } catch (error) {
      if (!(error instanceof MetadataError)) throw error;
      this.#strayLocks.add(ledgerId);
      this.#wakeIn(this.#options.settings.rwRereplicateBackoffMs);
    }
  }

  #retryLater(ledgerId: number, error: unknown): void {
    const { clock, settings, statistics } = this.#options;
    if (this.#stopped) return;
    statistics.replication_worker_NUM_DEFER_LEDGER_LOCK_RELEASE_OF_FAILED_LEDGER++;
    this.#retryAtMs.set(ledgerId, clock.monotonicMs() + settings.rwRereplicateBackoffMs);
    this.#wakeIn(settings.rwRereplicateBackoffMs);
    if (error instanceof DamageError && this.#damaged.has(ledgerId)) return;
    if (error instanceof DamageError) this.#damaged.add(ledgerId);
    this.#options.onError(error);
  }

  #wakeIn(delayMs: number): void {
    if (this.#stopped || this.#timer !== undefined) return;
    this.#timer = this.#options.clock.setTimer(delayMs, () => {
      this.#timer = undefined;
      this.wake();
    });
  }
}

/**
 * Returns whether a ledger must be recovered before its limbo can end. This is the case for an open ledger whose last
 * entries may be stored on the bookies in limbo, because its end is still unknown.
 */
function needsRecovery({ metadata }: VersionedLedgerMetadata, limbos: Limbos): boolean {
  if (metadata.state === "CLOSED" || limbos.size === 0) return false;
  return metadata.state === "IN_RECOVERY" || lastFragment(metadata).bookies.some((bookie) => limbos.has(bookie));
}
