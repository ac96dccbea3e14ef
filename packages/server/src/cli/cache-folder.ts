import {
  closeSync,
  constants,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from "node:fs";
import { isAbsolute, join } from "node:path";
import zlib from "node:zlib";

/** Number of files that the folder keeps. One installation needs about 50. */
const FILES_MAX = 400;
const CHECKSUM_BYTES = 4;
const OTHERS_WRITE = 0o022;
const OTHERS_ACCESS = 0o077;

/** Returns whether a file belongs to the user of this process, and has none of the `denied` permissions. */
function isOwn({ uid, mode }: Stats, denied: number): boolean {
  return uid === process.geteuid?.() && (mode & denied) === 0;
}

/** Returns the result of a use of files, or undefined if the system rejects it. The cache only saves time. */
function unlessRejected<T>(use: () => T): T | undefined {
  try {
    return use();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return undefined;
  }
}

/**
 * The files of the compile cache. V8 runs their content without checking it, so a file counts only if no other user can
 * have written it, and if its checksum is right. Each file has the CRC-32 of its code, and then the code.
 */
export class CacheFolder {
  readonly #path: string;

  private constructor(path: string) {
    this.#path = path;
  }

  /** Returns the user's folder. Returns undefined if its place belongs to another user or is shared, as `/tmp` is. */
  static of({ XDG_CACHE_HOME: caches = "", HOME: home = "" }: NodeJS.ProcessEnv): CacheFolder | undefined {
    const [base, below] = isAbsolute(caches) ? [caches, "."] : [home, ".cache"];
    const isUsable = isAbsolute(base) && unlessRejected(() => isOwn(statSync(base), OTHERS_WRITE));
    return isUsable ? new CacheFolder(join(base, below, "pulsewire", "compile-cache")) : undefined;
  }

  /** Returns the code that is stored for a key. Returns undefined if its file is missing, foreign or damaged. */
  read(key: number): Buffer | undefined {
    const bytes = unlessRejected(() => {
      const file = openSync(this.#fileOf(key), constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
      try {
        return isOwn(fstatSync(file), OTHERS_ACCESS) ? readFileSync(file) : undefined;
      } finally {
        closeSync(file);
      }
    });
    if (bytes === undefined || bytes.length <= CHECKSUM_BYTES) return undefined;
    const code = bytes.subarray(CHECKSUM_BYTES);
    return bytes.readUInt32BE(0) === zlib.crc32(code, key) ? code : undefined;
  }

  /** Stores the code of modules, and deletes the oldest files. Does nothing if the folder cannot be written. */
  write<T extends { key: number }>(modules: readonly T[], codeOf: (module: T) => Buffer): void {
    if (modules.length === 0) return;
    unlessRejected(() => {
      mkdirSync(this.#path, { recursive: true, mode: 0o700 });
      if (!isOwn(lstatSync(this.#path), OTHERS_ACCESS)) return;
      for (const module of modules) this.#writeFile(module.key, codeOf(module));
      this.#deleteOldest();
    });
  }

  #writeFile(key: number, code: Buffer): void {
    const checksum = Buffer.alloc(CHECKSUM_BYTES);
    checksum.writeUInt32BE(zlib.crc32(code, key));
    const unfinished = `${this.#fileOf(key)}.${process.pid}`;
    try {
      writeFileSync(unfinished, Buffer.concat([checksum, code]), { flag: "wx", mode: 0o600 });
      renameSync(unfinished, this.#fileOf(key));
    } finally {
      rmSync(unfinished, { force: true });
    }
  }

  #deleteOldest(): void {
    const paths = readdirSync(this.#path).map((name) => join(this.#path, name));
    if (paths.length <= FILES_MAX) return;
    const files = paths.map((path) => ({ path, writtenMs: lstatSync(path).mtimeMs }));
    for (const { path } of files.sort((a, b) => b.writtenMs - a.writtenMs).slice(FILES_MAX)) rmSync(path);
  }

  #fileOf(key: number): string {
    return `${this.#path}/${key.toString(16)}`;
  }
}
