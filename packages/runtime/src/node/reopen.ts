import { type FileHandle, open } from "node:fs/promises";

/** A file that is open, with the path that it had then. */
export interface OpenFile {
  readonly path: string;
  readonly handle: FileHandle;
}

/** Opens a file again with other flags. Rejects if its path now leads to another file, which must not be written. */
export async function reopen({ path, handle }: OpenFile, flags: number): Promise<FileHandle> {
  const again = await open(path, flags);
  try {
    const [own, found] = await Promise.all([handle.stat({ bigint: true }), again.stat({ bigint: true })]);
    if (own.ino === found.ino) return again;
    throw new Error(`${path} has been replaced with another file`);
  } catch (error) {
    await again.close();
    throw error;
  }
}
