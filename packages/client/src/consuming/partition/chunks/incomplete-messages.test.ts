import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { start, type WithChunks } from "../../../testing/chunk-fixture.ts";
import { redelivered } from "../../../testing/consumer-fixture.ts";

const first = (c: WithChunks, entryId: number, uuid: string): void =>
  c.chunk(entryId, "abc", { uuid, id: 0, of: 2, total: 5 });
const last = (c: WithChunks, entryId: number, uuid: string): void =>
  c.chunk(entryId, "de", { uuid, id: 1, of: 2, total: 5 });

describe.each(["Exclusive", "Failover"] as const)("incomplete chunked messages of a consumer of type %s", (type) => {
  it("beyond maxPendingChunkedMessage stay unacknowledged and are completed after a redelivery", async () => {
    const c = await start({ type, maxPendingChunkedMessage: 10, negativeAckRedeliveryDelayMs: 60_000 });
    const uuids = Array.from({ length: 13 }, (_, n) => `p-${n}`);
    for (const [n, uuid] of uuids.entries()) first(c, n, uuid);
    for (const [n, uuid] of uuids.entries()) last(c, 13 + n, uuid);
    expect(await c.drain()).toHaveLength(10);
    await c.clock.advance(60_000);
    await c.settle();
    expect(redelivered(c)).toEqual([[]]);
    for (const n of [10, 11, 12]) first(c, n, `p-${n}`);
    for (const n of [10, 11, 12]) last(c, 13 + n, `p-${n}`);
    expect(await c.drain()).toHaveLength(3);
    expect(c.acked()).toEqual([]);
  });

  it("do not block complete messages forever", async () => {
    const c = await start({ type, maxPendingChunkedMessage: 2, negativeAckRedeliveryDelayMs: 1000 });
    const deliverAll = (): void => {
      for (const n of [0, 1, 2, 3]) first(c, n, `never-${n}`);
      first(c, 4, "whole");
      last(c, 5, "whole");
    };
    const texts: string[] = [];
    for (let round = 0; round < 4 && texts.length === 0; round++) {
      deliverAll();
      texts.push(...(await c.drain()));
      await c.clock.advance(1000);
      await c.settle();
    }
    expect(texts).toEqual(["abcde"]);
    const asked = redelivered(c).length;
    await c.clock.advance(600_000);
    expect([redelivered(c).length, c.acked()]).toEqual([asked, []]);
  });

  it("are redelivered, not acknowledged, if the last chunk arrives too late", async () => {
    const c = await start({ type, expireTimeOfIncompleteChunkedMessageMs: 5000, negativeAckRedeliveryDelayMs: 100 });
    first(c, 0, "p-0");
    await c.clock.advance(60_000);
    await c.settle();
    expect([redelivered(c), c.acked()]).toEqual([[], []]);
    last(c, 1, "p-0");
    await c.settle();
    await c.clock.advance(100);
    await c.settle();
    expect([redelivered(c), c.acked()]).toEqual([[[]], []]);
    first(c, 0, "p-0");
    last(c, 1, "p-0");
    expect(await c.drain()).toEqual(["abcde"]);
  });
});

describe.each(["Shared", "Key_Shared"] as const)("incomplete chunked messages of a consumer of type %s", (type) => {
  it("beyond maxPendingChunkedMessage are redelivered, the newest first", async () => {
    const c = await start({ type, maxPendingChunkedMessage: 2, negativeAckRedeliveryDelayMs: 100 });
    for (const n of [0, 1, 2]) first(c, n, `p-${n}`);
    for (const n of [0, 1, 2]) last(c, 10 + n, `p-${n}`);
    expect(await c.drain()).toEqual(["abcde", "abcde"]);
    await c.clock.advance(100);
    await c.settle();
    expect([redelivered(c), c.acked()]).toEqual([[[2, 12]], []]);
  });

  it("are redelivered each time the other chunks do not arrive in time", async () => {
    const c = await start({ type, expireTimeOfIncompleteChunkedMessageMs: 400 });
    for (const times of [1, 2, 3]) {
      first(c, 0, "p-0");
      await c.settle();
      await c.clock.advance(400);
      await c.settle();
      expect([redelivered(c), c.acked()]).toEqual([Array(times).fill([0]), []]);
    }
  });

  it("request the redelivery of chunks that arrived before their predecessors", async () => {
    const c = await start({ type });
    const part = (entryId: number, id: number): void => c.chunk(entryId, "ab", { id, of: 4, total: 8 });
    for (const id of [2, 3, 0]) part(id, id);
    await c.settle();
    expect(redelivered(c)).toEqual([]);
    part(1, 1);
    await c.settle();
    expect(redelivered(c)).toEqual([[2, 3]]);
    for (const id of [2, 3]) part(id, id);
    expect(await c.drain()).toEqual(["abababab"]);
    await c.clock.advance(600_000);
    expect([redelivered(c), c.acked()]).toEqual([[[2, 3]], []]);
  });

  it("are redelivered if their first chunks are missing, however old they are", async () => {
    const c = await start({ type, expireTimeOfIncompleteChunkedMessageMs: 1000, negativeAckRedeliveryDelayMs: 100 });
    c.chunk(1, "de", { id: 1, of: 2, total: 5, publishTime: c.clock.now() - 60_000 });
    await c.settle();
    await c.clock.advance(100);
    await c.settle();
    expect([redelivered(c), c.acked()]).toEqual([[[1]], []]);
  });
});

describe("incomplete chunked messages", () => {
  it("are acknowledged with autoAckOldestChunkedMessageOnQueueFull if they are the oldest or expire", async () => {
    const c = await start({
      maxPendingChunkedMessage: 2,
      autoAckOldestChunkedMessageOnQueueFull: true,
      expireTimeOfIncompleteChunkedMessageMs: 5000,
    });
    for (const n of [0, 1, 2]) first(c, n, `p-${n}`);
    await c.settle();
    expect(c.acked()).toEqual([0]);
    await c.clock.advance(5000);
    await c.settle();
    expect(c.acked()).toEqual([0, 1, 2]);
    expect(c.broker.of(CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES)).toEqual([]);
  });

  it.each([
    ["Exclusive", 0, [1]],
    ["Shared", 60_000, [1]],
    ["Shared", 0, []],
  ] as const)(
    "lose a chunk without its predecessor to automatic acknowledgement: %s, %d ms old",
    async (type, ageMs, acked) => {
      const c = await start({
        type,
        autoAckOldestChunkedMessageOnQueueFull: true,
        expireTimeOfIncompleteChunkedMessageMs: 1000,
      });
      c.chunk(1, "de", { id: 1, of: 3, total: 7, publishTime: c.clock.now() - ageMs });
      await c.settle();
      expect(c.acked()).toEqual(acked);
    },
  );

  it("are not read from the topic after their first chunks were acknowledged automatically", async () => {
    const c = await start({
      type: "Exclusive",
      maxPendingChunkedMessage: 1,
      autoAckOldestChunkedMessageOnQueueFull: true,
    });
    for (const n of [0, 1]) first(c, n, `p-${n}`);
    last(c, 2, "p-0");
    expect([await c.drain(), c.acked(), c.broker.of(CommandType.SUBSCRIBE).length]).toEqual([[], [0, 2], 1]);
  });

  it.each([
    ["only a copy", [0, 1, 1], [], [2]],
    ["the end of a message", [0, 0, 1], ["abcde"], []],
  ])("acknowledge a single last chunk unless it is needed: %s", async (_, stored, texts, acked) => {
    const c = await start();
    const own = c.broker.of(CommandType.SUBSCRIBE)[0]?.consumerId;
    c.broker.off(CommandType.SUBSCRIBE);
    c.broker.on(CommandType.FLOW, ({ consumerId }) => {
      if (consumerId === own) return false;
      c.broker.off(CommandType.FLOW);
      for (const [entryId, chunkId] of stored.entries()) {
        const metadata = { uuid: "p-0", chunkId, numChunksFromMsg: 2, totalChunkMsgSize: 5 };
        c.broker.deliver({ consumerId, entryId, texts: [chunkId === 0 ? "abc" : "de"], metadata });
      }
      return true;
    });
    last(c, 2, "p-0");
    expect([await c.drain(), c.acked()]).toEqual([texts, acked]);
  });

  it("never expire if the expiry time is 0", async () => {
    const c = await start({ expireTimeOfIncompleteChunkedMessageMs: 0 });
    first(c, 0, "p-0");
    await c.clock.advance(10 * 60_000);
    last(c, 1, "p-0");
    expect(await c.drain()).toEqual(["abcde"]);
  });

  it("use at most memoryLimitBytes in total, but one of them is always completed", async () => {
    const c = await start({ type: "Shared", negativeAckRedeliveryDelayMs: 100 }, { memoryLimitBytes: 10 });
    const part = (entryId: number, uuid: string, id: number): void =>
      c.chunk(entryId, "12345678", { uuid, id, of: 3, total: 24 });
    for (const id of [0, 1]) for (const n of [0, 1, 2]) part(id * 3 + n, `p-${n}`, id);
    part(6, "p-0", 2);
    expect(await c.drain()).toEqual(["12345678".repeat(3)]);
    await c.clock.advance(100);
    await c.settle();
    expect([redelivered(c).flat().sort(), c.acked()]).toEqual([[1, 2, 4, 5], []]);
    // Complete a second message, which fits because the memory has been released.
    for (const id of [0, 1, 2]) part([1, 4, 7][id] as number, "p-1", id);
    expect(await c.drain()).toHaveLength(1);
  });
});

it("returns the chunks of a quiet Key_Shared message less and less often, because its key may have moved", async () => {
  const c = await start({ type: "Key_Shared" });
  const requests = [];
  for (const ms of [2000, 7000, 1000]) {
    if (ms > 1000) first(c, 0, "a");
    await c.settle();
    await c.clock.advance(ms);
    requests.push(c.broker.of(CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES).length);
  }
  expect(requests).toEqual([1, 1, 2]);
});
