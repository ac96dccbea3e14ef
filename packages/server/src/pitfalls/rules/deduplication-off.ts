import type { Int64 } from "@pulsewire/protocol";
import { BoundedMap } from "@pulsewire/runtime";
import { contentOf } from "../seen/content.ts";
import { isLetter, type SeenProducer } from "../seen/seen.ts";
import { REMEMBERED_MAX, type Rule, type RuleContext } from "./rule.ts";

const TURN_ON =
  "Turn on deduplication for the namespace or the topic, for example with pulsar-admin namespaces set-deduplication " +
  "--enable, and give each message a higher sequence id than the one before.";
const KEEP_PARTITION =
  "Give each message a key, so that it always goes to the same partition, and turn on deduplication for the topic.";

interface Stored {
  readonly producer: SeenProducer;
  /** A hash of the key, the event time, the properties and the payload. */
  readonly content: number;
  /** Whether the producer had left out ids before. */
  readonly hasGaps: boolean;
}

/**
 * Finds a producer's name and sequence id that are stored twice. The content must repeat too, unless one producer repeats
 * the id: a restarted producer that leaves the ids to its library counts from 0 again, which does no harm.
 */
export function deduplicationOff({ report }: RuleContext): Rule {
  const stored = new BoundedMap<Stored>(REMEMBERED_MAX);
  const found = ({ topic, client }: SeenProducer, harm: string, remedy: string): void =>
    report({ code: "deduplication-off", topic: topic.name, client, harm, remedy });

  function checkPartition(id: Int64, message: Stored): void {
    const { producer } = message;
    const key = `${producer.topic.id} ${producer.partition} ${id} ${producer.name}`;
    const before = stored.get(key);
    stored.set(key, message);
    if (before?.content !== message.content && before?.producer !== producer) return;
    const harm =
      `The sequence id ${id} of this producer was stored twice, because deduplication is off. Consumers will get a ` +
      "message again whenever it is sent again, for example after a lost connection or a restart.";
    found(producer, harm, TURN_ON);
  }

  function checkOtherPartitions(id: Int64, message: Stored): void {
    const { producer } = message;
    const key = `${producer.topic.id} all ${id} ${producer.name}`;
    const before = stored.get(key);
    stored.set(key, message);
    if (before?.content !== message.content || before.producer.partition === producer.partition) return;
    if (!before.hasGaps && !message.hasGaps) return;
    const harm =
      `The message with the sequence id ${id} was stored in the partitions ${before.producer.partition} and ` +
      `${producer.partition}. Each partition deduplicates on its own, so consumers will get repeated messages twice.`;
    found(producer, harm, KEEP_PARTITION);
  }

  return {
    producer(producer, { name, userProvidedName }) {
      // Libraries count without gaps in each partition, unless they batch by key. Equal ids in two partitions therefore
      // only mean something if the application has chosen them.
      let canSpread = userProvidedName && producer.partition >= 0;
      let nextId = Number.POSITIVE_INFINITY;
      let hasGaps = false;
      return {
        stored({ sequenceId, metadata }) {
          hasGaps ||= sequenceId > nextId;
          nextId = Number(sequenceId) + (metadata.numMessagesInBatch ?? 1);
        },
        read(messages, { metadata }) {
          // After an abort, a message has to be sent again. A copied entry has the id of its first producer.
          if (metadata.txnidLeastBits !== undefined || metadata.producerName !== name) return;
          for (const message of messages) {
            const { sequenceId: id, partitionKey, orderingKey } = message.metadata;
            canSpread &&= partitionKey === undefined && orderingKey === undefined;
            if (id === undefined || id < 0 || isLetter(message.metadata)) continue;
            const now = { producer, content: contentOf(message), hasGaps };
            checkPartition(id, now);
            if (canSpread) checkOtherPartitions(id, now);
          }
        },
      };
    },
  };
}
