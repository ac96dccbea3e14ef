import type { Clock } from "@pulsewire/runtime";

/** A connection of `pg`, or of a pool like it. */
interface Connection {
  release(destroys?: boolean): unknown;
}

/** A transaction of knex or Sequelize. */
interface Transaction {
  isCompleted?(): boolean;
  rollback(): PromiseLike<unknown>;
}

export function isConnection(value: unknown): value is Connection {
  const { release, query } = Object(value);
  return typeof release === "function" && typeof query === "function";
}

export function isTransaction(value: unknown): value is Transaction {
  const { isTransaction: isOfKnex, rollback, afterCommit } = Object(value);
  return typeof value === "function"
    ? isOfKnex === true
    : typeof rollback === "function" && typeof afterCommit === "function";
}

/**
 * The connections and transactions that a process has taken from pools. The operating system would close them with the
 * process, whose own code no longer reaches its `finally`.
 */
export class Leases {
  readonly #real: Clock;
  /** `pg` gives a connection another `release` each time that it lends it. */
  readonly #connections = new Map<Connection, { readonly pool: unknown; readonly release: Connection["release"] }>();
  readonly #transactions = new Set<Transaction>();
  #hasExited = false;

  constructor(real: Clock) {
    this.#real = real;
  }

  /** Whether the clean-up of the process has ended. */
  get hasExited(): boolean {
    return this.#hasExited;
  }

  /** Notes the result of a call, if it must be given back. */
  add(result: unknown, pool: unknown): void {
    if (isTransaction(result)) this.#transactions.add(result);
    else if (isConnection(result)) this.#connections.set(result, { pool, release: result.release });
    if (this.#hasExited) this.#giveBack();
  }

  released(connection: Connection): void {
    this.#connections.delete(connection);
  }

  /** Gives everything back. The clean-up of the process can use a connection until it ends its pool. */
  async exit(cleanUp: Promise<void>): Promise<void> {
    const ticker = this.#real.setTicker(1, () => this.#giveBack());
    try {
      await cleanUp;
    } finally {
      ticker.cancel();
      this.#hasExited = true;
      this.#giveBack();
    }
  }

  #giveBack(): void {
    const endings = [...this.#transactions].map((one) => (): unknown => one.isCompleted?.() || one.rollback());
    this.#transactions.clear();
    for (const [connection, { pool, release }] of this.#connections) {
      if (!this.#hasExited && Object(pool).ending !== true) continue;
      this.#connections.delete(connection);
      endings.push(() => release.call(connection, true));
    }
    // A library can throw if the clean-up has already done the same.
    void Promise.allSettled(endings.map(async (end) => end()));
  }
}
