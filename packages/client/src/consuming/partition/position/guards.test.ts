import { CommandSubscribeInitialPosition, CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { MessageId } from "../../../messages/message-id.ts";
import { ID_FOR_ALL_PARTITIONS } from "../../../reading/reader-options.ts";
import { isSettled, outcome, startFixture } from "../../../testing/fixture.ts";
import { isCheck, placeAt, StoredTopic } from "../../../testing/stored-topic.ts";
import { Jumps } from "./jumps.ts";

const OTHER = { producerName: "other" };
const refusesChecks = (error) => (command) => isCheck(command) && error;
const textOf = ({ ledgerId, entryId }) => `${ledgerId}:${entryId}`;
const idAt = (id, partition = -1) => new MessageId(...Object.values(placeAt(id)), partition, -1, 0, undefined);

async function withTopic(content, partitions = 0) {
  const lines = [];
  const log = (text) => /disconnected|cannot connect/.test(text) || lines.push(text);
  const f = await startFixture({ logger: { debug: () => undefined, info: () => undefined, warn: log, error: log } });
  f.broker.on(CommandType.PARTITIONED_METADATA, ({ requestId, topic }, connection) => {
    const body = { requestId, partitions: topic.includes("-partition-") ? 0 : partitions, response: 0 };
    connection.send({ type: CommandType.PARTITIONED_METADATA_RESPONSE, body });
    return true;
  });
  const topic = new StoredTopic(f.broker, content);
  /** The messages and gaps that the application has seen. */
  const seen = [];
  const onGap = ({ reason, isCertain }) => seen.push(isCertain ? `${reason}!` : `${reason}?`);
  const take = async (ms = 300) => f.clock.advance(ms).then(() => seen.splice(0).join(" "));
  const subscribes = () => f.broker.of(CommandType.SUBSCRIBE).filter((command) => !isCheck(command));
  return { ...f, topic, lines, seen, onGap, take, subscribes };
}

async function reading(content, options = {}, partitions?) {
  const f = await withTopic(content, partitions);
  const given = { topic: "t", startMessageId: MessageId.earliest, onGap: f.onGap, ...options };
  const reader = await f.client.createReader(given);
  const loop = async () => {
    for await (const message of reader) f.seen.push(message.text());
  };
  void loop();
  return { ...f, reader };
}

describe("a reader", () => {
  // biome-ignore format: One row for each case.
  it.each([
    ["3:2", "the same topic", { ledgers: { 3: 3 } }, 0],
    ["removed? 5:0", "a topic that starts later", { ledgers: { 5: 1 } }, 1],
    ["", "a topic that has removed only what was read", { ledgers: { 5: 0 }, end: "3:1" }, 2],
    ["replaced! 3:0 3:1", "another topic with the same ids", { ledgers: { 3: 2 }, metadata: OTHER }, 0],
    ["replaced! 1:0", "another topic with lower ids", { ledgers: { 1: 1 } }, 3],
    ["removed? 5:0", "a topic that allows no check", { ledgers: { 5: 1 }, refuses: refusesChecks("AuthorizationError") }, 1],
    ["5:0", "a broker that names no positions", { ledgers: { 5: 1 }, hidesPositions: true }, 0],
  ])("gets %j when it returns to %s", async (seen, _, content, looks) => {
    const f = await reading({ ledgers: { 3: 2 } });
    expect(await f.take()).toBe("3:0 3:1");
    f.topic.interrupt("drop", content);
    expect([await f.take(1000), f.topic.looks, f.reader.isConnected]).toEqual([seen, looks, true]);
  });

  it("returns to the same topic with one request for messages, and no other subscription", async () => {
    const f = await reading({ ledgers: { 3: 1 } }, { receiverQueueSize: 10 });
    await f.take();
    f.topic.interrupt("drop");
    await f.take(1000);
    const permits = f.broker.of(CommandType.FLOW).map(({ messagePermits }) => messagePermits);
    expect([permits, f.topic.looks]).toEqual([[10, 10], 0]);
  });

  it("reports no gap for the empty ledger that an unload has replaced", async () => {
    const f = await reading({ ledgers: { 3: 0 } });
    f.topic.interrupt("unload", { ledgers: { 5: 0 } });
    await f.take();
    f.topic.interrupt("drop", { ledgers: { 5: 1 } });
    expect(await f.take()).toBe("5:0");
  });

  it("still reports a gap that the application had yet to reach when the connection ended", async () => {
    const f = await withTopic({ ledgers: { 3: 0 } });
    await f.client.createReader({ topic: "t", startMessageId: MessageId.earliest, onGap: f.onGap });
    f.topic.change({ ledgers: { 5: 1 } }, "5:-1");
    expect(await f.take()).toBe("");
    f.topic.interrupt("drop");
    expect(await f.take()).toBe("removed?");
  });

  it("of a compacted topic takes no jump for a gap", async () => {
    const f = await reading({ ledgers: { 3: 0 } }, { readCompacted: true });
    f.topic.change({ ledgers: { 7: 1 }, compacted: ["4:0", "5:3"] }, "3:-1");
    expect([await f.take(), f.topic.looks]).toEqual(["4:0 5:3 7:0", 0]);
  });

  it("asks again where it is if the connection ends before the answer", async () => {
    const f = await withTopic({ ledgers: { 3: 1 } });
    f.broker.on(CommandType.GET_LAST_MESSAGE_ID, (_, connection) => {
      if (connection !== f.broker.connections[0]) return false;
      connection.drop();
      return true;
    });
    await Promise.all([f.client.createReader({ topic: "t", startMessageId: MessageId.latest }), f.take()]);
    expect([f.broker.of(CommandType.GET_LAST_MESSAGE_ID).length, f.lines]).toEqual([2, []]);
  });

  it("opens only once it knows where it is", async () => {
    const f = await withTopic({ ledgers: { 3: 1 } });
    f.broker.on(CommandType.GET_LAST_MESSAGE_ID, () => true);
    const opening = outcome(f.client.createReader({ topic: "t", startMessageId: MessageId.latest }));
    await f.take(5000);
    expect(await isSettled(opening)).toBe(false);
  });

  it("reports the messages that the broker has skipped while it was behind, and does not return to them", async () => {
    const f = await reading({ ledgers: { 3: 1 } }, { receiverQueueSize: 1 });
    await f.take();
    f.topic.change({ ledgers: { 3: 3 } }, "3:1");
    expect(await f.take(1000)).toBe("removed! 3:2");
  });

  it.each([
    [0, 0, 1],
    [0, 2, 1],
    [1, 2, 1],
    [-1, 2, 2],
  ])("with a removed id of partition %d reports only that one of %d", async (partition, partitions, gaps) => {
    const options = { startMessageId: idAt("3:0", partition), startMessageIdInclusive: true };
    const f = await reading({ ledgers: { 5: 0 } }, { [ID_FOR_ALL_PARTITIONS]: true, ...options }, partitions);
    expect(f.seen).toEqual(Array(gaps).fill("removed!"));
  });

  it("reports a gap only once", async () => {
    const f = await reading({ ledgers: { 3: 1 } });
    await f.take();
    f.topic.interrupt("drop", { ledgers: { 5: 0 } });
    expect(await f.take()).toBe("removed?");
    f.topic.interrupt("drop", { ledgers: { 5: 1 } });
    expect(await f.take()).toBe("5:0");
  });

  it("takes a new name after a lost connection or a new start, because the broker may still have the old one", async () => {
    const f = await reading({ ledgers: { 3: 1 } });
    for (const [how, metadata] of [["unload"], ["drop"], ["unload", OTHER]]) {
      await f.take(1000);
      f.topic.interrupt(how, { ledgers: { 3: 1 }, metadata });
    }
    await f.take(1000);
    const [first, ...later] = f.subscribes().map(({ subscription }) => subscription);
    expect(later).toEqual([first, `${first}-1`, `${first}-1`, `${first}-2`]);
  });

  it("gets nothing while its check has to be repeated", async () => {
    const f = await reading({ ledgers: { 3: 1 } });
    await f.take();
    f.topic.interrupt("drop", { ledgers: { 5: 1 }, refuses: refusesChecks("ServiceNotReady") });
    expect(await f.take(500)).toBe("");
    f.topic.change({ ledgers: { 5: 1 } });
    expect(await f.take(3000)).toBe("removed? 5:0");
  });

  it("is connected while a rate limit delays its check, and repeats the check if it then fails", async () => {
    const f = await reading({ ledgers: { 3: 1 } });
    await f.take();
    f.topic.interrupt("drop", { ledgers: { 5: 1 }, throttles: () => true });
    expect([await f.take(1500), f.reader.isConnected]).toEqual(["", true]);
    f.topic.change({ ledgers: { 5: 1 }, refuses: refusesChecks("ServiceNotReady") });
    expect(await f.take(0)).toBe("");
    f.topic.change({ ledgers: { 5: 1 } });
    expect(await f.take(1000)).toBe("removed? 5:0");
  });

  it.each([{ keyHashRanges: [[0, 9]] }, { receiverQueueSize: 0 }])(
    "with %j reads its witness apart",
    async (options) => {
      const f = await withTopic({ ledgers: { 3: 1 } });
      const reader = await f.client.createReader({ topic: "t", startMessageId: MessageId.earliest, ...options });
      await reader.readNext();
      f.topic.interrupt("drop", { ledgers: { 3: 1 }, throttles: (command) => !isCheck(command) });
      await f.take();
      expect([f.topic.looks, reader.isConnected]).toEqual([1, true]);
    },
  );

  it.each([
    ["unload", 0, "5:0"],
    ["unload", 6000, "removed? 5:0"],
    ["drop", 0, "removed? 5:0"],
  ])("of an empty topic trusts only a short unload: %s, %d ms", async (how, ms, seen) => {
    const f = await reading({ ledgers: { 3: 0 } });
    await f.take(10_000);
    f.topic.interrupt(how, { ledgers: { 5: 1 }, refuses: () => ms > 0 && "ServiceNotReady" });
    await f.take(ms);
    f.topic.change({ ledgers: { 5: 1 } });
    expect(await f.take(10_000)).toBe(seen);
  });

  describe("at the end of a topic", () => {
    const LATEST = { startMessageId: MessageId.latest };

    it("misses nothing that is sent while it is away", async () => {
      const f = await reading({ ledgers: { 3: 2 } }, LATEST);
      f.topic.interrupt("drop", { ledgers: { 3: 3 } });
      expect(await f.take()).toBe("3:2");
    });

    it("reads the last entry after half a second, to recognise another topic", async () => {
      const f = await reading({ ledgers: { 3: 1 } }, LATEST);
      expect([await f.take(499), f.topic.looks, await f.take(1), f.topic.looks]).toEqual(["", 0, "", 1]);
      f.topic.interrupt("drop", { ledgers: { 3: 2 }, metadata: OTHER });
      expect(await f.take(1000)).toBe("replaced! 3:0 3:1");
    });

    it.each([
      ["has got a message", { 3: 2 }, (f) => f.topic.change({ ledgers: { 3: 3 } })],
      ["has closed", { 3: 2 }, (f) => f.reader.close()],
      ["has found no entry", { 3: 0 }, () => undefined],
    ])("does not read it if it %s", async (_, ledgers, act) => {
      const f = await reading({ ledgers }, LATEST);
      await act(f);
      await f.take(1000);
      expect(f.topic.looks).toBe(0);
    });

    it("closes only after that reading has ended", async () => {
      const f = await reading({ ledgers: { 3: 2 }, throttles: isCheck }, LATEST);
      await f.take(500);
      const closing = f.reader.close();
      await f.settle();
      expect(await isSettled(closing)).toBe(false);
      await f.take(1000);
      expect([await isSettled(closing), f.topic.openLooks, f.lines]).toEqual([true, 0, []]);
    });

    it("returns to the time of its start if only a clock shows another topic", async () => {
      const f = await reading({ ledgers: { 3: 2 } }, LATEST);
      const startMs = f.clock.now();
      f.topic.interrupt("drop", { ledgers: { 3: 2 }, metadata: { publishTime: startMs + 1 } });
      expect(await f.take(1000)).toMatch(/^replaced\?/);
      expect(f.broker.of(CommandType.SEEK)[0].messagePublishTime).toBe(startMs);
    });

    it.each([
      [MessageId.latest, 1],
      [MessageId.earliest, 0],
    ])("keeps a time in place of the end if the broker refuses to name it (%#)", async (startMessageId, seeks) => {
      const f = await withTopic({ ledgers: { 3: 0 } });
      f.broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId }, connection) => {
        connection.send({
          type: CommandType.ERROR,
          body: { requestId, error: ServerError.MetadataError, message: "" },
        });
        return true;
      });
      await f.client.createReader({ topic: "t", startMessageId });
      expect(f.lines).toEqual([expect.stringContaining("does not say where the subscription is")]);
      f.topic.interrupt("drop");
      await f.take();
      expect(f.broker.of(CommandType.SEEK)).toHaveLength(seeks);
    });
  });

  it("recognises another topic by a first message that the application has yet to read", async () => {
    const f = await withTopic({ ledgers: { 3: 1 } });
    await f.client.createReader({ topic: "t", startMessageId: MessageId.earliest, onGap: f.onGap });
    await f.take(0);
    f.topic.interrupt("drop", { ledgers: { 3: 1 }, metadata: OTHER });
    expect(await f.take(1000)).toBe("replaced!");
  });

  it.each([
    ["removed! 5:0", "3:0", {}],
    ["removed? 5:0", "3:-1", {}],
    ["removed? 5:0", "3:0", { startMessageIdInclusive: false }],
    ["5:0", "5:0", {}],
    ["5:0", "3:0", { readCompacted: true }],
  ])("gets %j if it starts at %s with %j", async (seen, id, options) => {
    const f = await reading(
      { ledgers: { 5: 1 } },
      { startMessageId: idAt(id), startMessageIdInclusive: true, ...options },
    );
    expect(await f.take()).toBe(seen);
  });

  it.each([
    ["5:0", { 3: 2, 5: 1 }, {}],
    ["removed? 5:0", { 5: 1 }, {}],
    ["removed? 5:0", { 3: 2, 5: 1 }, { refuses: refusesChecks("AuthorizationError") }],
  ])("gets %j if the broker moves it to the next of the ledgers %j (%#)", async (seen, ledgers, more) => {
    const f = await reading({ ledgers: { 3: 2 } });
    await f.take();
    f.topic.change({ ledgers, ...more }, "5:-1");
    expect(await f.take()).toBe(seen);
  });

  it("returns to its position if the check of such a move fails", async () => {
    const f = await reading({ ledgers: { 3: 2 } });
    await f.take();
    f.topic.change({ ledgers: { 3: 3, 5: 1 }, refuses: refusesChecks("ServiceNotReady") }, "5:-1");
    expect(await f.take(0)).toBe("");
    f.topic.change({ ledgers: { 3: 4 } });
    expect(await f.take(1000)).toBe("3:2 3:3");
  });

  it("is certain of a gap if the topic's last message at its start has never arrived", async () => {
    const f = await reading({ ledgers: { 3: 3 }, hidden: ["3:2"], last: "3:2" });
    await f.take();
    f.topic.change({ ledgers: { 5: 1 } }, "5:-1");
    expect(await f.take()).toBe("removed! 5:0");
  });

  it("reports a gap before it says that no message is left", async () => {
    const f = await reading({ ledgers: { 3: 2 } });
    await f.take();
    f.topic.change({ ledgers: { 5: 0 }, end: "3:4" }, "5:-1");
    expect([await f.reader.hasMessageAvailable(), f.seen]).toEqual([false, ["removed!"]]);
  });
});

describe("a consumer without a durable subscription", () => {
  async function consuming() {
    const f = await withTopic({ ledgers: { 3: 2 } });
    const options = { subscriptionMode: "NonDurable", initialPosition: "Earliest", onGap: f.onGap };
    const messageListener = (message) => void f.seen.push(message.text());
    const consumer = await f.client.subscribe({ topic: "t", subscription: "s", messageListener, ...options });
    expect(await f.take()).toBe("3:0 3:1");
    return { ...f, consumer };
  }

  it("asks for messages only after its check", async () => {
    const f = await consuming();
    const ownId = f.subscribes()[0].consumerId;
    const flows = () => f.broker.of(CommandType.FLOW).filter(({ consumerId }) => consumerId === ownId).length;
    const before = flows();
    f.topic.interrupt("drop", { ledgers: { 3: 3 }, throttles: isCheck });
    expect([await f.take(2000), flows(), f.consumer.isConnected]).toEqual(["", before, false]);
    f.topic.change({ ledgers: { 3: 3 } });
    expect([await f.take(), f.subscribes().length]).toEqual(["3:2", 2]);
  });

  it("keeps its name on another topic, and deletes the subscription once by closing it", async () => {
    const f = await consuming();
    f.topic.interrupt("drop", { ledgers: { 3: 2 }, metadata: OTHER });
    expect(await f.take(2000)).toBe("replaced! 3:0 3:1");
    expect(f.subscribes().map(({ subscription }) => subscription)).toEqual(["s", "s", "s", "s"]);
  });
});

describe("a table view", () => {
  async function viewing(content = { ledgers: { 3: 2 } }, options?) {
    const f = await withTopic(content);
    const view = await f.client.createTableView({ topic: "t", ...options });
    const keys = async () => f.take(1000).then(() => [...view.keys()].sort().join(" "));
    return { ...f, keys };
  }

  it.each([
    ["3:0 3:1 3:2", "the same topic", { ledgers: { 3: 3 } }],
    ["3:0 3:1 5:0", "a topic that has removed messages", { ledgers: { 5: 1 } }],
    ["3:1 4:0 5:0", "a topic that has compacted them", { ledgers: { 5: 1 }, compacted: ["3:1", "4:0"] }],
    ["1:0", "another topic", { ledgers: { 1: 1 } }],
  ])("has the keys %s when it returns to %s", async (keys, _, content) => {
    const f = await viewing();
    f.topic.interrupt("drop", content);
    expect(await f.keys()).toBe(keys);
  });

  it("continues in the compacted topic if it cannot check, and reports the gap once", async () => {
    const f = await viewing();
    const refuses = refusesChecks("AuthorizationError");
    f.topic.interrupt("drop", { ledgers: { 5: 1 }, compacted: ["4:0"], refuses });
    expect([await f.keys(), f.lines]).toEqual(["3:0 3:1 4:0 5:0", [expect.stringContaining("cannot be checked")]]);
    expect(f.subscribes().map(({ readCompacted }) => readCompacted === true)).toEqual([true, false, true]);
  });

  it("checks no jumps among compacted messages, but later ones", async () => {
    const f = await viewing({ ledgers: { 5: 1 }, compacted: ["1:0", "3:4"] });
    expect([await f.keys(), f.subscribes().length, f.lines]).toEqual(["1:0 3:4 5:0", 1, []]);
    f.topic.change({ ledgers: { 5: 2 } });
    await f.settle();
    f.topic.change({ ledgers: { 7: 1 }, compacted: ["6:0"] }, "7:-1");
    expect(await f.keys()).toBe("6:0 7:0");
  });

  it("checks each jump after it has returned, because it then reads no compacted messages", async () => {
    const f = await viewing();
    f.topic.interrupt("drop");
    await f.take();
    f.topic.change({ ledgers: { 7: 1 }, compacted: ["6:0"] }, "7:-1");
    expect(await f.keys()).toBe("6:0 7:0");
  });

  it("reads the messages that the broker has skipped while it was behind", async () => {
    const f = await viewing({ ledgers: { 3: 1 } }, { receiverQueueSize: 1 });
    f.topic.change({ ledgers: { 3: 2 } });
    await f.settle();
    f.topic.change({ ledgers: { 3: 4 } }, "3:2");
    expect([await f.keys(), f.lines]).toEqual(["3:0 3:1 3:2 3:3", []]);
  });
});

describe("a durable consumer", () => {
  /** Subscribes to an empty topic, which then gets the entries 3:0 and 3:1. The application has received them. */
  async function consuming({ partitions, receives = true, settles = true, start = { 3: 0 }, ...options } = {}) {
    const f = await withTopic({ ledgers: start }, partitions);
    const consumer = await f.client.subscribe({
      topic: "t",
      subscription: "s",
      initialPosition: "Latest",
      acknowledgmentGroupTimeMs: 0,
      ...options,
    });
    await f.settle();
    if (receives) f.topic.change({ ledgers: { 3: 2 }, throttles: ({ topic }) => topic.endsWith("-2") });
    await f.settle();
    const messages = [];
    while (consumer.queuedMessages > 0) messages.push(await consumer.receive());
    if (settles) for (const message of messages) await consumer.acknowledge(message);
    await f.settle();
    /** Resolves with where each partition would create its subscription after an interruption. */
    const returnTo = async (content, how = "drop", ms = 1000) => {
      const { length } = f.subscribes();
      f.topic.interrupt(how, content);
      await f.take(ms);
      const isEarliest = ({ initialPosition }) => initialPosition === CommandSubscribeInitialPosition.Earliest;
      const latest = new Map(
        f
          .subscribes()
          .slice(length)
          .map((command) => [command.topic, isEarliest(command)]),
      );
      return [...latest]
        .sort()
        .map(([, isAtHead]) => (isAtHead ? "Earliest" : "Latest"))
        .join(" ");
    };
    return { ...f, consumer, messages, returnTo };
  }

  const SHARED = { type: "Shared" };
  const RECENT = { publishTime: 2e12 };
  const MISSING = refusesChecks("TopicNotFound");

  // biome-ignore format: One row for each case.
  it.each([
    ["Latest", "the same topic", {}, { ledgers: { 3: 2 } }, 1],
    ["Earliest", "another topic", {}, { ledgers: { 3: 2 }, metadata: OTHER }, 1],
    ["Earliest", "a missing topic", {}, { ledgers: { 3: 0 }, refuses: MISSING }, 1],
    ["Earliest", "a topic with only later ledgers", {}, { ledgers: { 5: 1 } }, 2],
    ["Latest", "such a topic, which others may have read", SHARED, { ledgers: { 5: 1 } }, 2],
    ["Latest", "such a topic without messages", SHARED, { ledgers: { 5: 0 } }, 2],
    ["Earliest", "a topic whose messages are all new", SHARED, { ledgers: { 5: 1 }, metadata: RECENT }, 2],
    ["Earliest", "any topic, if that is its setting", { initialPosition: "Earliest" }, { ledgers: { 1: 1 } }, 0],
    ["Earliest", "a topic that was empty", { receives: false }, { ledgers: { 3: 1 } }, 0],
    ["Latest", "such a topic, which others may have read", { receives: false, ...SHARED }, { ledgers: { 3: 1 } }, 0],
    ["Latest", "a topic that was not", { receives: false, start: { 3: 1 } }, { ledgers: { 3: 2 } }, 0],
    ["Latest", "the same topic with unsettled messages", { settles: false }, { ledgers: { 3: 2 } }, 1],
  ])("would start at %s on %s", async (position, _, options, content, looks) => {
    const f = await consuming(options);
    expect([await f.returnTo(content), f.topic.looks, f.lines]).toEqual([position, looks, []]);
  });

  it("checks nothing after an unload, and again after each lost connection", async () => {
    const f = await consuming({ settles: false });
    expect([await f.returnTo({ ledgers: { 3: 2 } }, "unload"), f.topic.looks]).toEqual(["Latest", 0]);
    expect([await f.returnTo({ ledgers: { 3: 2 } }), f.topic.looks]).toEqual(["Latest", 1]);
  });

  it("would start at Latest if it has fetched a message from a ledger that the topic still has", async () => {
    const f = await consuming();
    f.topic.change({ ledgers: { 3: 2, 5: 1 } });
    await f.settle();
    expect(await f.returnTo({ ledgers: { 5: 1 } })).toBe("Latest");
  });

  it.each([
    ["Earliest", undefined, 1],
    ["Earliest", OTHER, 0],
    ["Latest", OTHER, 0],
  ])(
    "with %s sends acknowledgements only to the topic of their messages (%#)",
    async (initialPosition, metadata, acks) => {
      for (const isEarly of [true, false]) {
        const f = await consuming({ initialPosition, settles: false });
        const acknowledge = () => Promise.all(f.messages.map((message) => outcome(f.consumer.acknowledge(message))));
        await f.returnTo({ ledgers: { 3: 2 }, metadata }, "drop", isEarly ? 0 : 1000);
        void acknowledge();
        await f.take(1000);
        expect([Math.min(1, f.broker.of(CommandType.ACK).length), f.consumer.isConnected]).toEqual([acks, true]);
      }
    },
  );

  it("continues with a warning if it cannot check", async () => {
    const f = await consuming();
    expect(await f.returnTo({ ledgers: { 1: 1 }, refuses: refusesChecks("AuthorizationError") })).toBe("Latest");
    expect(f.lines).toEqual([expect.stringContaining("cannot check whether this is still the same topic")]);
  });

  // The last partition has received nothing.
  it.each([
    ["Latest Latest Latest", { ledgers: { 3: 2 } }, 1],
    ["Earliest Earliest Earliest", { ledgers: { 3: 2 }, metadata: OTHER }, 1],
    ["Earliest Earliest Latest", { ledgers: { 3: 0 }, refuses: MISSING }, 2],
    ["Earliest Earliest Latest", { ledgers: { 5: 1 }, metadata: RECENT }, 4],
  ])("lets one partition ask for the others, which start at %s (%#)", async (positions, content, looks) => {
    // A Shared consumer would also check each partition for which it repeats acknowledgements.
    const f = await consuming({ partitions: 3, type: "Key_Shared" });
    expect([await f.returnTo(content), f.topic.looks]).toEqual([positions, looks]);
  });

  it("still lets one partition ask after an unload", async () => {
    const f = await consuming({ partitions: 3, ...SHARED });
    await f.returnTo({ ledgers: { 3: 2 } }, "unload");
    expect(await f.returnTo({ ledgers: { 3: 2 }, metadata: OTHER })).toBe("Earliest Earliest Earliest");
    expect(f.topic.looks).toBe(1);
  });

  it("trusts only the emptiness that it has seen at its start", async () => {
    const f = await consuming({ receives: false, start: { 3: 1 } });
    await f.returnTo({ ledgers: { 5: 0 } });
    expect(await f.returnTo({ ledgers: { 5: 1 } })).toBe("Latest");
  });

  it("lets a partition ask again after a failure", async () => {
    const f = await consuming({ partitions: 2, ...SHARED });
    let failures = 1;
    const refuses = (command) => isCheck(command) && failures-- > 0 && "ServiceNotReady";
    expect(await f.returnTo({ ledgers: { 3: 2 }, metadata: OTHER, refuses })).toBe("Earliest Earliest");
    expect(f.topic.looks).toBe(2);
  });

  const IN_TRANSACTION = { txnidLeastBits: 1, txnidMostBits: 1 };

  // biome-ignore format: One row for each case.
  it.each([
    [true, "an entry", {}, [{ entryId: 3 }]],
    [true, "the start of a ledger", {}, [{ ledgerId: 5, entryId: 2 }]],
    [true, "an entry of ledger 0", { receives: false }, [{ ledgerId: 0, entryId: 2 }], { ledgerId: 0, entryId: 0 }],
    [false, "nothing", {}, [{ entryId: 2 }, { entryId: 9 }]],
    [false, "nothing but repeats an entry", {}, [{ entryId: 1 }]],
    [false, "to the next ledger", {}, [{ ledgerId: 5, entryId: 0 }]],
    [false, "a marker before a transaction", {}, [{ entryId: 3, metadata: IN_TRANSACTION }]],
    [false, "a marker after one", {}, [{ entryId: 4 }], { entryId: 2, metadata: IN_TRANSACTION }],
    [false, "a marker of a replicated subscription", { replicateSubscriptionState: true }, [{ entryId: 3 }]],
    [false, "an entry of another consumer", SHARED, [{ entryId: 3 }]],
    [false, "an entry, and would have started at the head", { initialPosition: "Earliest" }, [{ entryId: 3 }]],
    [false, "the entries before its first one", { receives: false }, [{ entryId: 3 }]],
  ])("warns (%s) if its subscription has skipped %s", async (warns, _, options, deliveries, before?) => {
    const f = await consuming(options);
    const deliver = (delivery) => f.broker.deliver({ ledgerId: 3, texts: ["a"], ...delivery });
    if (before) deliver(before);
    await f.returnTo({ ledgers: { 3: 2 }, throttles: () => true }, "unload");
    deliveries.forEach(deliver);
    await f.settle();
    expect(f.lines).toEqual(warns ? [expect.stringContaining("has passed entries")] : []);
  });

  it("forgets after a seek how far it was, and that the topic was empty", async () => {
    const f = await consuming();
    await f.consumer.seek(7);
    expect(await f.returnTo({ ledgers: { 3: 2 } }, "unload")).toBe("Latest");
    f.broker.deliver({ ledgerId: 3, entryId: 9, texts: ["a"] });
    expect([await f.take(), f.lines]).toEqual(["", []]);
  });

  it.each([
    ["resolved", undefined, undefined, 0],
    ["resolved", "drop", undefined, 2],
    ["InvalidConfiguration", "drop", OTHER, 2],
  ])(
    "checks an id before a seek only if it can be of another cluster: %s (%#)",
    async (result, how, metadata, looks) => {
      const f = await consuming();
      if (how) await f.returnTo({ ledgers: { 3: 2 }, metadata });
      expect([await outcome(f.consumer.seek(f.messages[0].messageId)), f.topic.looks]).toEqual([result, looks]);
      expect(await outcome(f.consumer.seek(idAt("3:0")))).toBe("resolved");
    },
  );
});

describe("the jumps of an attachment", () => {
  /** An entry is written as its id. `t` marks a transaction, `=N` gives its sequence id, and `q` another producer. */
  function jumpsIn({ options, mayHaveRunOut = false, start, compactedUpTo } = {}) {
    const checks = [];
    const gaps = [];
    const scope = { options: { type: "Exclusive", ...options }, sink: { onGap: (gap) => gaps.push(gap) } };
    const jumps = new Jumps(scope, { mayHaveRunOut }, (found) => {
      const text = found.map(({ from, to, looksBetween }) => textOf(from) + (looksBetween ? "..." : "-") + textOf(to));
      checks.push({ text: text.join(" "), ...Promise.withResolvers() });
      return checks.at(-1).promise;
    });
    jumps.compactedUpTo = compactedUpTo && placeAt(compactedUpTo);
    if (start) jumps.startAt(start);
    const receive = (entries) => {
      for (const [, id, marks, sequenceId = 99, size] of entries.matchAll(/(\d+:\d+)([tq]?)(?:=(\d+))?(?:x(\d+))?/g)) {
        const metadata = {
          producerName: marks === "q" ? "q" : "p",
          sequenceId: Number(sequenceId),
          numMessagesInBatch: size && Number(size),
          txnidLeastBits: marks === "t" ? 0 : undefined,
        };
        jumps.onEntry({ command: { messageId: placeAt(id) }, parsed: { metadata } });
      }
    };
    const answer = async (gap) => {
      for (let turn = 0; turn < 10; turn++) {
        if (turn === 5) checks.at(-1)?.resolve(gap);
        await undefined;
      }
    };
    return { jumps, checks, gaps, receive, answer };
  }

  const BEHIND = { mayHaveRunOut: true };
  const COMPACTED = { options: { readCompacted: true } };
  const at = (id, inclusive, witness = id) => ({
    start: { kind: "id", id: placeAt(id), inclusive, witness: placeAt(witness) },
  });

  it.each([
    ["3:5 3:6 3:8", {}, ""],
    ["3:5 3:6 3:8", BEHIND, "3:6...3:8"],
    ["3:5 3:5 3:4 1:9 3:6", BEHIND, ""],
    ["3:5t 3:7 3:9t", BEHIND, ""],
    ["3:5 3:7", { ...BEHIND, options: { type: "Shared" } }, ""],
    ["3:5 3:7", { ...BEHIND, options: { keySharedPolicy: {} } }, ""],
    ["0:0 5:0", {}, "0:0-5:0"],
    ["3:7", { ...BEHIND, ...at("3:5", false) }, "3:5...3:7"],
    ["5:0", at("0:0", false), "0:0-5:0"],
    ["3:5 5:0", {}, "3:5-5:0"],
    ["3:5=1 5:0=2", {}, ""],
    ["3:5=1x3 5:0=4", {}, ""],
    ["3:5=1 5:0=3", {}, "3:5-5:0"],
    ["3:5=1 5:1=2", {}, "3:5-5:1"],
    ["3:5=1 5:0=2", BEHIND, "3:5...5:0"],
    ["3:4q=0 3:5=1 5:0=2", {}, "3:5-5:0"],
    ["3:5 5:0", COMPACTED, ""],
    ["3:5 5:0 7:0", { ...COMPACTED, compactedUpTo: "3:5" }, "5:0-7:0"],
    ["5:0", at("3:5", false), "3:5-5:0"],
    ["5:0", at("3:5", true), "3:4-5:0"],
    ["5:0", at("-1:-1", false, "3:0"), "3:-1-5:0"],
    ["5:0", at("-1:-1", true, "3:-1"), "3:-1-5:0"],
    ["5:0", { start: { kind: "time", witness: placeAt("3:5") } }, "3:4-5:0"],
    ["5:0", { start: { kind: "time" } }, ""],
  ])("in %s with %j are %j", async (entries, given, found) => {
    const { checks, receive, answer } = jumpsIn(given);
    receive(entries);
    await answer();
    expect(checks.map(({ text }) => text).join()).toBe(found);
  });

  it("hold back only the entries after them, and are checked together while a check runs", async () => {
    const { jumps, checks, receive, answer } = jumpsIn();
    receive("1:0 3:0 5:0 7:0");
    jumps.startAt(at("1:0", false).start);
    const settled = () =>
      Promise.all(["1:0", "3:0", "5:0"].map((id) => isSettled(Promise.resolve(jumps.checkBefore(placeAt(id))))));
    expect(await settled()).toEqual([true, false, false]);
    await answer();
    expect(await settled()).toEqual([true, true, false]);
    await answer();
    expect([await settled(), checks.map(({ text }) => text)]).toEqual([
      [true, true, true],
      ["1:0-3:0", "3:0-5:0 5:0-7:0"],
    ]);
  });

  it("are reported once the application reaches them, as one gap, and a certain one first", async () => {
    const { jumps, gaps, receive, answer } = jumpsIn();
    const found = [{ isCertain: false }, { isCertain: true }, { isCertain: false, isLast: true }];
    receive("1:0");
    for (const [index, gap] of found.entries()) {
      receive(`${3 + 2 * index}:0`);
      await answer(gap);
    }
    const reported = ["1:0", "5:0", "5:1", "7:0", "7:1"].map((id) => jumps.onReached(placeAt(id)) ?? gaps.splice(0));
    expect(reported).toEqual([[], [found[1]], [], [found[2]], []]);
  });

  it.each([true, false])(
    "are reported at once to a table view, unless the attachment has ended: %s",
    async (isEnded) => {
      const { jumps, checks, gaps, receive, answer } = jumpsIn({ options: { keepsKeys: true } });
      receive("1:0 3:0 5:0");
      await undefined;
      jumps.isEnded = isEnded;
      await answer("gap");
      expect([gaps, checks.length]).toEqual(isEnded ? [[], 1] : [["gap"], 2]);
    },
  );

  it.each([
    ["", "5:-1", []],
    ["3:1", "3:1", []],
    ["3:1", "3:0", []],
    ["0:1", "5:-1", ["0:1...5:0"]],
  ])("include the way from %j to a subscription's end at %s, once", async (entries, end, found) => {
    const { jumps, checks, gaps, receive, answer } = jumpsIn(BEHIND);
    receive(entries);
    for (let i = 0; i < 2; i++) await Promise.all([jumps.onEnd(placeAt(end)), answer("gap")]);
    expect([checks.map(({ text }) => text), gaps.length]).toEqual([found, found.length]);
  });
});

describe("a reader whose seek fails", () => {
  const refusal = (requestId) => ({
    type: CommandType.ERROR,
    body: { requestId, error: ServerError.NotAllowedError, message: "on purpose" },
  });

  it.each([
    [1, "", 1],
    [2, "3:1", 2],
  ])("gets what has arrived meanwhile in a topic of %i entries", async (entries, seen, subscribes) => {
    const f = await reading({ ledgers: { 3: 1 } });
    await f.take();
    f.broker.on(CommandType.SEEK, ({ requestId }, connection) => {
      f.topic.change({ ledgers: { 3: entries } });
      connection.send(refusal(requestId));
      return true;
    });
    expect(await outcome(f.reader.seek(7))).toBe("NotAllowedError");
    expect([await f.take(1000), f.subscribes().length]).toEqual([seen, subscribes]);
  });

  it("deletes the subscription that the broker has kept, which lacks its latest acknowledgements", async () => {
    const f = await reading({ ledgers: { 3: 1 } });
    await f.take(10);
    f.broker.on(CommandType.SEEK, ({ requestId }, connection) => {
      f.topic.interrupt("unload", { ledgers: { 3: 2 } });
      connection.send(refusal(requestId));
      return true;
    });
    expect(await outcome(f.reader.seek(7))).toBe("NotAllowedError");
    const seen = await f.take(1000);
    expect([seen, f.broker.of(CommandType.CLOSE_CONSUMER).length, f.subscribes().length]).toEqual(["3:1", 1, 3]);
  });
});
