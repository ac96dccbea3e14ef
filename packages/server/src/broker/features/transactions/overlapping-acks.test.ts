import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { entryOf } from "../../connection/protocol-client-fixture.ts";
import { TransactionFixture } from "./transaction-fixture.ts";

/** Starts a cluster whose Shared consumer has received a batch `a` of three, a batch `b` of 70, and the messages `c` and `d`. */
async function start(pulsarVersion) {
  const fixture = await TransactionFixture.start({ pulsarVersion, transactionCoordinatorEnabled: true });
  const { client } = fixture;
  await client.producer("t", 1);
  await client.consumer("t", 1);
  const sizes = [3, 70, 1, 1];
  for (const [i, numMessages] of sizes.entries()) {
    const entry = entryOf(i, "abcd"[i], numMessages > 1 ? { numMessagesInBatch: numMessages } : {});
    client.send(CommandType.SEND, { producerId: 1, sequenceId: i, numMessages }, entry);
    await client.next(CommandType.SEND_RECEIPT);
  }
  expect(await fixture.received()).toBe("abcd");
  const { ledgerId } = fixture.topic("t").ledger.firstPosition;
  const begin = () => fixture.begin({ acks: ["t"] });
  const [a, b, c] = [await begin(), await begin(), await begin()];

  /** Each id is an entry, and the indexes that are acknowledged. Returns the end of the conflict's text, or `ok`. */
  async function acknowledge(txn, ...ids) {
    const messageId = ids.map(([entryId, ...indexes]) => {
      const ackSet = [0, 1].map(() => ({ low: 0, high: 0 }));
      for (let index = 0; index < sizes[entryId]; index++)
        if (!indexes.includes(index)) ackSet[index >> 6][index & 32 ? "high" : "low"] += 2 ** (index & 31);
      const words = ackSet.filter(({ low }) => low !== 0);
      return indexes.length === 0
        ? { ledgerId, entryId }
        : { ledgerId, entryId, batchSize: sizes[entryId], ackSet: words };
    });
    const { body } = await client.request(CommandType.ACK, { consumerId: 1, ackType: 0, messageId, ...txn });
    return body.message?.replace(/.*try to ack /, "").replace(`${ledgerId}:`, "") ?? "ok";
  }

  /** Returns what a second consumer gets when the first one leaves. */
  async function handOver() {
    await client.consumer("t", 2);
    await client.request(CommandType.CLOSE_CONSUMER, { consumerId: 1 });
    return fixture.received();
  }

  return Object.assign(fixture, { a, b, c, ack: acknowledge, handOver });
}

const PART_PENDING = "batch message:0 (ackSet with long[] size of 1) in pending ack status.";
const PART_ACKED = "message:0 (ackSet with long[] size of 1) already acked before.";
const WHOLE_PENDING = "message:0 (ackSet is null) in pending ack status.";

describe.each([
  ["none", false],
  ["4.2", true],
])("with pulsarVersion %s, an acknowledgement in a transaction", (version, isPulsar) => {
  it(`${isPulsar ? "overlaps" : "cannot overlap"} others once they hold the whole batch`, async () => {
    await using broker = await start(version);
    const { a, b, c, ack } = broker;
    expect(await ack(a, [0, 0])).toBe("ok");
    expect(await ack(b, [0, 0, 1])).toBe(PART_PENDING);
    expect(await ack(b, [0, 1, 2])).toBe("ok");
    expect(await ack(c, [0, 0])).toBe(isPulsar ? "ok" : PART_PENDING);
    expect(await ack(c, [0])).toBe(WHOLE_PENDING);
    // On Pulsar, the abort also frees the message for which the first transaction is still open.
    await broker.abort(c);
    expect(await ack(b, [0, 1])).toBe(PART_PENDING);
    expect(await ack(b, [0, 0])).toBe(isPulsar ? "ok" : PART_PENDING);
  });

  it("conflicts with a committed part of its batch", async () => {
    await using broker = await start(version);
    const { a, b, c, ack } = broker;
    await ack(a, [0, 0]);
    await broker.commit(a);
    expect(await ack(b, [0, 1, 2])).toBe("ok");
    expect(await ack(c, [0, 0])).toBe(PART_ACKED);
    expect(await ack(c, [0, 1])).toBe(isPulsar ? "ok" : PART_PENDING);
  });

  it(`${isPulsar ? "cannot" : "can"} name a whole batch that has a committed part`, async () => {
    await using broker = await start(version);
    await broker.ack(broker.a, [0, 0]);
    await broker.commit(broker.a);
    expect(await broker.ack(broker.b, [0])).toBe(isPulsar ? WHOLE_PENDING : "ok");
  });

  it("conflicts with a transaction that holds the whole entry", async () => {
    await using broker = await start(version);
    await broker.ack(broker.a, [0]);
    expect(await broker.ack(broker.b, [0, 1])).toBe(PART_PENDING);
  });

  it(`${isPulsar ? "overlaps" : "cannot overlap"} the committed last word of a large batch`, async () => {
    await using broker = await start(version);
    const { a, b, ack } = broker;
    await ack(a, [1, 5, 64, 65, 66, 67, 68, 69]);
    await broker.commit(a);
    expect(await ack(b, [1, 5])).toContain("already acked");
    expect(await ack(b, [1, 65])).toContain(isPulsar ? "ok" : "already acked");
  });

  it(`${isPulsar ? "strands" : "keeps"} the other entries of a rejected request`, async () => {
    await using broker = await start(version);
    const { a, b, ack } = broker;
    await ack(a, [1, 7], [2]);
    expect(await ack(b, [0, 0], [1, 8], [3], [2])).toBe("message:2 (ackSet is null) in pending ack status.");
    await broker.abort(b);
    // The consumer keeps a batch of which a transaction holds a part.
    expect(await broker.handOver()).toBe(isPulsar ? "b" : "abd");
  });
});

it("leaves the ack set out of a conflict's text before Pulsar 4.0", async () => {
  await using broker = await start("3.2");
  await broker.ack(broker.a, [0, 0]);
  expect(await broker.ack(broker.b, [0, 0])).toBe("batch message:0 in pending ack status.");
});
