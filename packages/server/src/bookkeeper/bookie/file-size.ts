import type { Disk } from "@pulsewire/runtime";

/** Returns the size of an existing file. */
export async function fileBytesOf(disk: Disk, path: string): Promise<number> {
  const file = await disk.open(path);
  await file.close();
  return file.sizeBytes;
}
