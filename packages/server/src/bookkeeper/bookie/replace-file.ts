import type { Disk } from "@pulsewire/runtime";

/** Replaces a file atomically. Resolves when the new content is durable. Rejects with a `DiskError`. */
export async function replaceFile(disk: Disk, path: string, parts: readonly Uint8Array[]): Promise<void> {
  const newPath = `${path}.new`;
  let file = await disk.open(newPath);
  // A crash during the rename can leave both names on one file. Writing to it would damage the current content.
  if (file.sizeBytes > 0) {
    await file.close();
    await disk.remove(newPath);
    file = await disk.open(newPath);
  }
  try {
    await file.truncate(0);
    for (const part of parts) await file.append(part);
    await file.sync();
  } finally {
    await file.close();
  }
  await disk.rename(newPath, path);
  await disk.syncFolder(path.slice(0, Math.max(0, path.lastIndexOf("/"))));
}
