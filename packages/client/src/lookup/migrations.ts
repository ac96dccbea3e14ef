// Loaded after the first migration. It imports only types, so that a bundler makes it one small file.
import type { TopicName } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { PulsarError } from "../errors/errors.ts";
import type { Waits } from "../kit/waits.ts";

/** Time in ms between two attempts to reach the old cluster. */
const ATTEMPT_MS = 500;
/** Time in ms without a connection after which the old cluster counts as gone. */
const UNREACHABLE_MS = 2000;
/** Time in ms for which that verdict holds without another lookup. */
const GONE_MS = 1000;

interface Migration {
  readonly url: string;
  /** When the old cluster was last found to be gone. `undefined` if it has answered since. */
  goneMs?: number | undefined;
}

/**
 * Remembers where namespaces have migrated. The old cluster decides for as long as it accepts connections, because it can still
 * have a subscription's backlog, or topics that have not moved yet.
 */
export class Migrations {
  readonly #clock: Clock;
  readonly #waits: Waits;
  readonly #byNamespace = new Map<string, Migration>();
  /** The partitions of a topic share one test. */
  readonly #tests = new Map<string, Promise<string | undefined>>();

  constructor(clock: Clock, waits: Waits) {
    this.#clock = clock;
    this.#waits = waits;
  }

  /** Records the cluster that a broker has named for a topic, or `undefined` if the old cluster has kept it. */
  set({ namespace }: TopicName, url: string | undefined): void {
    if (url === undefined) this.#byNamespace.delete(namespace);
    else this.#byNamespace.set(namespace, { ...this.#byNamespace.get(namespace), url });
  }

  /**
   * Resolves with the new cluster of a namespace if it has migrated, and the old one is gone or lacks what `askOld` asks
   * for. Calls with the same `key` share one test. Never rejects.
   */
  async successorOf(namespace: string, key: string, askOld: () => Promise<unknown>): Promise<string | undefined> {
    const migration = this.#byNamespace.get(namespace);
    if (migration === undefined) return undefined;
    const { url, goneMs } = migration;
    if (goneMs !== undefined && this.#clock.monotonicMs() - goneMs < GONE_MS) return url;
    const test = this.#tests.getOrInsertComputed(key, () =>
      this.#test(migration, askOld).finally(() => this.#tests.delete(key)),
    );
    // A dial of a silent address takes long, and the old cluster has been found gone before.
    return goneMs === undefined ? test : Promise.race([test, this.#pause().then(() => url)]);
  }

  async #test(migration: Migration, askOld: () => Promise<unknown>): Promise<string | undefined> {
    const clock = this.#clock;
    const untilMs = clock.monotonicMs() + (migration.goneMs === undefined ? UNREACHABLE_MS : 0);
    for (;;) {
      const error = await askOld().then(
        () => undefined,
        (thrown: PulsarError) => thrown,
      );
      if (error?.code === "TopicNotFound" || error?.code === "AlreadyClosed") return migration.url;
      // Any answer within the time limit, even a refusal, shows that the cluster is still there.
      if (error?.name !== "ConnectionError" && error?.code !== "Timeout") {
        migration.goneMs = undefined;
        return undefined;
      }
      if (clock.monotonicMs() >= untilMs) {
        migration.goneMs = clock.monotonicMs();
        return migration.url;
      }
      if (!(await this.#pause())) return migration.url;
    }
  }

  /** Resolves with whether the client is still open. */
  #pause(): Promise<boolean> {
    return this.#waits.pause(ATTEMPT_MS).then(
      () => true,
      () => false,
    );
  }
}
