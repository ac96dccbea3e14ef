// What a broker with transactions does with a batch of which several consumers acknowledge a part each.
import { PulsarClient } from "@pulsewire/client";
import { CommandSubscribeSubType, CommandType, type MessageIdData } from "@pulsewire/protocol";
import type { ProtocolClient } from "../../../packages/server/src/broker/connection/protocol-client-fixture.ts";
import { adminPath } from "../client/kit.ts";
import type { Subject } from "./observations.ts";

type Way = "plain" | "committed" | "open";

/** Acknowledges a batch of three in two parts, and returns what consumers and operators see after each step. */
async function splitBatch(subject: Subject, type: "Shared" | "Exclusive", first: Way, second: Way): Promise<unknown> {
  await using client = new PulsarClient({ serviceUrl: subject.serviceUrl });
  const { topic } = subject;
  const seen: Record<string, unknown> = {};

  async function acknowledge(consumer: ProtocolClient, id: MessageIdData, left: number, way: Way): Promise<unknown> {
    const messageId = [{ ...id, batchSize: 3, ackSet: [{ low: left, high: 0 }] }];
    const ack = { consumerId: 1, ackType: 0, messageId };
    if (way === "plain") return (await consumer.request(CommandType.ACK, ack)).body.error;
    const transaction = await client.newTransaction();
    const bits = { txnidMostBits: transaction.id.mostSigBits, txnidLeastBits: transaction.id.leastSigBits };
    const subscription = [{ topic, subscription: "s" }];
    await consumer.request(CommandType.ADD_SUBSCRIPTION_TO_TXN, { ...bits, subscription });
    const { message } = (await consumer.request(CommandType.ACK, { ...ack, ...bits })).body;
    if (message !== undefined) await transaction.abort();
    else if (way === "committed") await transaction.commit();
    return /already acked|pending ack/.exec(message)?.[0];
  }

  /** Asks whether the subscription has a log of transactional acknowledgements. */
  async function findLog(consumer: ProtocolClient): Promise<unknown> {
    const question = { topic: `${topic}-s__transaction_pending_ack`, metadataAutoCreationEnabled: false };
    return (await consumer.request(CommandType.PARTITIONED_METADATA, question)).body.error ?? "found";
  }

  async function visit(step: string, act?: (consumer: ProtocolClient, id: MessageIdData) => Promise<unknown>) {
    const consumer = await subject.subscribe({ subType: CommandSubscribeSubType[type], initialPosition: 1 });
    const { messageId, ackSet } = await consumer.next(CommandType.MESSAGE);
    const delivered = messageId.entryId === 0 ? (ackSet?.[0]?.low ?? "all") : "nothing";
    const { msgBacklog } = await subject.subscription();
    seen[step] = { delivered, msgBacklog, log: await findLog(consumer), answer: await act?.(consumer, messageId) };
    await consumer.request(CommandType.CLOSE_CONSUMER, { consumerId: 1 });
  }

  await subject.publish({ numMessagesInBatch: 3 });
  // This message arrives first if the broker skips the batch.
  await subject.publish();
  await visit("at first", (consumer, id) => acknowledge(consumer, id, 0b110, first));
  await visit("after the first part", async (consumer, id) => [
    first === "plain" ? undefined : await acknowledge(consumer, id, 0b110, "committed"),
    await acknowledge(consumer, id, 0b001, second),
  ]);
  await visit("after the second part");
  await subject.request("PUT", `${adminPath(topic)}/unload`);
  await visit("after an unload");
  return seen;
}

const WAYS: readonly (readonly [Way, Way])[] = [
  ["plain", "plain"],
  ["plain", "committed"],
  ["committed", "committed"],
  ["open", "committed"],
];

export const BATCH_OBSERVATIONS: Readonly<Record<string, (subject: Subject) => Promise<unknown>>> = Object.fromEntries(
  (["Shared", "Exclusive"] as const).flatMap((type) =>
    WAYS.map(([first, second]) => [
      `the parts of a batch on ${type}: ${first}, then ${second}`,
      (subject: Subject) => splitBatch(subject, type, first, second),
    ]),
  ),
);
