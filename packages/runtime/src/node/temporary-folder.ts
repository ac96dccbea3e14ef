import { chmod, copyFile, mkdtemp, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { removeAll } from "./node-files.ts";

/** A private folder that is deleted when it is disposed. */
export interface TemporaryFolder extends AsyncDisposable {
  readonly path: string;
  /** Adds a writable copy of a file, under the same name. */
  copy(file: string): Promise<void>;
  /** Adds a symbolic link to a file, under the same name. */
  link(file: string): Promise<void>;
}

/** Creates a folder among the temporary files of the system. Rejects with the system error. */
export async function createTemporaryFolder(): Promise<TemporaryFolder> {
  const path = await mkdtemp(join(tmpdir(), "pulsewire-"));
  const placeOf = (file: string): string => join(path, basename(file));
  return {
    path,
    copy: (file) => copyFile(file, placeOf(file)).then(() => chmod(placeOf(file), 0o600)),
    link: (file) => symlink(resolve(file), placeOf(file)),
    [Symbol.asyncDispose]: () => removeAll(path),
  };
}
