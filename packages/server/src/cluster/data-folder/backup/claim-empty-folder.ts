import { createFile, createNodeDisk } from "@pulsewire/runtime/node";
import { StorageError } from "../../../bookkeeper/bookie/storage-error.ts";
import { isContent } from "../../../folder-content.ts";

/**
 * Creates a file in an empty or missing folder. If several callers do this at the same time, only one succeeds, and the
 * others do not change the folder.
 * @param path The folder.
 * @param file The name of the file, which exists until the folder is complete.
 * @param incomplete Returns the error for a folder that already contains the file.
 * @throws StorageError `Foreign` if the folder contains other files.
 */
export async function claimEmptyFolder(path: string, file: string, incomplete: () => StorageError): Promise<void> {
  const disk = createNodeDisk(path);
  const check = async (own?: string): Promise<void> => {
    const names = (await disk.list("")).filter((name) => isContent(name) && name !== own);
    if (names.includes(file)) throw incomplete();
    if (names.length === 0) return;
    throw new StorageError("Foreign", `${path} is not empty. Delete its files, or choose another folder`);
  };
  await check();
  if (!(await createFile(`${path}/${file}`))) throw incomplete();
  try {
    // Another caller can have completed the folder since the first check.
    await check(file);
  } catch (error) {
    await disk.remove(file);
    throw error;
  }
}
