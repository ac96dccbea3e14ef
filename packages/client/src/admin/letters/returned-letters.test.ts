import { RETURNED } from "@pulsewire/protocol/letters";
import { ManualClock } from "@pulsewire/runtime";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { MessageId } from "../../messages/message-id.ts";
import { isReturnedPart, partsIn, ReturnedLetters } from "./returned-letters.ts";

const PLACE = { name: "persistent://a/b/t-s-DLQ", subscription: RETURNED };

/** Returns a cluster whose subscription remembers its properties and its acknowledged entries. */
function clusterWith(properties, consumer = {}) {
  const stored = { properties, acknowledged: [] };
  const admin = {
    subscriptions: { list: async () => [RETURNED, "s"] },
    topics: { stats: async () => ({ subscriptions: { [RETURNED]: { subscriptionProperties: stored.properties } } }) },
    request: async (_method, _path, { body }) => Object.assign(stored, { properties: body }),
  };
  const acknowledge = async ({ entryId, batchIndex }) => stored.acknowledged.push([entryId, batchIndex]);
  const subscribe = async () => ({ acknowledge, close: async () => undefined, ...consumer });
  return { stored, admin, client: async () => ({ subscribe }) };
}

const idOf = (entryId, batchIndex, batchSize) => MessageId.of({ ledgerId: 1, entryId, batchIndex, batchSize });

it("remembers exactly the returned letters, and acknowledges a batch with its last one", async () => {
  const sizes = Object.entries({ 0: 0, 1: 2, 2: 1, 10: 5, 11: 66 }).map(([entryId, size]) => [Number(entryId), size]);
  const all = sizes.flatMap(([entryId, size]) =>
    size === 0 ? [idOf(entryId, -1, 0)] : Array.from({ length: size }, (_, i) => idOf(entryId, i, size)),
  );
  const property = fc.property(fc.shuffledSubarray(all, { minLength: all.length }), async (order) => {
    const cluster = clusterWith({ "1:2:3": "f", "7:7": "no mask" });
    for (const [from, to] of [
      [0, 1],
      [1, 40],
      [40, 74],
      [74, 75],
    ]) {
      await using returned = await ReturnedLetters.open(cluster, PLACE);
      await returned.add(order.slice(from, to), new ManualClock());
      const open = order.slice(to);
      const whole = sizes.flatMap(([entryId]) => (open.some((id) => id.entryId === entryId) ? [] : [[entryId, -1]]));
      expect(cluster.stored.acknowledged.toSorted(([a], [b]) => a - b)).toEqual(whole);
      const inPart = order.slice(0, to).filter((id) => open.some(({ entryId }) => entryId === id.entryId));
      const parts = partsIn(cluster.stored.properties);
      expect(order.filter((id) => isReturnedPart(parts, id)).join()).toBe(inPart.join());
      expect(returned.properties).toEqual(cluster.stored.properties);
    }
    expect(cluster.stored.properties).toEqual({ "1:2:3": "f", "7:7": "no mask" });
  });
  await fc.assert(property, { seed: 1, numRuns: 3 });
});

it("has room for 2000 batches that are returned in part, and waits 10 seconds for the broker", async () => {
  const parts = Object.fromEntries(Array.from({ length: 1999 }, (_, i) => [`0:${i}`, "1"]));
  const cluster = clusterWith(parts, { acknowledge: () => new Promise(() => undefined) });
  const returned = await ReturnedLetters.open(cluster, PLACE);
  returned.requireRoom([idOf(0, 0, 2), idOf(1, 0, 1)]);
  expect(() => returned.requireRoom([idOf(0, 0, 2), idOf(1, 0, 2)])).toThrow("At most 2000 batches");
  const setTimer = (ms, expire) => ms === 10_000 && expire();
  await expect(returned.add([idOf(0, -1, 0)], { setTimer })).rejects.toThrow("does not answer");
});

it.each([
  [RETURNED, "ConsumerBusy", "Another console or command is returning"],
  ["s", "ConsumerBusy", "A consumer of s is reading"],
  ["s", "Timeout", "the client's error"],
  ["deleted", "Timeout", "no longer has the subscription deleted"],
])("says why it cannot use the subscription %s after %s", async (subscription, code, text) => {
  const subscribe = () => Promise.reject(Object.assign(new Error("the client's error"), { code }));
  const cluster = { ...clusterWith({}), client: async () => ({ subscribe }) };
  await expect(ReturnedLetters.open(cluster, { ...PLACE, subscription })).rejects.toThrow(text);
});
