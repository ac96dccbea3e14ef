// How a broker answers transactions whose acknowledgements overlap.
import { PulsarClient, type Transaction } from "@pulsewire/client";
import { CommandSubscribeSubType, CommandType, type MessageIdData } from "@pulsewire/protocol";
import type { ProtocolClient } from "../../../packages/server/src/broker/connection/protocol-client-fixture.ts";
import type { Subject } from "./observations.ts";

/** The number of messages in each entry of the topic. The last entry is never acknowledged. */
const SIZES = [3, 70, 1, 1, 1];

/** Returns the id for a text such as `2` (a whole entry), `0:1` (one message of a batch) or `1:0-63` (a range). */
function idOf(ledgerId: MessageIdData["ledgerId"], text: string): MessageIdData {
  const [entryId, first, last = first] = text.split(/[:-]/).map(Number);
  if (first === undefined) return { ledgerId, entryId };
  const batchSize = SIZES[entryId];
  const ackSet = [];
  for (let index = 0; index < batchSize; index++) {
    if (index >= first && index <= last) continue;
    while (ackSet.length <= index >> 6) ackSet.push({ low: 0, high: 0 });
    ackSet[index >> 6][index & 32 ? "high" : "low"] += 2 ** (index & 31);
  }
  return { ledgerId, entryId, batchSize, ackSet };
}

/** Returns the entries that a consumer gets up to the last one, each with its unacknowledged messages. */
async function deliveries(consumer: ProtocolClient) {
  const seen = [];
  while (Number(seen.at(-1)?.messageId.entryId) !== SIZES.length - 1)
    seen.push(await consumer.next(CommandType.MESSAGE));
  return seen;
}

/**
 * Runs steps, and returns the answer to each. A step is `A IDS` for one request of transaction A, `commit A`, `abort A`, or
 * `leave`, which returns what the next consumer gets.
 */
async function overlap(subject: Subject, type: "Shared" | "Failover", script: string): Promise<string[]> {
  await using client = new PulsarClient({ serviceUrl: subject.serviceUrl });
  const options = { subType: CommandSubscribeSubType[type], initialPosition: 1 } as const;
  let consumer = await subject.subscribe(options);
  for (const size of SIZES) await subject.publish(size > 1 ? { numMessagesInBatch: size } : {});
  const { ledgerId } = (await deliveries(consumer))[0].messageId;
  const transactions = new Map<string, Transaction>();

  async function bitsOf(name: string) {
    const transaction = transactions.get(name) ?? (await client.newTransaction());
    transactions.set(name, transaction);
    const bits = { txnidMostBits: transaction.id.mostSigBits, txnidLeastBits: transaction.id.leastSigBits };
    const subscription = [{ topic: subject.topic, subscription: "s" }];
    await consumer.request(CommandType.ADD_SUBSCRIPTION_TO_TXN, { ...bits, subscription });
    return bits;
  }

  async function acknowledge(name: string, ids: string[]): Promise<string> {
    const bits = await bitsOf(name);
    const ack = { consumerId: 1, ackType: 0, messageId: ids.map((id) => idOf(ledgerId, id)), ...bits };
    const { message } = (await consumer.request(CommandType.ACK, ack)).body;
    return message?.replace(/.*try to ack /s, "").replace(`:${ledgerId}:`, " ") ?? "ok";
  }

  async function leave(): Promise<string> {
    const previous = consumer;
    // A subscription that loses its last consumer starts again at its cursor, so the next consumer joins first.
    consumer = (await subject.connect()).client;
    await consumer.consumer(subject.topic, 1, options, 0);
    await previous.request(CommandType.CLOSE_CONSUMER, { consumerId: 1 });
    consumer.send(CommandType.FLOW, { consumerId: 1, messagePermits: 1000 });
    const seen = await deliveries(consumer);
    const bitsIn = (ackSet = []) =>
      ackSet.reduceRight((all, { low, high }) => (all << 64n) | (BigInt(high) << 32n) | BigInt(low), 0n);
    return seen.map(({ messageId, ackSet }) => `${messageId.entryId}:${bitsIn(ackSet).toString(2)}`).join(" ");
  }

  const answers: string[] = [];
  for (const step of script.split(", ")) {
    const [name, ...rest] = step.split(" ");
    if (name === "commit" || name === "abort") await transactions.get(rest[0])?.[name]();
    else answers.push(`${step}: ${await (name === "leave" ? leave() : acknowledge(name, rest))}`);
  }
  return answers;
}

const SCRIPTS = {
  "a batch with a free message": "A 0:0, B 0:0, B 0:0-1, B 0, A 0:0, leave",
  "a batch that is held completely": "A 0:0, B 0:1-2, B 0:0, C 0:1, C 0, commit A, commit B, leave",
  "a batch that one of two holders commits": "A 0:0-1, B 0:2, C 0:0-1, C 0:2, commit A, D 0:1, D 0:2",
  "a message that one of two holders aborts": "A 0:0, B 0:1-2, C 0:0, abort C, D 0:1, D 0:0, leave",
  "a batch with a committed part": "A 0:0, commit A, B 0, B 0:0, B 0:1-2, C 0:0, C 0:1",
  "the first word of a large batch": "A 1:0-63, B 1:5, B 1:65, leave",
  "the last word of a large batch": "A 1:64-69, B 1:65, B 1:1, C 1:1, commit A, C 1:66",
  "a single message": "A 2, B 2, A 2, commit A, B 2, leave",
  "the other entries of a rejected request": "A 2, B 0:0 3 2, abort B, commit A, leave, C 3, C 0:0",
  "a rejected part of a batch": "A 0:0, B 0:0-1 2, C 0:1, leave",
  "an entry that is repeated alone": "A 2, B 3 2, B 3, abort B, commit A, leave",
};

export const OVERLAP_OBSERVATIONS: Readonly<Record<string, (subject: Subject) => Promise<unknown>>> =
  Object.fromEntries(
    (["Shared", "Failover"] as const).flatMap((type) =>
      Object.entries(SCRIPTS).map(([name, script]) => [
        `overlapping transactions on ${type}: ${name}`,
        (subject: Subject) => overlap(subject, type, script),
      ]),
    ),
  );
