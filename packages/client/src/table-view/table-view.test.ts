import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { stringSchema } from "../index.ts";
import { type Fixture, isSettled, outcome, startFixture } from "../testing/fixture.ts";
import type { TableView } from "./table-view.ts";
import type { TableViewOptions } from "./table-view-options.ts";

interface WithView extends Fixture {
  view: TableView;
  put(key: string | undefined, value: string | null): Promise<void>;
  text(key: string): string | undefined;
}

/** Starts a table view of a topic that already contains the messages in `there`. */
async function start(
  there: readonly [string, string][] = [],
  options: Partial<TableViewOptions> = {},
): Promise<WithView> {
  const fixture = await startFixture();
  const { broker, client, settle } = fixture;
  let entryId = 0;
  const deliver = (key: string | undefined, value: string | null): void => {
    const partitionKey = key === undefined ? {} : { partitionKey: key };
    const metadata = value === null ? { ...partitionKey, nullValue: true } : partitionKey;
    broker.deliver({ entryId: entryId++, texts: [value ?? ""], metadata });
  };
  broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId }, connection) => {
    const lastMessageId = { ledgerId: 1, entryId: Math.max(entryId, there.length) - 1 };
    connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body: { requestId, lastMessageId } });
    return true;
  });
  const opening = client.createTableView({ topic: "t", ...options });
  await settle();
  for (const [key, value] of there) deliver(key, value);
  const view = await opening;
  const put = async (key: string | undefined, value: string | null): Promise<void> => {
    deliver(key, value);
    await settle();
  };
  const text = (key: string): string | undefined => {
    const value = view.get(key);
    return value === undefined ? undefined : new TextDecoder().decode(value);
  };
  return { ...fixture, view, put, text };
}

describe("a table view", () => {
  it("opens even if the last message of the topic cannot be read", async () => {
    const { client, broker, clock, settle } = await startFixture();
    broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId }, connection) => {
      const lastMessageId = { ledgerId: 1, entryId: 1 };
      connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body: { requestId, lastMessageId } });
      return true;
    });
    const opening = client.createTableView({ topic: "t" });
    await settle();
    broker.deliver({ entryId: 0, texts: ["1"], metadata: { partitionKey: "a" } });
    await settle();
    broker.deliver({ entryId: 1, texts: ["2"], metadata: { partitionKey: "b" }, corrupt: true });
    await clock.advance(1000);
    expect([...(await opening).keys()]).toEqual(["a"]);
  });

  it("contains the latest value of each key", async () => {
    const { view, put, text, broker } = await start([
      ["a", "1"],
      ["b", "2"],
      ["a", "3"],
    ]);
    expect([text("a"), text("b"), view.size, [...view.keys()]]).toEqual(["3", "2", 2, ["a", "b"]]);
    await put("c", "4");
    expect([text("c"), view.has("c"), view.has("d"), [...view].length]).toEqual(["4", true, false, 3]);
    expect(broker.of(CommandType.SUBSCRIBE)[0]?.readCompacted).toBe(true);
  });

  it.each([
    ["the later message of one partition, although its producer's clock lags", [0, 9], [0, 3], "second"],
    ["the newer message of two partitions, although it arrives first", [0, 9], [1, 3], "first"],
    ["the newer message of two partitions", [0, 3], [1, 9], "second"],
  ])("keeps %s", async (_, first, second, kept) => {
    const { client, broker, settle } = await startFixture();
    broker.on(CommandType.PARTITIONED_METADATA, ({ requestId, topic }, connection) => {
      const body = { requestId, partitions: topic.endsWith("/t") ? 2 : 0, response: 0 };
      connection.send({ type: CommandType.PARTITIONED_METADATA_RESPONSE, body });
      return true;
    });
    broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId }, connection) => {
      const lastMessageId = { ledgerId: 1, entryId: -1 };
      connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body: { requestId, lastMessageId } });
      return true;
    });
    const view = await client.createTableView({ topic: "t", schema: stringSchema() });
    const consumers = broker.of(CommandType.SUBSCRIBE);
    for (const [entryId, [partition, publishTime]] of [first, second].entries()) {
      const { consumerId } = consumers.find(({ topic }) => topic.endsWith(`-${partition}`));
      const texts = [entryId === 0 ? "first" : "second"];
      broker.deliver({ consumerId, entryId, texts, metadata: { partitionKey: "a", publishTime } });
      await settle();
    }
    expect(view.get("a")).toBe(kept);
  });

  it("removes a key after a message without a payload", async () => {
    const { view, put } = await start([
      ["a", "1"],
      ["b", "2"],
    ]);
    await put("a", null);
    await put("b", "");
    await put(undefined, "x");
    expect([view.size, view.has("a")]).toEqual([0, false]);
  });

  it.each([
    ["uncompress", { compression: 2, uncompressedSize: 9 }, "SchemaDecoding"],
    ["find a codec for", { compression: 99, uncompressedSize: 9 }, "SchemaDecoding"],
    ["split", { numMessagesInBatch: 1 }, "SchemaDecoding"],
    ["decrypt", { encryptionKeys: [{ key: "k", value: new Uint8Array(1) }] }, "CryptoError"],
  ])("keeps no value whose update it cannot %s", async (_, fields, code) => {
    const { view, broker, settle, text } = await start([
      ["a", "1"],
      ["b", "2"],
    ]);
    const metadata = { producerName: "p", sequenceId: 2, publishTime: 5, partitionKey: "a", ...fields };
    broker.deliverEntry(2, metadata, Uint8Array.of(9, 9, 9));
    await settle();
    expect(() => view.get("a")).toThrow(expect.objectContaining({ code }));
    expect([text("b"), view.size]).toEqual(["2", 1]);
  });

  it("notifies a listener once of each value and each removal", async () => {
    const { view, put } = await start([["a", "1"]]);
    const told: [string, string | undefined][] = [];
    const late: string[] = [];
    const note = (key: string, value: Uint8Array | undefined): void =>
      void told.push([key, value && new TextDecoder().decode(value)]);
    view.listen(() => {
      throw new Error("on purpose");
    });
    const end = view.forEachAndListen(note);
    view.listen((key) => void late.push(key));
    await put("b", "2");
    await put("a", null);
    end();
    await put("c", "3");
    expect(told).toEqual([
      ["a", "1"],
      ["b", "2"],
      ["a", undefined],
    ]);
    expect(late).toEqual(["b", "a", "c"]);
    const all: string[] = [];
    view.forEach((key) => void all.push(key));
    expect(all).toEqual(["b", "c"]);
    expect(() => view.listen(5 as never)).toThrow("InvalidConfiguration");
  });

  it("is refreshed once it has read all messages that were in the topic at the time of the call", async () => {
    const { view, put, broker, settle, text } = await start([["a", "1"]]);
    await view.refresh();
    broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId }, connection) => {
      const lastMessageId = { ledgerId: 1, entryId: 2 };
      connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body: { requestId, lastMessageId } });
      return true;
    });
    const refreshed = view.refresh();
    await put("a", "2");
    expect(await isSettled(refreshed)).toBe(false);
    await put("a", "3");
    await settle();
    await refreshed;
    expect(text("a")).toBe("3");
  });

  it("is refreshed even if the last message of the topic cannot be read", async () => {
    const { view, put, broker, clock } = await start([["a", "1"]]);
    broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId }, connection) => {
      const lastMessageId = { ledgerId: 1, entryId: 2 };
      connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body: { requestId, lastMessageId } });
      return true;
    });
    const refreshed = view.refresh();
    await put("b", "2");
    await clock.advance(1000);
    expect(await isSettled(refreshed)).toBe(false);
    broker.deliver({ entryId: 2, texts: ["3"], metadata: { partitionKey: "c" }, corrupt: true });
    await clock.advance(1000);
    await refreshed;
    expect([...view.keys()]).toEqual(["a", "b"]);
    // Check that a refresh also finishes if it starts after the corrupt message has been skipped.
    const again = view.refresh();
    await clock.advance(1000);
    await again;
  });

  it("keeps its values after it is closed, but rejects refreshes", async () => {
    const { view, broker, settle, client } = await start([["a", "1"]]);
    broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId }, connection) => {
      const lastMessageId = { ledgerId: 9, entryId: 9 };
      connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body: { requestId, lastMessageId } });
      return true;
    });
    const refreshing = outcome(view.refresh());
    await settle();
    await Promise.all([view.close(), view.close()]);
    expect([await refreshing, await outcome(view.refresh()), view.size]).toEqual(["AlreadyClosed", "AlreadyClosed", 1]);
    await client.close();
  });

  it("is closed with its client", async () => {
    const { view, client, clock } = await start([["a", "1"]]);
    await client.close();
    expect(await outcome(view.refresh())).toBe("AlreadyClosed");
    expect(clock.pendingTimers).toBe(0);
  });

  it("copies bytes, so that they do not keep their batch in memory", async () => {
    const { view } = await start([["a", "1"]]);
    expect(view.get("a")?.buffer.byteLength).toBe(1);
  });

  it.each([
    ["did you mean topic?", { topc: "x" }],
    ["readCompacted", { readCompacted: 5 }],
    ["topic", { topic: "" }],
  ])("rejects an invalid option and names it: %s", async (name, options) => {
    const { client } = await startFixture();
    await expect(client.createTableView({ topic: "t", ...options } as never)).rejects.toThrow(name);
    await expect(client.createTableView("t" as never)).rejects.toThrow("createTableView needs options");
  });
});
