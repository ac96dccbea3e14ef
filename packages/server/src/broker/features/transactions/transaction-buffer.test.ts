import { encodeEntry } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import type { ManagedLedger, Position } from "../../../managed-ledger/index.ts";
import { appendMany, StorageFixture } from "../../../managed-ledger/storage-fixture.ts";
import { parseSettings } from "../../settings/broker-settings.ts";
import { TransactionBuffer } from "./transaction-buffer.ts";

async function open(storage: StorageFixture, ledger: ManagedLedger): Promise<TransactionBuffer> {
  const noEffect = (): void => undefined;
  const options = { ledger, clock: storage.clock, settings: parseSettings(), onJoined: noEffect, onReadable: noEffect };
  const buffer = new TransactionBuffer(options);
  await buffer.recover();
  await buffer.snapshots.prepare();
  return buffer;
}

async function publish(ledger: ManagedLedger, buffer: TransactionBuffer, leastSigBits: number): Promise<Position> {
  const metadata = { producerName: "p", sequenceId: 0, publishTime: 0, txnidMostBits: 0, txnidLeastBits: leastSigBits };
  const { ledgerId, entryId } = await new Promise<Position>((onAppended, onAppendFailed) => {
    ledger.append(encodeEntry(metadata, new Uint8Array(1)), { onAppended, onAppendFailed });
  });
  buffer.stored({ mostSigBits: 0, leastSigBits }, { ledgerId, entryId });
  return { ledgerId, entryId };
}

it("makes a message of a terminated topic readable once its commit is stored", async () => {
  const storage = await StorageFixture.start();
  const ledger = await storage.open();
  const buffer = await open(storage, ledger);
  const id = { mostSigBits: 0, leastSigBits: 1 };
  const position = await publish(ledger, buffer, 1);
  await ledger.terminate();
  storage.metadata.available = false;
  await expect(buffer.end(id, "commit")).rejects.toMatchObject({ code: "MetadataUnavailable" });
  expect(buffer.has(id)).toBe(true);
  storage.metadata.available = true;
  await buffer.end(id, "commit");
  expect(buffer.maxReadPosition).toMatchObject(position);
  expect(buffer.counts).toEqual({ ongoing: 0, committed: 1, aborted: 0 });
});

async function withAborted(count: number) {
  const storage = await StorageFixture.start();
  const ledger = await storage.open();
  const buffer = await open(storage, ledger);
  const positions: Position[] = [];
  const abort = async () => {
    positions.push(await publish(ledger, buffer, positions.length));
    await buffer.end({ mostSigBits: 0, leastSigBits: positions.length - 1 }, "abort");
    await buffer.snapshots.update();
  };
  for (let i = 0; i < count; i++) await abort();
  return { storage, ledger, buffer, positions, abort };
}

it("stores a long list of aborted transactions rarely, and keeps no backlog for it", async () => {
  const { ledger, buffer, abort } = await withAborted(200);
  await buffer.snapshots.save();
  const before = buffer.snapshots.cursor.storage.ledgerWrites;
  for (let i = 0; i < 50; i++) await abort();
  expect(buffer.snapshots.cursor.storage.ledgerWrites).toBe(before);
  expect(ledger.backlogBytes).toBe(0);
});

it("hides the transactions that were aborted after the last snapshot, after a takeover", async () => {
  const { storage, positions } = await withAborted(100);
  const ledger = await storage.open();
  const buffer = await open(storage, ledger);
  for (const position of positions) expect(buffer.isAborted(await ledger.readEntry(position))).toBe(true);
});

it("remembers aborted and open transactions after the topic is truncated", async () => {
  const { storage, ledger, buffer, positions } = await withAborted(100);
  await publish(ledger, buffer, 1000);
  await ledger.truncate();
  await ledger.close();
  const next = await storage.open();
  const restored = await open(storage, next);
  expect(restored.isAborted(await next.readEntry(positions.at(-1)))).toBe(true);
  expect(restored.counts.ongoing).toBe(1);
});

it("hides the messages of an aborted transaction until the last of their ledgers is deleted", async () => {
  const storage = await StorageFixture.start();
  const ledger = await storage.open({ maxEntriesPerLedger: 10, minRolloverMs: 0 });
  const subscription = await ledger.openCursor("s");
  const buffer = await open(storage, ledger);
  const positions: Position[] = [];
  for (let i = 0; i < 12; i++) positions.push(await publish(ledger, buffer, 1));
  await buffer.end({ mostSigBits: 0, leastSigBits: 1 }, "abort");
  const deleteUpTo = async (position: Position) => {
    subscription.acknowledgeCumulative(position);
    await subscription.flush();
    await buffer.snapshots.update();
    await ledger.trim();
    await buffer.snapshots.save();
  };
  await deleteUpTo(positions[10]);
  expect(ledger.firstPosition).toEqual(positions[10]);
  expect(buffer.isAborted(await ledger.readEntry(positions[11]))).toBe(true);
  await deleteUpTo((await appendMany(ledger, 10)).at(-1));
  expect(buffer.abortedStored).toBe(0);
});
