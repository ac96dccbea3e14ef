// Loaded after the first migration. It imports only types, so that a bundler makes it one small file.
import type { TopicName } from "@pulsewire/protocol";
import type { Clock, Timer } from "@pulsewire/runtime";
import type { PulsarError } from "../errors/errors.ts";

/** Time in ms between two lookups that test the old cluster. */
const ATTEMPT_MS = 500;
/** Number of lookups without a result after which the old cluster counts as gone. */
const ATTEMPTS_MAX = 4;
/** Time in ms for which that verdict holds without another lookup. */
const GONE_MS = 1000;

interface Migration {
  readonly url: string;
  /** When the old cluster was last found to be gone. `undefined` if it has answered since. */
  goneMs?: number | undefined;
}

/**
 * Remembers where namespaces have migrated. The old cluster decides for as long as it answers, because it can still
 * have a subscription's backlog, or topics that have not moved yet.
 */
export class Migrations {
  readonly #clock: Clock;
  readonly #askOld: (topic: string) => Promise<unknown>;
  readonly #byNamespace = new Map<string, Migration>();
  /** The partitions of a topic share one test. */
  readonly #tests = new Map<string, Promise<string | undefined>>();

  constructor(clock: Clock, askOld: (topic: string) => Promise<unknown>) {
    this.#clock = clock;
    this.#askOld = askOld;
  }

  /** Records the cluster that a broker has named for a topic, or `undefined` if the old cluster has kept it. */
  set({ namespace }: TopicName, url: string | undefined): void {
    if (url === undefined) this.#byNamespace.delete(namespace);
    else this.#byNamespace.set(namespace, { ...this.#byNamespace.get(namespace), url });
  }

  /** Resolves with the new cluster of a topic if its namespace has migrated and the old one is gone. Never rejects. */
  async successorOf(topic: TopicName): Promise<string | undefined> {
    const migration = this.#byNamespace.get(topic.namespace);
    if (migration === undefined) return undefined;
    const { url, goneMs } = migration;
    if (goneMs !== undefined && this.#clock.monotonicMs() - goneMs < GONE_MS) return url;
    const key = topic.partitionedTopicName;
    const test = this.#tests.get(key) ?? this.#test(topic.toString(), migration).finally(() => this.#tests.delete(key));
    this.#tests.set(key, test);
    return test;
  }

  #test(topic: string, migration: Migration): Promise<string | undefined> {
    return new Promise((resolve) => {
      let attempts = migration.goneMs === undefined ? ATTEMPTS_MAX : 1;
      let timer: Timer;
      const end = (url?: string): void => {
        timer.cancel();
        resolve(url);
      };
      const onAnswer = (): void => {
        migration.goneMs = undefined;
        end();
      };
      const onFailed = ({ code }: PulsarError): void => {
        if (code === "TopicNotFound" || code === "AlreadyClosed") end(migration.url);
      };
      const attempt = (): void => {
        if (attempts-- > 0) {
          timer = this.#clock.setTimer(ATTEMPT_MS, attempt, { keepAlive: true });
          this.#askOld(topic).then(onAnswer, onFailed);
        } else {
          migration.goneMs = this.#clock.monotonicMs();
          end(migration.url);
        }
      };
      attempt();
    });
  }
}
