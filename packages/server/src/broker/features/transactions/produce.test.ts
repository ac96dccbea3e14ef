import { CommandType, MarkerType, ServerError, TopicName } from "@pulsewire/protocol";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { countMessages } from "../../../stored-messages/topic-messages.ts";
import { entryOf } from "../../connection/protocol-client-fixture.ts";
import { BrokerTransactions } from "./broker-transactions.ts";
import { TopicTransactions } from "./topic-transactions.ts";
import { TransactionFixture, type Txn } from "./transaction-fixture.ts";

let fixture: TransactionFixture;
beforeEach(async () => {
  fixture = await TransactionFixture.start();
  await fixture.client.producer("t", 1);
  await fixture.client.consumer("t", 1);
});
afterEach(() => fixture[Symbol.asyncDispose]());

const topics = ["t"];

describe("messages in a transaction", () => {
  it("are delivered after the commit, in order with later messages", async () => {
    const txn = await fixture.begin({ topics });
    await fixture.publish(1, "a");
    await fixture.publish(1, "b", txn);
    await fixture.publish(1, "c");
    expect(await fixture.received()).toBe("a");
    expect(await fixture.commit(txn)).toBe("ok");
    expect(await fixture.received()).toBe("bc");
  });

  it("are never delivered after an abort, and leave the backlog", async () => {
    const txn = await fixture.begin({ topics });
    await fixture.publish(1, "a", txn);
    expect(await fixture.abort(txn)).toBe("ok");
    await fixture.publish(1, "b", txn);
    expect(await fixture.received()).toBe("");
    expect(fixture.topic("t").subscriptions.get("s")?.cursor.backlogEntries).toBe(0);
  });

  it("belong to the transaction that only the command names, also after an unload", async () => {
    const [aborted, committed] = [await fixture.begin({ topics }), await fixture.begin({ topics })];
    for (const [sequenceId, txn] of [aborted, committed].entries()) {
      fixture.client.send(
        CommandType.SEND,
        { producerId: 1, sequenceId, ...txn },
        entryOf(sequenceId, `${sequenceId}`),
      );
      await fixture.client.next(CommandType.SEND_RECEIPT);
    }
    await fixture.unload("t");
    await fixture.client.consumer("t", 2);
    await fixture.abort(aborted);
    expect(await fixture.received()).toBe("");
    await fixture.commit(committed);
    expect(await fixture.received()).toBe("1");
  });

  it.each(["commit", "abort"] as const)("do not include a batch whose command names them after the %s", async (end) => {
    const txn = await fixture.begin({ topics });
    const sendBatch = async (sequenceId: number): Promise<void> => {
      const entry = entryOf(sequenceId, `${sequenceId}`, { numMessagesInBatch: 1 });
      fixture.client.send(CommandType.SEND, { producerId: 1, sequenceId, ...txn }, entry);
      await fixture.client.next(CommandType.SEND_RECEIPT);
    };
    await sendBatch(0);
    await fixture[end](txn);
    await sendBatch(1);
    expect(await fixture.received()).toBe(end === "commit" ? "01" : "1");
  });

  it("block later messages until the oldest transaction ends", async () => {
    const first = await fixture.begin({ topics });
    const second = await fixture.begin({ topics });
    await fixture.publish(1, "a", first);
    await fixture.publish(1, "b", second);
    await fixture.commit(second);
    expect(await fixture.received()).toBe("");
    await fixture.abort(first);
    expect(await fixture.received()).toBe("b");
  });

  it("stay hidden after the topic is unloaded, and can still be committed", async () => {
    const [kept, aborted] = [await fixture.begin({ topics }), await fixture.begin({ topics })];
    await fixture.publish(1, "a", aborted);
    await fixture.publish(1, "b", kept);
    await fixture.publish(1, "c");
    await fixture.abort(aborted);
    await fixture.unload("t");
    await fixture.client.consumer("t", 2);
    expect(await fixture.received()).toBe("");
    expect(await fixture.commit(kept)).toBe("ok");
    expect(await fixture.received()).toBe("bc");
  });

  it("stay hidden from new subscriptions after an abort that only a snapshot contains", async () => {
    const txn = await fixture.begin({ topics });
    await fixture.publish(1, "a", txn);
    await fixture.abort(txn);
    await fixture.publish(1, "b");
    await fixture.runtime.clock.advance(5000);
    const { cursor } = fixture.topic("t").features.attach(TopicTransactions).messages.snapshots;
    expect(cursor?.markDeleted.entryId).toBe(2);
    await fixture.unload("t");
    await fixture.received();
    await fixture.client.consumer("t", 2, { subscription: "new" });
    expect(await fixture.received()).toBe("b");
  });

  it("are not the last message of the topic until they are committed", async () => {
    const aborted = await fixture.begin({ topics });
    await fixture.publish(1, "a");
    await fixture.publish(1, "b", aborted);
    expect(await fixture.lastEntryId(1)).toBe(0);
    await fixture.abort(aborted);
    expect(await fixture.lastEntryId(1)).toBe(0);
    const committed = await fixture.begin({ topics });
    await fixture.publish(1, "c", committed);
    await fixture.commit(committed);
    expect(await fixture.lastEntryId(1)).toBe(3);
    expect(await fixture.lastEntryId(1)).toBe(3);
  });

  it("stay aborted if the topic is unloaded while an older transaction is open", async () => {
    const [older, aborted] = [await fixture.begin({ topics }), await fixture.begin({ topics })];
    await fixture.publish(1, "a", older);
    await fixture.publish(1, "b", aborted);
    await fixture.abort(aborted);
    await fixture.topic("t").features.attach(TopicTransactions).messages.snapshots.save();
    await fixture.unload("t");
    await fixture.client.consumer("t", 2);
    await fixture.commit(older);
    expect(await fixture.received()).toBe("a");
  });

  it("can be committed after the topic was terminated, and stay committed", async () => {
    const [open, txn] = [await fixture.begin({ topics }), await fixture.begin({ topics })];
    await fixture.publish(1, "a", open);
    await fixture.publish(1, "b", txn);
    await fixture.topic("t").terminate();
    expect(await fixture.commit(txn)).toBe("ok");
    await fixture.unload("t");
    await fixture.client.consumer("t", 2);
    expect(await fixture.received()).toBe("");
    expect(await fixture.abort(open)).toBe("ok");
    expect(await fixture.received()).toBe("b");
  });

  it("can be committed after the topic was migrated to another cluster and unloaded", async () => {
    const txn = await fixture.begin({ topics });
    await fixture.publish(1, "a", txn);
    const migratedClusterUrl = { brokerServiceUrl: "pulsar://green:6650" };
    await fixture.cluster.admin.resources.clusterMigrations.put("standalone", { migrated: true, migratedClusterUrl });
    await fixture.unload("t");
    expect(await fixture.commit(txn)).toBe("ok");
  });

  it("are aborted if they arrive after their transaction has ended", async () => {
    const txn = await fixture.begin({ topics });
    expect(await fixture.commit(txn)).toBe("ok");
    await fixture.publish(1, "a", txn);
    await fixture.publish(1, "b");
    expect(await fixture.received()).toBe("b");
  });

  it("stay committed if another message names their transaction later", async () => {
    const txn = await fixture.begin({ topics });
    await fixture.publish(1, "a", txn);
    await fixture.commit(txn);
    await fixture.publish(1, "b", txn);
    await fixture.publish(1, "c");
    expect(await fixture.received()).toBe("ac");
    await fixture.unload("t");
    await fixture.client.consumer("t", 2, { subscription: "new" });
    expect(await fixture.received()).toBe("ac");
  });

  it("are aborted if their coordinator does not exist", async () => {
    await fixture.begin({ topics });
    await fixture.publish(1, "a", { txnidMostBits: 99, txnidLeastBits: 0 });
    await fixture.publish(1, "b");
    expect(await fixture.received()).toBe("b");
  });

  it("are listed among the messages of the topic once they are committed", async () => {
    const count = (): Promise<number> => countMessages(fixture.cluster.admin, TopicName.parse("t"));
    const [aborted, committed] = [await fixture.begin({ topics }), await fixture.begin({ topics })];
    await fixture.publish(1, "a");
    await fixture.publish(1, "b", aborted);
    await fixture.publish(1, "c", committed);
    expect(await count()).toBe(1);
    await fixture.abort(aborted);
    await fixture.commit(committed);
    expect(await count()).toBe(2);
  });

  it("are rejected by a topic that was not added to a transaction", async () => {
    const txn = await fixture.begin();
    fixture.client.send(CommandType.SEND, { producerId: 1, sequenceId: 0, ...txn }, entryOf(0, "x", txn));
    const message = "Topic persistent://public/default/t was not added to a transaction";
    expect(await fixture.client.next(CommandType.SEND_ERROR)).toMatchObject({
      error: ServerError.NotAllowedError,
      message,
    });
  });

  it("are rejected by a non-persistent topic", async () => {
    await fixture.client.producer("non-persistent://public/default/n", 2);
    const txn = await fixture.begin();
    fixture.client.send(CommandType.SEND, { producerId: 2, sequenceId: 0, ...txn }, entryOf(0, "x", txn));
    expect(await fixture.client.next(CommandType.SEND_ERROR)).toMatchObject({
      producerId: 2,
      error: ServerError.NotAllowedError,
    });
  });

  it("cannot be aborted with a marker that a producer writes", async () => {
    const txn = await fixture.begin({ topics });
    const marker = entryOf(0, "", { ...txn, markerType: MarkerType.TXN_ABORT });
    fixture.client.send(CommandType.SEND, { producerId: 1, sequenceId: 0, ...txn }, marker);
    expect(await fixture.client.next(CommandType.SEND_ERROR)).toMatchObject({
      message: "Only brokers can write markers",
    });
  });

  it("are rejected if the command names another transaction than the message", async () => {
    const txn = await fixture.begin({ topics });
    fixture.client.send(CommandType.SEND, { producerId: 1, sequenceId: 0 }, entryOf(0, "x", txn));
    expect(await fixture.client.next(CommandType.SEND_ERROR)).toMatchObject({ error: ServerError.NotAllowedError });
  });
});

describe("a batch that names a transaction only in its command", () => {
  const sendBatch = (sequenceId: number, txn?: Txn): void => {
    const entry = entryOf(sequenceId, `${sequenceId}`, { numMessagesInBatch: 1 });
    fixture.client.send(CommandType.SEND, { producerId: 2, sequenceId, ...txn }, entry);
  };
  const receipt = async (): Promise<unknown> => (await fixture.client.next(CommandType.SEND_RECEIPT)).sequenceId;
  const load = async (topic: string): Promise<void> => {
    await fixture.unload(topic);
    await fixture.client.producer(topic, 2);
    await fixture.client.consumer(topic, 2);
  };
  const spyOnQuestions = () => vi.spyOn(BrokerTransactions.prototype, "statusIn");
  afterEach(() => void vi.restoreAllMocks());

  it.each([
    ["t", "abort", "1"],
    ["t", "commit", "012"],
    ["new", "abort", "1"],
    ["new", "commit", "012"],
  ] as const)(
    "keeps its order and follows the result if topic %s loads before the %s",
    async (topic, end, expected) => {
      const txn = await fixture.begin({ topics: [topic] });
      await load(topic);
      sendBatch(0, txn);
      sendBatch(1);
      sendBatch(2, txn);
      const closed = fixture.client.request(CommandType.CLOSE_PRODUCER, { producerId: 2 });
      expect([await receipt(), await receipt(), await receipt()]).toEqual([0, 1, 2]);
      await closed;
      expect(await fixture.received()).toBe("");
      await fixture[end](txn);
      expect(await fixture.received()).toBe(expected);
    },
  );

  it("is an ordinary batch if the transaction ended before the topic loaded, and asks only once", async () => {
    const txn = await fixture.begin({ topics });
    await fixture.abort(txn);
    await load("t");
    const questions = spyOnQuestions();
    for (const sequenceId of [0, 1]) {
      sendBatch(sequenceId, txn);
      await receipt();
    }
    expect(await fixture.received()).toBe("01");
    expect(questions).toHaveBeenCalledTimes(1);
  });

  it("is an ordinary batch if the transaction does not include the topic", async () => {
    await load("t");
    sendBatch(0, await fixture.begin());
    expect(await fixture.received()).toBe("0");
  });

  it.each([
    ["abort", "OPEN", "1"],
    ["abort", undefined, "1"],
    ["commit", "OPEN", "01"],
    ["commit", undefined, "01"],
  ] as const)("follows the %s that overtakes the coordinator's answer %s", async (end, status, expected) => {
    const txn = await fixture.begin({ topics });
    await load("t");
    spyOnQuestions().mockImplementationOnce(() => fixture[end](txn).then(() => status));
    sendBatch(0, txn);
    await receipt();
    sendBatch(1, txn);
    expect(await fixture.received()).toBe(expected);
  });

  it("has to be sent again, with all later ones, if the coordinator is not available", async () => {
    const txn = await fixture.begin({ topics });
    await load("t");
    spyOnQuestions().mockRejectedValueOnce(new Error("no owner"));
    sendBatch(0, txn);
    sendBatch(1);
    await fixture.runtime.clock.settle();
    expect(fixture.topic("t").ledger.lastConfirmed.entryId).toBe(-1);
    // The unload has closed the first producer.
    expect(await fixture.client.next(CommandType.CLOSE_PRODUCER)).toMatchObject({ producerId: 1 });
    expect(await fixture.client.next(CommandType.CLOSE_PRODUCER)).toMatchObject({ producerId: 2 });
    await fixture.client.producer("t", 2);
    sendBatch(0, txn);
    sendBatch(1);
    expect([await receipt(), await receipt()]).toEqual([0, 1]);
    await fixture.commit(txn);
    expect(await fixture.received()).toBe("01");
  });
});

it("a topic without transactions has no cursor for them", async () => {
  await fixture.publish(1, "a");
  await fixture.unload("t");
  await fixture.client.consumer("t", 2);
  expect([...fixture.topic("t").ledger.cursors.keys()]).toEqual(["s"]);
});
