import type { PulsarError } from "../errors/errors.ts";
import { mayBeStored } from "../errors/not-stored.ts";
import type { MessageId } from "../messages/message-id.ts";
import type { PendingSends } from "./pending-sends.ts";

/** The messages that a producer has accepted between two calls of `flush`. */
export interface MessageGroup {
  count: number;
  onStored(id: MessageId): MessageId;
  onFailed(error: unknown): never;
}

/** A call of `flush`, which waits for its own group and the earlier ones. */
interface Flush {
  readonly group: MessageGroup;
  readonly done: PromiseWithResolvers<void>;
  error: unknown;
}

/**
 * The messages of one producer that are neither stored nor rejected. Each place in which a message can wait counts it here
 * until its end, so that `flush`, a drain and `health` miss none. A message can be counted twice, and a batch counts once.
 */
export class UnsettledMessages {
  readonly #client: PendingSends | undefined;
  /** The oldest first. */
  readonly #flushes: Flush[] = [];
  #group: MessageGroup = this.#newGroup();

  /** @param client Missing for retry and dead letters, which are not the application's messages. */
  constructor(client?: PendingSends) {
    this.#client = client;
  }

  /** Counts a message until `leave`. */
  enter(): MessageGroup {
    if (this.#client !== undefined) this.#client.unsettled++;
    this.#group.count++;
    return this.#group;
  }

  leave(group: MessageGroup, error?: unknown): void {
    const flushes = this.#flushes;
    if (this.#client !== undefined) this.#client.unsettled--;
    group.count--;
    if (error !== undefined) {
      if (this.#client !== undefined) this.#client.failures++;
      const first = flushes.findIndex((flush) => flush.group === group);
      if (first >= 0) for (const flush of flushes.slice(first)) flush.error ??= error;
    }
    if (flushes.length > 0) this.#endFlushes();
  }

  /** Counts a message until it has its result, and passes that on. */
  track(sent: Promise<MessageId>): Promise<MessageId> {
    const { onStored, onFailed } = this.enter();
    return sent.then(onStored, onFailed);
  }

  /** Resolves once the current messages are stored. Otherwise, rejects with their first error once all have ended. */
  whenSettled(): Promise<void> {
    const done = Promise.withResolvers<void>();
    this.#flushes.push({ group: this.#group, done, error: undefined });
    this.#group = this.#newGroup();
    this.#endFlushes();
    return done.promise;
  }

  /** Called when an attempt to open or register the producer has failed. */
  readonly onAttemptFailed = (error: PulsarError): void => {
    if (this.#group.count > 0 || this.#flushes.length > 0) this.#client?.onAttemptFailed(error);
  };

  #endFlushes(): void {
    while (this.#flushes[0]?.group.count === 0) {
      const { done, error } = this.#flushes.shift() as Flush;
      if (error === undefined) done.resolve();
      else done.reject(mayBeStored(error));
    }
  }

  /** The messages of a group share its functions, which saves two closures for each. */
  #newGroup(): MessageGroup {
    const group: MessageGroup = {
      count: 0,
      onStored: (id) => {
        this.leave(group);
        return id;
      },
      onFailed: (error) => {
        this.leave(group, error);
        throw error;
      },
    };
    return group;
  }
}
