import type { ClientContext } from "../context/client-context.ts";
import { CoordinatedTransaction } from "./coordinated-transaction.ts";
import { TransactionCoordinators } from "./transaction-coordinators.ts";

/** Begins the transactions of a client, on the cluster that it uses at that time. */
export class TransactionStarter {
  readonly #context: ClientContext;
  readonly #membersClass: unknown;
  #coordinators: TransactionCoordinators | undefined;

  /** @param membersClass See `CoordinatedTransaction`. */
  constructor(context: ClientContext, membersClass: unknown) {
    this.#membersClass = membersClass;
    this.#context = context;
  }

  /** Rejects with a `PulsarError`. */
  async begin(timeoutMs: number): Promise<CoordinatedTransaction> {
    if (this.#coordinators?.areLeft !== false) this.#coordinators = new TransactionCoordinators(this.#context);
    const coordinators = this.#coordinators;
    const { clock } = this.#context.runtime;
    const requestedMs = clock.monotonicMs();
    const id = await coordinators.begin(timeoutMs).catch((error: unknown) => {
      if (!coordinators.areLeft) throw error;
    });
    if (id === undefined) return this.begin(timeoutMs);
    return new CoordinatedTransaction(coordinators, clock, id, {
      timeoutMs,
      requestedMs,
      membersClass: this.#membersClass,
    });
  }
}
