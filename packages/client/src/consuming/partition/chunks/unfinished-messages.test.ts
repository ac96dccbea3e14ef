// Decides about chunks by reading a model of their topic, whose entries are written as `a0` for the chunk 0 of `a`.
import { CommandType, encodeEntry } from "@pulsewire/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { memoryRuntime } from "../../../testing/fixture.ts";
import { AbandonedChunks } from "./abandoned-chunks.ts";
import { PendingChunks } from "./pending-chunks.ts";
import { earlierChunks } from "./stored-chunks.ts";

/** Each message has three chunks. The producer of `a` is this client, and that of `o` an official one. */
const MESSAGES = {
  a: { producerName: "ours", uuid: "ours-0-1" },
  o: { producerName: "official", uuid: "official-0" },
  A: { producerName: "ours" },
  O: { producerName: "official" },
  x: { producerName: "third" },
};

function metadataOf([name, chunkId]) {
  const chunk = chunkId && { chunkId: Number(chunkId), numChunksFromMsg: 3, totalChunkMsgSize: 6 };
  return { ...MESSAGES[name], sequenceId: 0, publishTime: 0, ...chunk };
}

/** @param split The number of entries in the first of two ledgers. */
function topicWith(text, { type = "Exclusive", split = 0 } = {}) {
  const { runtime, clock } = memoryRuntime();
  const at = (i) => (i < split ? { ledgerId: 1, entryId: i } : { ledgerId: 4, entryId: i - split });
  const log = text.split(" ").map((word, i) => ({ place: at(i), metadata: metadataOf(word), word }));
  let handler: { onMessage(command: object, entry: Uint8Array): void };
  let left = [];
  const connection = {
    attachConsumer(_, own) {
      handler = own;
    },
    hasConsumer: () => true,
    detachConsumer: () => undefined,
    async request(_, make) {
      const { ledgerId, entryId } = make(1).body.startMessageId ?? {};
      left = log.filter(({ place }) => (place.ledgerId - ledgerId || place.entryId - entryId) >= 0);
    },
    send({ type }) {
      if (type !== CommandType.FLOW) return;
      for (const { place, metadata, word } of left.splice(0))
        handler.onMessage({ messageId: place }, encodeEntry(metadata, new TextEncoder().encode(word)));
    },
  };
  const logger = { debug: () => undefined, info: () => undefined };
  const options = { type, subscription: "s", expireTimeOfIncompleteChunkedMessageMs: 5000 };
  const scope = { topic: "t", options, context: { runtime, logger, nextId: () => 1 } };
  const wire = { connection, lastMessageId: async () => ({ last: log.at(-1).place }) };
  return { clock, log, at, scope, wire, connection };
}

it("reads the earlier chunks of the latest attempt, however far back they are", async () => {
  const gap = fc.constantFrom(0, 0, 1, 3, 4, 40).map((length) => Array(length).fill("x"));
  const attempts = fc.constantFrom("", "a1", "a0", "a0 a1", "a0 a1 a1", "a0 a0 a1", "a0 o0 o1 a1", "a0 a1 a2");
  const property = fc.property(
    attempts,
    gap,
    gap,
    fc.nat(5),
    fc.boolean(),
    async (chunks, before, between, split, knows) => {
      const words = [...before, ...(chunks.match(/\w+/g) ?? []), ...between, "a2"];
      const { log, scope, connection } = topicWith(words.join(" "), { split });
      const first = words.lastIndexOf("a0");
      const own = [first, words.indexOf("a1", first)].map((i) => log[i] && [log[i].place, words[i]]);
      const last = { place: log.at(-1).place, entry: log.at(-1) };
      const found = await earlierChunks(scope, connection, last, knows ? log[first]?.place : undefined);
      const read = Array.isArray(found)
        ? found.map(({ place, entry }) => [place, new TextDecoder().decode(entry.payload)])
        : found;
      expect(read).toEqual(chunks.endsWith("a2") ? "copy" : own.every(Boolean) ? own : undefined);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 40 });
});

// The consumer does not receive the entries in parentheses.
it.each([
  ["a0 a1 A", "at once", "at once"],
  ["a0 x a1 (x) A", "at once", "at once"],
  ["a0 a1 x O", "never", "never"],
  ["a0 (a1) (a2) A", "never", "never"],
  ["a0 (a1) A", "at once", "at once"],
  ["a0 a1 A (a2)", "at once", "at once"],
  ["a0 a1 (A)", "never", "when overdue"],
  ["o0 o1 O", "when overdue", "when overdue"],
  ["o0 O (o1) (o2)", "never", "never"],
  ["o0 (o1) (x)", "never", "never"],
])("gives up the chunks in %s: alone %s, and in a shared subscription %s", async (text, ...expected) => {
  for (const [i, type] of ["Failover", "Shared"].entries()) {
    const { clock, log, scope, wire } = topicWith(text.replace(/[()]/g, ""), { type });
    const abandoned = [];
    const chunks = new AbandonedChunks(scope, wire, (...message) => abandoned.push(message));
    const received = log.filter((_, nth) => !text.split(" ")[nth].startsWith("("));
    for (const { metadata, place } of received) {
      chunks.onEntry(metadata, place);
      for (let times = 0; times < 2 && metadata.uuid; times++) chunks.add(metadata, place);
    }
    const message = [log[0].metadata.uuid, received.filter(({ metadata }) => metadata.uuid).map(({ place }) => place)];
    await clock.advance(4000);
    expect(abandoned, type).toEqual(expected[i] === "at once" ? [message] : []);
    await clock.advance(2000);
    expect(abandoned, type).toEqual(expected[i] === "never" ? [] : [message]);
  }
});

it("acknowledges its own unfinished chunks once their segment is sealed, and then stops asking", async () => {
  const owners = fc.array(fc.tuple(fc.constantFrom("a", "b", "c"), fc.boolean()), { minLength: 3, maxLength: 6 });
  const property = fc.property(owners, fc.integer({ min: -1, max: 2 }), async (chunks, acknowledged) => {
    const { clock, at, scope, connection } = topicWith("x");
    const [starts, acks, closed, ended] = [[], [], [], []];
    let unfinished: object[] | undefined;
    scope.unfinishedChunks = async (_, { after }) => starts.push(after) && unfinished;
    const parts = {
      wire: { connection, lastMessageId: async () => ({ markDelete: at(acknowledged) }) },
      acks: { acknowledge: ({ entryId }) => acks.push(entryId) },
      openChunks: { close: (places) => closed.push(...places.map(({ entryId }) => entryId)) },
    };
    const pending = new PendingChunks(scope, parts, (uuid) => ended.push(uuid));
    for (const [i, [uuid]] of [...chunks.entries(), ...chunks.entries()]) pending.add(uuid, at(i + 1));
    pending.add("complete", at(0));
    pending.delete("complete");
    await clock.advance(2000);
    expect([starts[0], acks]).toEqual([at(Math.min(acknowledged, 0)), []]);

    const own = chunks.flatMap(([, isUnfinished], i) => (isUnfinished ? i + 1 : []));
    unfinished = [0, ...own, 99].map(at);
    await clock.advance(11_000);
    const open = new Set(chunks.flatMap(([uuid, isUnfinished]) => (isUnfinished ? [] : uuid)));
    const over = new Set(chunks.map(([uuid]) => uuid)).difference(open);
    expect([acks.sort(), closed.sort(), ended.sort()]).toEqual([own, own, [...over].sort()]);
    if (acknowledged < 1) for (const uuid of open) pending.delete(uuid);
    else if (open.size > 0) pending.clear();
    starts.length = 0;
    await clock.advance(11_000);
    expect(starts).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: 8 });
});
