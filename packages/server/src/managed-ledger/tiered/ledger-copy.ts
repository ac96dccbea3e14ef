import { randomUuid } from "@pulsewire/runtime";
import type { LedgerReader } from "../../bookkeeper/client/ledger-reader.ts";
import { checkIsLocal } from "../../offload/check-target.ts";
import type { LedgerSize, OpenOptions } from "../../offload/ledger-offloader.ts";
import { OffloadError } from "../../offload/offload-error.ts";
import { locationOf, type OffloadTarget } from "../../offload/offload-target.ts";
import { LOST_ENTRY } from "../position.ts";
import { checkCopy } from "./check-copy.ts";
import { ledgerToOffload } from "./holes.ts";
import type { OffloadRecord } from "./offload-options.ts";
import type { TieredContext } from "./tiered-context.ts";

/**
 * Copies a ledger to tiered storage. The steps can be interrupted at any time:
 * 1. Store a new uuid in the topic's list of ledgers.
 * 2. Write the objects, whose names contain the uuid.
 * 3. Mark the copy as complete in the list.
 *
 * A uuid that is not marked as complete belongs to an interrupted copy, which is discarded before the next attempt. If
 * another broker has taken over in the meantime, it has changed the list, so step 3 fails.
 */
export async function copyLedger(context: TieredContext, ledgerId: number, signal: AbortSignal): Promise<void> {
  const { name, clock, storage, bookkeeper, store } = context;
  const target = requireTarget(context);
  checkIsLocal(target);
  const offloader = await storage.offloaders.open(target, target);
  const uuid = randomUuid(storage.offloaders.random);
  const record = (complete: boolean): OffloadRecord => ({
    uuid,
    location: locationOf(target),
    complete,
    bookkeeperDeleted: false,
    changedMs: clock.now(),
  });
  await store(ledgerId, record(false));
  try {
    const reader = await bookkeeper.openLedger(ledgerId);
    await offloader.write(await ledgerToOffload(reader), { ledgerId, uuid, ledgerName: name }, signal);
    await store(ledgerId, record(true));
  } catch (error) {
    // Ignore a second failure. The next attempt discards the copy first.
    await discardCopy(context, ledgerId, record(false)).catch(() => undefined);
    throw error;
  }
}

/** Returns where the topic offloads its ledgers. Throws `InvalidConfiguration` if it has no driver. */
export function requireTarget({ name, settings }: TieredContext): OffloadTarget {
  const { target } = settings();
  if (target !== undefined) return target;
  throw new OffloadError("InvalidConfiguration", `no offload driver is configured for ${name}`);
}

/** Removes an interrupted copy from the list. Its objects are then deleted in the background. */
export async function discardCopy(
  { name, storage, settings, store }: TieredContext,
  ledgerId: number,
  offload: OffloadRecord,
): Promise<void> {
  const { location, uuid } = offload;
  const target = storage.offloaders.targetToStore(location, settings().target);
  await storage.discarded.add({ ledgerId, uuid, ledgerName: name, target }, offload);
  // Change the list before the objects are deleted. If the last change of the list had an unknown result, the copy may
  // be complete, and this change fails.
  try {
    await store(ledgerId, undefined);
  } finally {
    // Delete the objects even if the list cannot be changed, because another broker may have removed the copy from it
    // while the objects were still being written. Objects of a listed copy are kept.
    void storage.discarded.deleteObjects();
  }
}

/** Opens a complete copy for reading. */
export async function openCopy(
  { name, storage, settings }: TieredContext,
  ledgerId: number,
  { location, uuid }: OffloadRecord,
  size: LedgerSize,
  options?: OpenOptions,
): Promise<LedgerReader> {
  const offloader = await storage.offloaders.open(location, settings().target);
  // The size limits reads, and does not include the markers of lost entries.
  const sizeBytes = size.sizeBytes + size.entries * LOST_ENTRY.length;
  return offloader.open({ ledgerId, uuid, ledgerName: name }, { entries: size.entries, sizeBytes }, options);
}

/**
 * Deletes the bookies' copies of a ledger, after comparing them with the other copy. Rejects with `ObjectNotFound` or
 * `ObjectDamaged` if that copy is not intact.
 */
export async function deleteFromBookies(
  context: TieredContext,
  ledgerId: number,
  offload: OffloadRecord,
  signal: AbortSignal,
): Promise<void> {
  const { bookkeeper, clock, storage, store, onMoved } = context;
  const name = `ledger ${ledgerId} of ${context.name}`;
  // A check reads as much as a copy, so it waits for its turn as well.
  await storage.offloaders.inTurn(async () => {
    signal.throwIfAborted();
    const ledger = await bookkeeper.openLedger(ledgerId);
    const size = { entries: ledger.lastConfirmed + 1, sizeBytes: ledger.metadata.lengthBytes };
    const copy = await openCopy(context, ledgerId, offload, size, { uncached: true });
    await checkCopy({ name, ledger, copy, clock, signal });
  });
  signal.throwIfAborted();
  await store(ledgerId, { ...offload, bookkeeperDeleted: true });
  onMoved(ledgerId);
  // Ignore a failure here. The Auditor later deletes the ledger as an orphan.
  bookkeeper.deleteLedger(ledgerId).catch(() => undefined);
}
