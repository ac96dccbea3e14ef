import { encodeEntry, ServerError, SOURCE_POSITION } from "@pulsewire/protocol";
import { DEDUPLICATION_CURSOR } from "@pulsewire/protocol/reserved-names";
import { describe, expect, it, vi } from "vitest";
import { ManagedLedgerError } from "../../../managed-ledger/index.ts";
import { StorageFixture } from "../../../managed-ledger/storage-fixture.ts";
import { AttachedProducer } from "./producer.ts";
import { Publisher } from "./publisher.ts";

const SETTINGS = { brokerDeduplicationEntriesInterval: 3, brokerDeduplicationMaxNumberOfProducers: 2 };

async function start({ deduplicates = true, name = "p", pulsarVersion = "4.2" } = {}) {
  const storage = await StorageFixture.start(1);
  const { clock } = storage;
  const ledger = await storage.open({ ensembleSize: 1, writeQuorum: 1, ackQuorum: 1 });
  /** All answers to the producer and all events of the topic, in order. */
  const log = [];
  const buffer = { bytes: 0, add: (bytes) => (buffer.bytes += bytes), remove: (bytes) => (buffer.bytes -= bytes) };
  const publisher = new Publisher(
    ledger,
    { clock, clusterName: "east", publishBuffer: buffer },
    {
      storedInTransaction: (id, { entryId }) => log.push(`${entryId} is in ${id.mostSigBits}:${id.leastSigBits}`),
      heldByTransaction: (id, { entryId }) => log.push(`${entryId} is held by ${id.mostSigBits}:${id.leastSigBits}`),
      writeFailed: ({ code }) => log.push(code),
      drained: () => log.push("drained"),
    },
  );
  const session = {
    published: ({ sequenceId }, { ledgerId, entryId }) =>
      log.push(ledgerId === -1 && entryId === -1 ? `${sequenceId} is a duplicate` : `${sequenceId} at ${entryId}`),
    publishFailed: ({ sequenceId }, code, message) => log.push({ sequenceId, code, message }),
    publishDropped: () => log.push("dropped"),
  };
  const producer = new AttachedProducer({ name, session });
  producer.state = "attached";
  const configure = (enabled) =>
    publisher.configureDeduplication(enabled, { ...SETTINGS, pulsarVersion }, (other) => other === "connected");
  await configure(deduplicates);
  /** Publishes an entry and returns its size. */
  const send = (sequenceId, more = {}, heldBy = undefined) => {
    const metadata = { producerName: name, sequenceId, publishTime: 1, ...more };
    const entry = encodeEntry(metadata, new Uint8Array(1));
    publisher.publish({
      producer,
      sequenceId,
      highestSequenceId: more.highestSequenceId ?? 0,
      metadata,
      entry,
      heldBy,
    });
    return entry.length;
  };
  /** Keeps all further appends pending, and returns their listeners. */
  const holdAppends = () => {
    const listeners = [];
    vi.spyOn(ledger, "append").mockImplementation((_, listener) => listeners.push(listener));
    return listeners;
  };
  return { clock, ledger, publisher, producer, buffer, log, configure, send, holdAppends };
}

const chunk = (chunkId) => ({ uuid: "m", chunkId, numChunksFromMsg: 3 });

describe("a publisher", () => {
  it("answers in order once entries are stored, and stores repeated ids without deduplication", async () => {
    const { clock, publisher, buffer, log, send } = await start({ deduplicates: false });
    const bytes = send(0) + send(1) + send(1);
    expect([log, publisher.underWay, buffer.bytes]).toEqual([[], 3, bytes]);
    await clock.settle();
    expect([log, publisher.underWay, buffer.bytes]).toEqual([["0 at 0", "1 at 1", "1 at 2"], 0, 0]);
  });

  it.each(["waiting", "removed"])("drops the messages of a producer that is %s", async (state) => {
    const { clock, ledger, producer, log, send } = await start({ deduplicates: false });
    producer.state = state;
    send(0);
    await clock.settle();
    expect([log, ledger.entryCount]).toEqual([["dropped"], 0]);
  });

  it("counts messages, bytes, chunks and markers, and counts duplicates only for the topic", async () => {
    const { clock, publisher, producer, send } = await start();
    const batch = { numMessagesInBatch: 4, highestSequenceId: 3 };
    const bytes = send(0, batch) + send(4, chunk(0)) + send(5, { markerType: 10 });
    await clock.settle();
    const repeated = send(0, batch);
    expect(producer).toMatchObject({ msgInCounter: 6, bytesInCounter: bytes, chunkedMessageCounter: 1 });
    expect(publisher).toMatchObject({ msgInCounter: 10, bytesInCounter: bytes + repeated, markers: 1 });
  });

  it("records the size of an entry and the time that it took to store it", async () => {
    const { clock, publisher, send, holdAppends } = await start({ deduplicates: false });
    const appends = holdAppends();
    await clock.advance(5);
    const bytes = send(0);
    await clock.advance(20);
    appends[0].onAppended({ ledgerId: 1, entryId: 0 });
    expect(publisher.entries).toMatchObject({ sizes: { sum: bytes }, latencies: { sum: 20 } });
  });

  it("passes the number of messages to the ledger only for plain entries", async () => {
    const { ledger, send } = await start({ deduplicates: false });
    const append = vi.spyOn(ledger, "append");
    for (const more of [{}, { numMessagesInBatch: 4 }, { deliverAtTime: 9 }]) send(0, more);
    expect(append.mock.calls.map(([, , count]) => count)).toEqual([1, 4, undefined]);
  });

  it("reports the entries of transactions to the topic before it sends their receipts", async () => {
    const { clock, log, send } = await start({ deduplicates: false });
    send(5, { txnidMostBits: 1, txnidLeastBits: 2 });
    send(6, {}, { mostSigBits: 3, leastSigBits: 4 });
    await clock.settle();
    expect(log).toEqual(["0 is in 1:2", "5 at 0", "1 is held by 3:4", "6 at 1"]);
  });
});

describe("a publisher with deduplication", () => {
  it("rejects a repetition of a pending batch, and acknowledges one of a stored batch without storing it", async () => {
    const { clock, log, send } = await start();
    send(0, { highestSequenceId: 2 });
    send(2);
    await clock.settle();
    send(2, { highestSequenceId: 4 });
    send(3);
    await clock.settle();
    const message = expect.stringContaining("Cannot determine whether the message is a duplicate");
    const rejection = { sequenceId: 2, code: ServerError.PersistenceError, message };
    expect(log).toEqual([rejection, "0 at 0", "2 is a duplicate", "3 at 1"]);
  });

  it.each([
    ["all chunks of a message", "4.2", ["0 at 0", "0 at 1", "0 at 2"]],
    ["only the first chunk, as Pulsar 2.10 does", "2.10", ["0 at 0", "0 is a duplicate", "0 is a duplicate"]],
  ])("stores %s", async (_, pulsarVersion, answers) => {
    const { clock, log, send } = await start({ pulsarVersion });
    for (const chunkId of [0, 1, 2]) {
      send(0, chunk(chunkId));
      await clock.settle();
    }
    expect(log).toEqual(answers);
  });

  it("still recognizes earlier messages while a chunked one is incomplete", async () => {
    const { clock, log, send } = await start();
    send(0);
    send(1, chunk(0));
    await clock.settle();
    send(0);
    expect(log).toEqual(["0 at 0", "1 at 1", "0 is a duplicate"]);
  });

  it("recognizes replicated messages by their position, whatever their sequence ids", async () => {
    const { clock, log, send } = await start({ name: "pulsar.repl.west-->east" });
    for (const [sequenceId, value] of [
      [7, "0:1"],
      [0, "0:2"],
      [9, "0:2"],
    ]) {
      send(sequenceId, { properties: [{ key: SOURCE_POSITION, value }] });
      await clock.settle();
    }
    expect(log).toEqual(["7 at 0", "0 at 1", "9 is a duplicate"]);
  });

  it("takes a snapshot after the interval of entries, and continues if one fails", async () => {
    const { clock, ledger, send } = await start();
    const cursor = ledger.cursors.get(DEDUPLICATION_CURSOR);
    const writes = vi.spyOn(cursor, "setProperties").mockRejectedValueOnce(new Error("storage unavailable"));
    for (const sequenceId of [0, 1]) {
      for (const chunkId of [0, 1, 2]) {
        send(sequenceId, chunk(chunkId));
        await clock.settle();
      }
    }
    expect(writes.mock.calls).toEqual([[{ p: "0" }], [{ p: "1" }]]);
  });

  it("remembers as many producers as the settings allow, and keeps the connected ones", async () => {
    const { deduplication } = (await start()).publisher;
    const names = ["connected", "old", "new"];
    for (const name of names) deduplication.persisted(name, 1);
    expect(names.map((name) => deduplication.lastSequenceId(name))).toEqual([1, -1, 1]);
  });

  it("keeps its state when it is enabled again, and deletes it when it is disabled", async () => {
    const { ledger, publisher, configure } = await start();
    const { deduplication } = publisher;
    await configure(true);
    expect(publisher.deduplication).toBe(deduplication);
    expect(ledger.cursors.has(DEDUPLICATION_CURSOR)).toBe(true);
    await configure(false);
    expect([publisher.deduplication, ledger.cursors.size]).toEqual([undefined, 0]);
  });

  it.each([
    ["terminated", (ledger) => ledger.terminate()],
    ["read-only", (ledger) => vi.spyOn(ledger, "readOnly", "get").mockReturnValue(true)],
  ])("deletes the cursor of a topic that is %s when it loads", async (_, stopWrites) => {
    const { ledger, publisher, configure } = await start({ deduplicates: false });
    await ledger.openCursor(DEDUPLICATION_CURSOR);
    await stopWrites(ledger);
    await configure(true);
    expect([publisher.deduplication, ledger.cursors.size]).toEqual([undefined, 0]);
  });
});

describe("after a failed write, a publisher", () => {
  const fenced = new ManagedLedgerError("Fenced", "another broker has taken over");

  it.each([true, false])("drops all messages until no write is pending (deduplication: %s)", async (deduplicates) => {
    const { publisher, buffer, log, send, holdAppends } = await start({ deduplicates });
    const appends = holdAppends();
    for (const sequenceId of [0, 1]) send(sequenceId);
    appends[0].onAppendFailed(fenced);
    send(2);
    expect([log.splice(0), appends.length]).toEqual([["Fenced", "dropped", "dropped"], 2]);
    appends[1].onAppendFailed(fenced);
    expect([log.splice(0), publisher.underWay, buffer.bytes]).toEqual([["dropped", "drained"], 0, 0]);
    send(0);
    appends[2]?.onAppended({ ledgerId: 1, entryId: 0 });
    expect(log).toEqual(["0 at 0"]);
  });

  it("also resumes if the last pending write succeeds, and then knows that message", async () => {
    const { log, send, holdAppends } = await start();
    const appends = holdAppends();
    for (const sequenceId of [0, 1]) send(sequenceId);
    appends[0].onAppendFailed(fenced);
    appends[1].onAppended({ ledgerId: 1, entryId: 0 });
    send(1);
    expect(log).toEqual(["Fenced", "dropped", "1 at 0", "drained", "1 is a duplicate"]);
  });

  it.each([
    ["Terminated", ServerError.TopicTerminatedError, "already terminated"],
    ["ReadOnly", ServerError.NotAllowedError, "shadow topic"],
  ])("only rejects the message if the ledger is %s", async (cause, code, text) => {
    const { log, send, holdAppends } = await start({ deduplicates: false });
    const appends = holdAppends();
    send(4);
    appends[0].onAppendFailed(new ManagedLedgerError(cause, "no appends"));
    expect(log).toEqual([{ sequenceId: 4, code, message: expect.stringContaining(text) }]);
  });
});
