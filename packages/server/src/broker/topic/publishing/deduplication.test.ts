import { encodeEntry, SOURCE_POSITION } from "@pulsewire/protocol";
import { DEDUPLICATION_CURSOR } from "@pulsewire/protocol/reserved-names";
import { describe, expect, it, vi } from "vitest";
import type { ManagedLedger } from "../../../managed-ledger/index.ts";
import { StorageFixture } from "../../../managed-ledger/storage-fixture.ts";
import { BORROWED_NAME, Deduplication } from "./deduplication.ts";
import { orderOf } from "./deduplication-ids.ts";
import { replicatorProducerName } from "./remote-producer.ts";

const open = (ledger: ManagedLedger, options = {}) =>
  Deduplication.open({
    ledger,
    clusterName: "east",
    entriesInterval: 1000,
    producersMax: 10,
    checksEachChunk: false,
    isConnected: () => false,
    ...options,
  });

it("recognizes the very first message of another cluster after the topic was loaded again", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open();
  await open(ledger);
  const properties = [{ key: SOURCE_POSITION, value: "0:0" }];
  const metadata = { producerName: "p", sequenceId: 0, publishTime: 1, replicatedFrom: "west", properties };
  const entry = encodeEntry(metadata, new Uint8Array(1));
  await new Promise((onAppended, onAppendFailed) => ledger.append(entry, { onAppended, onAppendFailed }));
  const deduplication = await open(await fixture.open());
  const order = orderOf(0, 0);
  expect(deduplication.check(replicatorProducerName("west", "east"), order, order)).toBe("duplicate");
});

const WEST = replicatorProducerName("west", "east");
const ONE_COPY = { ensembleSize: 1, writeQuorum: 1, ackQuorum: 1 };

async function start(options = {}) {
  const storage = await StorageFixture.start(1);
  const ledger = await storage.open(ONE_COPY);
  const deduplication = await open(ledger, options);
  const append = (more = {}) => {
    const entry = encodeEntry({ producerName: "p", sequenceId: 0, publishTime: 1, ...more }, new Uint8Array(1));
    return new Promise((onAppended, onAppendFailed) => ledger.append(entry, { onAppended, onAppendFailed }));
  };
  return {
    ledger,
    deduplication,
    cursor: ledger.cursors.get(DEDUPLICATION_CURSOR),
    append,
    /** Checks, stores and reports a message, as a publisher does. */
    async store(producerName, sequenceId) {
      deduplication.check(producerName, sequenceId, sequenceId);
      const position = await append({ producerName, sequenceId });
      deduplication.persisted(producerName, sequenceId);
      return position;
    },
    /** Loads the topic in another broker, without closing it in this one. */
    crash: async () => open(await storage.open(ONE_COPY), options),
  };
}

const lastIds = (deduplication, ...names) => names.map((name) => deduplication.lastSequenceId(name));

describe("the check of a message", () => {
  it("reports each id of a batch as unknown while it is pending, and as a duplicate once it is stored", async () => {
    const { deduplication } = await start();
    const verdicts = () => [0, 3, 5].map((id) => deduplication.check("p", id, id));
    expect(deduplication.check("p", 3, 5)).toBe("new");
    expect(verdicts()).toEqual(["unknown", "unknown", "unknown"]);
    deduplication.persisted("p", 5);
    expect(verdicts()).toEqual(["duplicate", "duplicate", "duplicate"]);
    expect(deduplication.check("p", 5, 9)).toBe("duplicate");
    expect([deduplication.check("p", 6, 6), deduplication.check("q", 0, 0)]).toEqual(["new", "new"]);
  });

  it("accepts unstored messages again after a failed write, but no stored ones", async () => {
    const { deduplication, store } = await start();
    await store("p", 1);
    deduplication.check("p", 2, 2);
    deduplication.check("q", 0, 0);
    deduplication.forgetPushed();
    expect([1, 2].map((id) => deduplication.check("p", id, id))).toEqual(["duplicate", "new"]);
    expect(deduplication.check("q", 0, 0)).toBe("new");
  });

  it("never lowers the last sequence id of a producer", async () => {
    const { deduplication } = await start();
    for (const id of [4, 7, 5]) deduplication.persisted("p", id);
    expect(lastIds(deduplication, "p", "unknown")).toEqual([7, -1]);
  });
});

describe("after a crash, deduplication", () => {
  it("recognizes every message of a batch that no snapshot contains", async () => {
    const { append, crash } = await start();
    await append({ sequenceId: 3, highestSequenceId: 7, numMessagesInBatch: 5 });
    const deduplication = await crash();
    expect([3, 4, 7, 8].map((id) => deduplication.check("p", id, id))).toEqual([...Array(3).fill("duplicate"), "new"]);
  });

  it.each([false, true])("restores only the ids that it has checked (checksEachChunk: %s)", async (checksEachChunk) => {
    const { append, crash } = await start({ checksEachChunk });
    const properties = [{ key: SOURCE_POSITION, value: "4:9" }];
    const messages = {
      single: {},
      firstChunk: { chunkId: 0, numChunksFromMsg: 2 },
      lastChunk: { chunkId: 1, numChunksFromMsg: 2 },
      marker: { markerType: 10 },
      borrowed: { uuid: BORROWED_NAME },
      replicated: { replicatedFrom: "west", properties },
      replicatedWithoutPosition: { replicatedFrom: "west" },
      localWithPosition: { properties },
    };
    const names = Object.keys(messages);
    await Promise.all(names.map((producerName) => append({ producerName, sequenceId: 6, ...messages[producerName] })));
    const deduplication = await crash();
    const known = names.filter((name) => deduplication.lastSequenceId(name) === 6);
    expect(known).toEqual(["single", ...(checksEachChunk ? ["firstChunk"] : []), "lastChunk", "localWithPosition"]);
    expect(deduplication.lastSequenceId(WEST)).toBe(orderOf(4, 9));
  });

  it("combines the snapshot with the later entries, which count towards the next snapshot", async () => {
    const { deduplication, store, crash } = await start({ entriesInterval: 2 });
    await store("p", 1);
    await store("q", 2);
    await deduplication.snapshot();
    await store("q", 3);
    const restored = await crash();
    expect(lastIds(restored, "p", "q")).toEqual([1, 3]);
    expect([restored.check("p", 1, 1), restored.snapshotDue]).toEqual(["duplicate", false]);
    restored.persisted("q", 4);
    expect(restored.snapshotDue).toBe(true);
  });

  it("recognizes a message that was stored during a snapshot", async () => {
    const { deduplication, cursor, store, crash } = await start();
    await store("p", 1);
    const setProperties = cursor.setProperties.bind(cursor);
    vi.spyOn(cursor, "setProperties").mockImplementationOnce(async (properties) => {
      await store("p", 2);
      await setProperties(properties);
    });
    await deduplication.snapshot();
    expect((await crash()).lastSequenceId("p")).toBe(2);
  });
});

it("ignores the messages from before deduplication was enabled", async () => {
  const { ledger, store } = await start();
  await store("p", 5);
  await ledger.deleteCursor(DEDUPLICATION_CURSOR);
  expect((await open(ledger)).check("p", 5, 5)).toBe("new");
});

describe("a snapshot", () => {
  it("is due after one interval for each 250 producers", async () => {
    const { deduplication } = await start({ entriesInterval: 300, producersMax: 1000 });
    const due = Array.from({ length: 900 }, (_, i) => {
      deduplication.persisted(`p${Math.min(i, 600)}`, i);
      return deduplication.snapshotDue;
    });
    expect(due.indexOf(true)).toBe(899);
  });

  it("is due after the interval, which counts chunks, and not while another one is written", async () => {
    const { deduplication, store } = await start({ entriesInterval: 2 });
    await store("p", 0);
    expect(deduplication.snapshotDue).toBe(false);
    deduplication.chunkPersisted();
    expect(deduplication.snapshotDue).toBe(true);
    const writing = deduplication.snapshot();
    for (const id of [1, 2]) deduplication.persisted("p", id);
    expect(deduplication.snapshotDue).toBe(false);
    expect(deduplication.snapshot()).toBe(writing);
    await writing;
    expect(deduplication.snapshotDue).toBe(true);
  });

  it("stores the ids and the last position in Pulsar's cursor, and restarts the interval", async () => {
    const { ledger, deduplication, store } = await start({ entriesInterval: 1 });
    const position = await store("p", 4);
    await deduplication.snapshot();
    const { properties, markDeleted } = ledger.cursors.get("pulsar.dedup");
    expect([properties, markDeleted, deduplication.snapshotDue]).toEqual([{ p: "4" }, position, false]);
  });

  it("keeps its position if the ids cannot be stored, and the next one succeeds", async () => {
    const { deduplication, cursor, store } = await start();
    await store("p", 4);
    vi.spyOn(cursor, "setProperties").mockRejectedValueOnce(new Error("storage unavailable"));
    await expect(deduplication.snapshot()).rejects.toThrow("storage unavailable");
    expect(cursor.backlogEntries).toBe(1);
    await deduplication.snapshot();
    expect(cursor.backlogEntries).toBe(0);
  });

  it("is written only if an entry was stored or a producer was forgotten", async () => {
    const { deduplication, cursor, store, crash } = await start();
    const writes = vi.spyOn(cursor, "setProperties");
    await store("p", 4);
    await deduplication.snapshot();
    await deduplication.snapshot();
    deduplication.forgetProducers(() => true);
    await deduplication.snapshot();
    await deduplication.snapshot();
    expect(writes.mock.calls).toEqual([[{ p: "4" }], [{}]]);
    expect((await crash()).lastSequenceId("p")).toBe(-1);
  });
});

describe("deduplication forgets", () => {
  it("inactive producers, whose names can then start again, but no replicator", async () => {
    const { deduplication, store } = await start();
    for (const name of ["gone", "active", WEST]) await store(name, 5);
    deduplication.check("pending", 5, 5);
    for (const name of ["gone", "pending", "silent", WEST]) deduplication.producerLeft(name, 70);
    const asked = vi.fn((_name, leftMs) => leftMs !== undefined);
    deduplication.forgetProducers(asked);
    expect(Object.fromEntries(asked.mock.calls)).toStrictEqual({ gone: 70, active: undefined, pending: 70 });
    expect(lastIds(deduplication, "gone", "active", WEST)).toEqual([-1, 5, 5]);
    expect(["gone", "pending"].map((name) => deduplication.check(name, 0, 0))).toEqual(["new", "new"]);
    deduplication.forgetProducers(asked);
    expect(asked.mock.calls.slice(3)).toEqual([["active", undefined]]);
  });

  it("the least recently active producer beyond its limit, but no connected producer or replicator", async () => {
    const { deduplication } = await start({ producersMax: 4, isConnected: (name) => name === "connected" });
    const names = ["connected", WEST, "busy", "idle", "new"];
    for (const name of names.slice(0, 4)) deduplication.persisted(name, 1);
    deduplication.persisted("busy", 2);
    deduplication.persisted("new", 1);
    expect(lastIds(deduplication, ...names)).toEqual([1, 1, 2, -1, 1]);
  });
});
