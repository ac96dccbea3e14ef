import type { Clock, NodeId, Timer } from "@pulsewire/runtime";
import { counted } from "@pulsewire/runtime/units";
import { BookKeeperError } from "../client/bookkeeper-error.ts";
import type { LedgerMetadataStore } from "../client/ledger-metadata-store.ts";
import { bookiesIn, bookiesOf, readIfExists } from "./ledger-bookies.ts";
import type { UnderReplication } from "./under-replication.ts";

/** Milliseconds between two checks for ledgers that still use the bookie. */
const CHECK_INTERVAL_MS = 200;

const TURN_ON = "auto-recovery is off; turn it on with PUT /api/v1/autorecovery/status?enabled=true";

export interface DecommissionerOptions {
  clock: Clock;
  ledgers: LedgerMetadataStore;
  marks: UnderReplication;
  /** Whether auto-recovery is enabled in the settings (`autoRecoveryDaemonEnabled`). */
  autoRecovery: boolean;
}

/** The bookie to decommission, and information about the other bookies. */
export interface Decommission {
  bookie: NodeId;
  /** Number of other bookies that accept new entries. */
  writableOthers: number;
  /** Makes the bookie read-only. Called before each check, because a restarted bookie is writable again. */
  makeReadOnly(): Promise<void>;
  /** Milliseconds after which the decommission fails. Default: no limit. */
  timeoutMs?: number | undefined;
}

/** Decommissions bookies by moving their copies to other bookies. */
export class Decommissioner implements Disposable {
  readonly #options: DecommissionerOptions;
  #disposed = false;

  constructor(options: DecommissionerOptions) {
    this.#options = options;
  }

  /**
   * Moves all copies of a bookie to other bookies. Resolves once no ledger uses the bookie.
   *
   * Rejects with a `BookKeeperError`:
   * - `NotEnoughBookies`: the other bookies are too few to store a ledger. The bookie stays writable.
   * - `DecommissionFailed`: auto-recovery is off, the time limit has passed, or the cluster is closing.
   */
  async drain(decommission: Decommission): Promise<void> {
    const { bookie, makeReadOnly, timeoutMs } = decommission;
    const { clock, marks } = this.#options;
    await this.#checkOthers(decommission);
    const startMs = clock.monotonicMs();
    for (;;) {
      await makeReadOnly();
      const left = await this.#markLeaving(bookie);
      if (left === 0) return;
      if (this.#disposed) throw failed(bookie, "the cluster is closing");
      const state = `the bookie still stores ${counted(left, "ledger")} and stays read-only`;
      if (!(await marks.enabled())) throw failed(bookie, `${state}: ${TURN_ON}, then decommission it again`);
      if (timeoutMs !== undefined && clock.monotonicMs() - startMs >= timeoutMs) {
        throw failed(bookie, `timed out after ${timeoutMs} ms; ${state}; decommission it again to continue`);
      }
      await this.#pause();
    }
  }

  [Symbol.dispose](): void {
    this.#disposed = true;
  }

  async #checkOthers({ bookie, writableOthers }: Decommission): Promise<void> {
    const { ledgers, marks, autoRecovery } = this.#options;
    for (const ledgerId of await ledgers.list()) {
      const ledger = await readIfExists(ledgers, ledgerId);
      if (ledger === undefined || !bookiesIn(ledger).includes(bookie)) continue;
      if (!autoRecovery) {
        throw failed(bookie, "its ledgers cannot be copied, because autoRecoveryDaemonEnabled is false");
      }
      if (!(await marks.enabled())) throw failed(bookie, `its ledgers cannot be copied: ${TURN_ON}`);
      const { ensembleSize } = ledger;
      if (writableOthers >= ensembleSize) continue;
      const detail = `ledger ${ledgerId} needs ${ensembleSize} writable bookies, but only ${writableOthers} remain without ${bookie}`;
      throw new BookKeeperError("NotEnoughBookies", detail);
    }
  }

  /** Marks all ledgers of a bookie, so that their copies are moved. Returns the number of these ledgers. */
  async #markLeaving(bookie: NodeId): Promise<number> {
    const { ledgers, marks } = this.#options;
    let left = 0;
    for (const ledgerId of await ledgers.list()) {
      if (!(await bookiesOf(ledgers, ledgerId)).includes(bookie)) continue;
      left++;
      await marks.mark(ledgerId, [], [bookie]);
    }
    return left;
  }

  #pause(): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const resume = (): void => resolve(undefined);
    const timer: Timer = this.#options.clock.setTimer(CHECK_INTERVAL_MS, resume, { keepAlive: true });
    return promise.finally(() => timer.cancel());
  }
}

function failed(bookie: NodeId, detail: string): BookKeeperError {
  return new BookKeeperError("DecommissionFailed", `cannot decommission bookie ${bookie}: ${detail}`);
}
