import { createTemporaryFolder } from "@pulsewire/runtime/node";
import { StorageError } from "../../bookkeeper/bookie/storage-error.ts";
import { inspectMetadata, type RestoredMetadata } from "../../metadata/disk-metadata-store.ts";
import { MetadataError } from "../../metadata/index.ts";
import { copyLevel, openLevel } from "./level-database.ts";
import { INSTANCE_KEY } from "./metadata-end.ts";
import { isDamage } from "./path-errors.ts";

/**
 * Reads the revision and the id from a temporary copy, because opening a database rewrites its files. Rejects if the metadata is
 * damaged or foreign. Returns undefined if it does not exist yet, or if there is no room for a copy.
 */
export async function previewMetadata(location: string): Promise<RestoredMetadata | undefined> {
  await using copy = await createTemporaryFolder().catch(() => undefined);
  if (copy === undefined) return undefined;
  try {
    if (!(await copyLevel(location, copy))) return undefined;
    const level = await openLevel<string>(copy.path, "utf8");
    return await inspectMetadata(level, INSTANCE_KEY).finally(() => level.close());
  } catch (error) {
    const cause = (error instanceof StorageError ? error.cause : error) as Error;
    if (cause instanceof MetadataError) throw cause;
    if (!isDamage(cause)) return undefined;
    throw new StorageError("Unreadable", `${location}: ${cause.message.replaceAll(copy.path, location)}`, { cause });
  }
}
