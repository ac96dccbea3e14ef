import { chmod, copyFile, mkdtemp, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { createFolder, removeAll } from "./node-files.ts";

/** A private folder that is deleted when it is disposed. */
export interface TemporaryFolder extends AsyncDisposable {
  readonly path: string;
  /** Adds a writable copy of a file, under the same name, and in a subfolder if one is given. */
  copy(file: string, subfolder?: string): Promise<void>;
  /** Adds a symbolic link to a file, under the same name. */
  link(file: string): Promise<void>;
}

/** Creates a folder, by default among the temporary files of the system. Rejects with the system error. */
export async function createTemporaryFolder(parent: string = tmpdir()): Promise<TemporaryFolder> {
  const path = await mkdtemp(join(parent, "pulsewire-"));
  return {
    path,
    async copy(file: string, subfolder = ""): Promise<void> {
      const copy = join(path, subfolder, basename(file));
      await createFolder(join(path, subfolder));
      await copyFile(file, copy);
      await chmod(copy, 0o600);
    },
    link: (file) => symlink(resolve(file), join(path, basename(file))),
    [Symbol.asyncDispose]: () => removeAll(path),
  };
}
