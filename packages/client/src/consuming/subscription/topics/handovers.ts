import { type Clock, Timeout } from "@pulsewire/runtime";
import type { PartitionConsumer } from "../../partition/partition-consumer.ts";

/** Maximum time in ms that another consumer waits for the application to finish its messages. */
const FINISH_MS = 30_000;

/**
 * The partitions that another consumer gets. The application first finishes the messages that it has received, so that
 * they are not processed twice. The other consumer receives the rest.
 */
export class Handovers {
  readonly #clock: Clock;
  readonly #leaving = new Set<object>();
  readonly #closed: PromiseWithResolvers<"closed"> = Promise.withResolvers();
  #settled: PromiseWithResolvers<void> = Promise.withResolvers();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Called when the application has settled a message that it had received. */
  onSettled(): void {
    if (this.#leaving.size === 0) return;
    this.#settled.resolve();
    this.#settled = Promise.withResolvers();
  }

  /** Ends all waits, because the consumer closes its partitions itself. */
  close(): void {
    this.#closed.resolve("closed");
  }

  /**
   * Resolves once the application has finished its messages of a partition, or after a time limit. Resolves with false if
   * another call waits for the same partition, or if the consumer is being closed.
   */
  async finish(partition: PartitionConsumer): Promise<boolean> {
    if (this.#leaving.has(partition)) return false;
    this.#leaving.add(partition);
    partition.pause();
    // Let the application finish the batches that it has started, because the broker may redeliver only whole ones.
    const states = partition.messages;
    states.drain(true);
    const timeout = new Timeout(this.#clock, FINISH_MS, () => "late" as const);
    let over: "late" | "closed" | undefined;
    while (over === undefined && (states.unsettled > 0 || states.queued().next().done !== true)) {
      over = await timeout.race(Promise.race([this.#settled.promise.then(() => undefined), this.#closed.promise]));
    }
    timeout.cancel();
    if (over === "closed") return false;
    await partition.confirmAcknowledgements();
    this.#leaving.delete(partition);
    return true;
  }
}
