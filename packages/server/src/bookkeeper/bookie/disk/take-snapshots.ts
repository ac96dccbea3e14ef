import type { StorageSnapshot } from "../checkpoint/checkpointer.ts";
import type { DiskLedgerStorage } from "./disk-ledger-storage.ts";

/** The metadata and all bookies at one instant. The caller closes the metadata and releases each bookie's snapshot. */
export interface Snapshots<Metadata> {
  readonly metadata: Metadata;
  readonly bookies: readonly StorageSnapshot[];
}

/**
 * Captures the metadata and all storages at the moment of the call. Rejects if a storage is closed or cannot write.
 * @param freezeMetadata Returns the metadata in a form that later changes do not affect.
 */
export async function takeSnapshots<Metadata extends { close(): void | Promise<void> }>(
  storages: readonly DiskLedgerStorage[],
  freezeMetadata: () => Metadata,
): Promise<Snapshots<Metadata>> {
  // Do not await anything between these three lines. The parts would otherwise belong to different moments.
  const metadata = freezeMetadata();
  const resumeDeletions = storages.map((storage) => storage.postponeDeletions());
  const taking = await Promise.allSettled(storages.map((storage) => storage.snapshot()));
  for (const resume of resumeDeletions) resume();
  const bookies = taking.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
  const failed = taking.find((result) => result.status === "rejected");
  if (failed === undefined) return { metadata, bookies };
  await metadata.close();
  for (const { release } of bookies) await release();
  throw failed.reason;
}
