import type { Disk } from "@pulsewire/runtime";
import { inodeOfFolder } from "@pulsewire/runtime/node";
import { StorageError } from "../../bookkeeper/bookie/storage-error.ts";

/** Rejects with a `StorageError` if a folder of a running server is gone, or another one has taken its path. */
export type FolderGuard = () => Promise<void>;

/**
 * Returns a guard for the folder that it first finds at a path. The server has open files in that folder, so the system does
 * not give its inode to another one.
 */
export function guardOf(path: string): FolderGuard {
  let own: bigint | undefined;
  return async () => {
    const inode = await inodeOfFolder(path);
    own ??= inode;
    if (inode !== undefined && inode === own) return;
    throw new StorageError("Failed", `${path} has been deleted or moved, or cannot be reached`);
  };
}

/**
 * Returns a disk that opens, renames and removes files only while a guard passes. A running server would otherwise create
 * parts of its deleted directory again, or overwrite the files of a directory that has replaced it.
 */
export function guardedDisk(guard: FolderGuard, disk: Disk): Disk {
  return {
    ...disk,
    open: (file) => guard().then(() => disk.open(file)),
    rename: (from, to) => guard().then(() => disk.rename(from, to)),
    remove: (file) => guard().then(() => disk.remove(file)),
  };
}
