import { randomBytes } from "node:crypto";
import {
  closeSync,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  linkSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { dirname, join } from "node:path";

/** A file that the user has named, and its new content. */
export interface UserFile {
  path: string;
  content: Uint8Array | string;
}

interface WriteOptions {
  /** The mode of a new file. An existing file keeps its own. */
  mode?: number;
  /** Whether an existing file may be replaced. Default: true. */
  replaces?: boolean;
}

/** A write that has its space on the disk, but has not replaced the old content yet. */
interface PreparedWrite {
  commit(): void;
  discard(): void;
}

const NO_SPACE = /^(ENOSPC|EDQUOT|EFBIG)$/;

/** Returns whether an error means that a disk, a quota or a size limit is exhausted. */
export function isOutOfSpace(error: unknown): boolean {
  return NO_SPACE.test((error as NodeJS.ErrnoException).code ?? "");
}

/**
 * Writes files so that a full disk or a missing permission leaves all of them as they were. Keeps their modes, owners and
 * links. Throws the error of the file system, with the file in `path`.
 */
export function writeUserFiles(files: readonly UserFile[], options: WriteOptions = {}): void {
  const pending: (PreparedWrite & { path: string })[] = [];
  let current = "";
  try {
    for (const { path, content } of files) {
      current = path;
      pending.push({ path, ...prepare(path, Buffer.from(content), options) });
    }
    for (const write of [...pending]) {
      current = write.path;
      write.commit();
      pending.shift();
    }
  } catch (error) {
    for (const write of pending.reverse()) write.discard();
    throw Object.assign(error as Error, { path: current });
  }
}

function prepare(path: string, bytes: Buffer, { mode = 0o666, replaces = true }: WriteOptions): PreparedWrite {
  const old = statSync(path, { throwIfNoEntry: false });
  if (old === undefined || !replaces) {
    return { commit: () => undefined, discard: create(path, replaces ? "w" : "wx", mode, bytes) };
  }
  if (!old.isFile()) {
    // A pipe or a device has no content to lose.
    writeFileSync(path, bytes);
    return { commit: () => undefined, discard: () => undefined };
  }
  // Renaming would ignore that the file is read-only.
  closeSync(openSync(path, "r+"));
  return (old.nlink === 1 ? prepareCopy(realpathSync(path), bytes, old) : undefined) ?? prepareInPlace(path, bytes);
}

/** Creates a complete file or none. Returns a function that deletes it. */
function create(path: string, flag: string, mode: number, bytes: Buffer, like?: Stats): () => void {
  const file = openSync(path, flag, mode);
  const remove = (): void => rmSync(realpathSync(path));
  try {
    closing(file, () => {
      if (like !== undefined) {
        fchownSync(file, like.uid, like.gid);
        fchmodSync(file, like.mode & 0o7777);
      }
      writeFileSync(file, bytes);
      fsyncSync(file);
    });
  } catch (error) {
    remove();
    throw error;
  }
  return remove;
}

/** Writes a copy that replaces the file in one step. Returns `undefined` if no copy can take the file's place. */
function prepareCopy(path: string, bytes: Buffer, old: Stats): PreparedWrite | undefined {
  const copy = join(dirname(path), `.pulsewire-${randomBytes(6).toString("hex")}`);
  try {
    // A link fails if the folder is read-only, or if the file is mounted into a container. A rename would fail too.
    linkSync(path, copy);
    rmSync(copy);
    return { discard: create(copy, "wx", 0o600, bytes, old), commit: () => renameSync(copy, path) };
  } catch (error) {
    if (isOutOfSpace(error)) throw error;
    return undefined;
  }
}

/** Extends the file to its new size first, so that the disk cannot fill up while the old content is overwritten. */
function prepareInPlace(path: string, bytes: Buffer): PreparedWrite {
  const change = (action: (file: number) => void): void => {
    const file = openSync(path, "r+");
    closing(file, () => {
      action(file);
      fsyncSync(file);
    });
  };
  const { size } = statSync(path);
  const discard = (): void => {
    change((file) => fstatSync(file).size > size && ftruncateSync(file, size));
  };
  try {
    // Empty lines do not change the meaning of a configuration file if the process ends here.
    change((file) => writeAt(file, Buffer.alloc(Math.max(0, bytes.length - size), "\n"), size));
  } catch (error) {
    discard();
    throw error;
  }
  const commit = (): void =>
    change((file) => {
      writeAt(file, bytes, 0);
      ftruncateSync(file, bytes.length);
    });
  return { commit, discard };
}

function writeAt(file: number, bytes: Buffer, position: number): void {
  for (let done = 0; done < bytes.length;) done += writeSync(file, bytes, done, bytes.length - done, position + done);
}

function closing(file: number, action: () => void): void {
  try {
    action();
  } finally {
    closeSync(file);
  }
}
