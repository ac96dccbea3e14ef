import type { Cluster } from "../cluster.ts";
import { CONSOLE_SUBSCRIPTION } from "../topics/own-subscriptions.ts";
import { partitionName, type TopicRef, wholeName } from "../topics/topic-name.ts";
import { loadProtobuf, protobufFormat } from "./protobuf-format.ts";
import { hasId, type SeenMessage, seenMessage, withWriter } from "./seen-message.ts";

/** Reads a single message. Resolves with `undefined` if it is not stored any more. */
export async function readMessage(cluster: Cluster, topic: TopicRef, id: string): Promise<SeenMessage | undefined> {
  const [ledgerId = -1, entryId = -1, partition = -1] = id.split(":").map(Number);
  const { autoConsumeSchema, MessageId } = await import("@pulsewire/client");
  const { avroFormat } = await import("./avro-format.ts");
  const client = await cluster.client();
  await using reader = await client.createReader({
    // A message that has been removed is simply not found.
    onGap: () => undefined,
    topic: partition < 0 ? topic.name : partitionName(wholeName(topic.name), partition),
    startMessageId: MessageId.of({ ledgerId, entryId }),
    startMessageIdInclusive: true,
    schema: withWriter(autoConsumeSchema(avroFormat, protobufFormat(await loadProtobuf()))),
    subscriptionRolePrefix: CONSOLE_SUBSCRIPTION,
    cryptoFailureAction: "CONSUME",
    receiverQueueSize: 10,
  });
  while (await reader.hasMessageAvailable()) {
    const message = seenMessage(await reader.readNext({ timeoutMs: 10_000 }));
    if (hasId(message, id)) return message;
    if (message.ledgerId > ledgerId || message.entryId > entryId) return undefined;
  }
  return undefined;
}
