import type { Clock } from "@pulsewire/runtime";
import { createReadOnlyDisk, createTemporaryFolder } from "@pulsewire/runtime/node";
import { StorageError } from "../../../bookkeeper/bookie/storage-error.ts";
import type { LedgerMetadata } from "../../../bookkeeper/client/ledger-metadata.ts";
import { LedgerMetadataStore } from "../../../bookkeeper/client/ledger-metadata-store.ts";
import { TRANSACTION_CURSOR } from "../../../broker/features/transactions/buffer-snapshots.ts";
import { cursorKey } from "../../../managed-ledger/cursor/cursor-store.ts";
import { type LedgerUse, ledgerUses } from "../../../managed-ledger/ledger-lists.ts";
import { originOf } from "../../../managed-ledger/ledger-properties.ts";
import { openDiskMetadata, type RestoredMetadata } from "../../../metadata/disk-metadata-store.ts";
import { MetadataError } from "../../../metadata/index.ts";
import { checkLevelLogs } from "../../../metadata/level-log-check.ts";
import { type ClusterIdentity, readIdentity } from "../cluster-identity.ts";
import { copyLevel, openLevel } from "../level-database.ts";
import { MetadataEnd } from "../metadata-end.ts";
import { isDamage } from "../path-errors.ts";

/** What the metadata of a data directory says. */
export interface StoredCluster {
  readonly identity: ClusterIdentity;
  readonly ledgers: ReadonlyMap<number, LedgerMetadata>;
  /** The ledgers that topics need. */
  readonly uses: ReadonlyMap<number, LedgerUse>;
  /** The managed ledgers whose topics have used transactions. */
  readonly transactional: ReadonlySet<string>;
  /** How many of the latest writes the metadata lacks. */
  readonly missingChanges: number;
}

/** Reads the metadata from a temporary copy. Returns the reason if it is damaged, and rejects for any other failure. */
export async function readCluster(
  path: string,
  places: readonly number[],
  { clock, scratchFolder }: { clock: Clock; scratchFolder?: string },
): Promise<StoredCluster | string> {
  const disk = createReadOnlyDisk(path);
  await using copy = await createTemporaryFolder(scratchFolder);
  try {
    await checkLevelLogs(disk, "metadata");
    await copyLevel(`${path}/metadata`, copy);
    const end = await MetadataEnd.read({ disk, path, clock, places });
    let missingChanges = 0;
    const check = async (restored: RestoredMetadata): Promise<void> => {
      missingChanges = end.missingChanges(restored);
    };
    const metadata = await openDiskMetadata({ clock, level: await openLevel<string>(copy.path, "utf8"), check });
    const session = metadata.session();
    try {
      const store = new LedgerMetadataStore(session);
      const ledgers = new Map<number, LedgerMetadata>();
      for (const id of await store.list()) ledgers.set(id, (await store.read(id)).metadata);
      const transactional = new Set<string>();
      for (const name of new Set(Array.from(ledgers.values(), ({ properties }) => originOf(properties)?.ledgerName))) {
        if (name !== undefined && (await session.exists(cursorKey(name, TRANSACTION_CURSOR)))) transactional.add(name);
      }
      return {
        transactional,
        identity: await readIdentity(session),
        ledgers,
        uses: await ledgerUses(session),
        missingChanges,
      };
    } finally {
      await session.close();
      await metadata.close();
    }
  } catch (error) {
    if (error instanceof MetadataError) return error.detail;
    if (error instanceof StorageError && error.code === "Corrupt") return error.detail;
    const cause = error instanceof StorageError ? error.cause : error;
    // A damaged record can be too short for its numbers.
    if (!(cause instanceof RangeError || (cause instanceof Error && isDamage(cause)))) throw error;
    return cause.message.replaceAll(copy.path, "metadata");
  }
}
