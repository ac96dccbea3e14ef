import type { Entry } from "../../../managed-ledger/index.ts";
import type { AttachedConsumer } from "../attached-consumer.ts";
import type { Delivery } from "../contracts.ts";

/** The entries of one read that go to the same consumer. `hashes` contains the key hash of each delivery. */
export class Share {
  readonly consumer: AttachedConsumer;
  readonly deliveries: Delivery[] = [];
  readonly hashes: number[] = [];
  messages = 0;

  constructor(consumer: AttachedConsumer) {
    this.consumer = consumer;
  }

  /** Returns whether the consumer's permits and its limit of unacknowledged messages allow another entry. */
  hasRoomFor(entry: Entry): boolean {
    const { permits, unackedRoom } = this.consumer;
    if (this.messages >= permits) return false;
    // The consumer cannot acknowledge a chunk before it has the rest of the message.
    return this.messages < unackedRoom || (!entry.isPlain && (entry.metadata.chunkId ?? 0) > 0);
  }
}
