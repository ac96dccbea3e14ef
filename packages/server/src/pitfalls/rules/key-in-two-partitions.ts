import { BoundedMap } from "@pulsewire/runtime";
import type { AttachedProducer } from "../../broker/topic/publishing/producer.ts";
import { digestOf, quoted } from "../seen/names.ts";
import { isLetter, type SeenProducer } from "../seen/seen.ts";
import { REMEMBERED_MAX, type Rule, type RuleContext } from "./rule.ts";

/** Time that producers get to notice new partitions, in ms. By default, they look once a minute. */
const RESIZE_MS = 300_000;

const REMEDY =
  "Give all producers the same hashing scheme, such as Murmur3_32Hash, because the defaults of the languages differ: " +
  "hashingScheme in TypeScript and Java, HashingScheme in Go. In Python, choose the partition with message_router.";

/** What is one producer to the application. The broker sees one for each partition, often each with another name. */
interface WholeProducer {
  readonly partitions: Set<number>;
  hasSent: boolean;
}

/** Finds producers that disagree about the partition of a key. One producer only spreads a key if its router says so. */
export function keyInTwoPartitions({ clock, report }: RuleContext): Rule {
  const senders = new BoundedMap<{ producer: SeenProducer; whole: WholeProducer }>(REMEMBERED_MAX);
  const wholes = new BoundedMap<WholeProducer>(REMEMBERED_MAX);

  /** A client opens each partition once, before it sends. A producer keeps its name when it reconnects. */
  function wholeOf({ topic, partition, name, origin }: SeenProducer, attached: AttachedProducer): WholeProducer {
    const byName = `${topic.id} name ${name}`;
    const byOrigin = `${topic.id} origin ${origin}`;
    const last = attached.userProvidedName ? undefined : wholes.get(byOrigin);
    const opening = last?.hasSent === false && !last.partitions.has(partition) ? last : undefined;
    const whole = wholes.get(byName) ?? opening ?? { partitions: new Set(), hasSent: false };
    whole.partitions.add(partition);
    wholes.renew(byName, whole);
    if (!attached.userProvidedName) wholes.renew(byOrigin, whole);
    return whole;
  }

  return {
    producer(producer, attached) {
      const { topic, partition, client } = producer;
      if (partition < 0) return undefined;
      const sender = { producer, whole: wholeOf(producer, attached) };
      return {
        read(messages) {
          sender.whole.hasSent = true;
          // New partitions move keys, and each producer learns of them at another time.
          if (clock.monotonicMs() < topic.resizedMs + RESIZE_MS) return;
          for (const { metadata } of messages) {
            const { partitionKey, partitionKeyB64Encoded, orderingKey } = metadata;
            // The Go client routes by the ordering key, and libraries route letters as they like.
            if (!partitionKey || orderingKey !== undefined || isLetter(metadata)) continue;
            const key = `${topic.id} ${topic.resizedMs} ${partitionKeyB64Encoded === true} ${digestOf(partitionKey)}`;
            const other = senders.get(key);
            if (other !== sender) senders.set(key, sender);
            if (other === undefined || other.whole === sender.whole || other.producer.partition === partition) continue;
            const harm =
              `The key ${quoted(partitionKey)} went to partition ${partition}, but ${other.producer.client} sent it ` +
              `to partition ${other.producer.partition}. Its messages will arrive out of order, and at different consumers.`;
            report({ code: "key-in-two-partitions", topic: topic.name, client, harm, remedy: REMEDY });
            return;
          }
        },
      };
    },
  };
}
