import type { Reader, ReaderOptions } from "@pulsewire/client";
import { each } from "../admin/requests.ts";
import type { Cluster } from "../cluster.ts";
import { CONSOLE_SUBSCRIPTION } from "../topics/own-subscriptions.ts";
import { partitionIndex, type TopicRef } from "../topics/topic-name.ts";
import { loadProtobuf, protobufFormat } from "./protobuf-format.ts";
import { type SeenMessage, seenMessage, type Written, withWriter } from "./seen-message.ts";
import { compareToId, parseId, type WrittenId } from "./written-id.ts";

/**
 * Reads a single message, and searches all partitions if the id names none. Resolves with `undefined` if the message is not
 * stored any more. Rejects if the text is no id of the topic.
 */
export async function readMessage(cluster: Cluster, topic: TopicRef, text: string): Promise<SeenMessage | undefined> {
  const all = await (await cluster.client()).getPartitionsForTopic(topic.name);
  const id = parseId(text, partitionIndex(all[0] ?? "") >= 0);
  if (id === undefined) throw new TypeError(`${text} is not the id of a message, such as 7:12`);
  const named = all.filter((name) => id.partition === undefined || id.partition === partitionIndex(name));
  if (named.length === 0) throw new TypeError(`The topic has no partition ${id.partition}`);
  return (await each(named, (name) => readFrom(cluster, name, id))).find(Boolean);
}

/** Opens a reader that consumes nothing, and decodes each message with its own schema. The code for Protobuf is large. */
export async function openViewer(
  cluster: Cluster,
  options: ReaderOptions<Written>,
  hasProtobuf = true,
): Promise<Reader<Written>> {
  const { autoConsumeSchema } = await import("@pulsewire/client");
  const { avroFormat } = await import("./avro-format.ts");
  const formats = hasProtobuf ? [avroFormat, protobufFormat(await loadProtobuf())] : [avroFormat];
  return (await cluster.client()).createReader({
    // A message that has been removed is simply not found.
    onGap: () => undefined,
    ...options,
    schema: withWriter(autoConsumeSchema(...formats)),
    subscriptionRolePrefix: CONSOLE_SUBSCRIPTION,
    cryptoFailureAction: "CONSUME",
  });
}

async function readFrom(cluster: Cluster, topic: string, id: WrittenId): Promise<SeenMessage | undefined> {
  const { MessageId } = await import("@pulsewire/client");
  const startMessageId = MessageId.of({ ledgerId: id.ledgerId, entryId: id.entryId });
  const options = { topic, startMessageId, startMessageIdInclusive: true, receiverQueueSize: 10 };
  await using reader = await openViewer(cluster, options);
  while (await reader.hasMessageAvailable()) {
    const message = seenMessage(await reader.readNext({ timeoutMs: 10_000 }));
    const order = compareToId(message, id);
    if (order >= 0) return order === 0 ? message : undefined;
  }
  return undefined;
}
