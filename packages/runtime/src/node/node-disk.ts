import { constants, fdatasync, fsync, writev } from "node:fs";
import { type FileHandle, open, readdir, rename, rm, statfs } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import type { Disk, DiskFile } from "../disk.ts";
import { whileBusy } from "./busy-files.ts";
import { DirectWriter, zeros } from "./direct-writer.ts";
import { createFolder } from "./node-files.ts";
import { readRange } from "./read-range.ts";
import { reopen } from "./reopen.ts";

/**
 * Returns the flag that makes each write durable. Without a flag, each durable write is followed by a sync. Windows has
 * no such flag. On macOS, the flag leaves the data in the cache of the disk, which a sync flushes.
 */
export function durableFlag(platform: string = process.platform): number | undefined {
  return platform === "darwin" ? undefined : constants.O_DSYNC;
}

const DURABLE: number | undefined = durableFlag();
const ZEROS = new Uint8Array(64 * 1024);

class NodeFile implements DiskFile {
  readonly #path: string;
  readonly #handle: FileHandle;
  #sizeBytes: number;
  /**
   * A handle whose writes are durable. Such a write needs one task in the thread pool, and a write with a sync needs
   * two.
   */
  #durable: Promise<FileHandle> | undefined;
  /** Makes the durable writes where it can. */
  #direct: DirectWriter | undefined;
  #directOpened: Promise<void> | undefined;
  /**
   * Pending writes and syncs. `close` waits for them. Otherwise the system could reuse the file descriptor for another file while
   * data is still being written.
   */
  readonly #writes = new Set<Promise<void>>();
  #closed = false;

  constructor(path: string, handle: FileHandle, sizeBytes: number) {
    this.#path = path;
    this.#handle = handle;
    this.#sizeBytes = sizeBytes;
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  append(bytes: Uint8Array, roomBytes = 0): Promise<void> {
    return this.#whileOpen(() => this.#writeTo(this.#handle.fd, bytes, roomBytes));
  }

  async appendDurably(bytes: Uint8Array, roomBytes = 0): Promise<void> {
    if (DURABLE === undefined) {
      await this.append(bytes, roomBytes);
      return this.sync();
    }
    return this.#whileOpen(async () => {
      const file = { path: this.#path, handle: this.#handle };
      this.#directOpened ??= DirectWriter.open(file).then((direct) => {
        this.#direct = direct;
      });
      await this.#directOpened;
      if (await this.#direct?.write(bytes, this.#sizeBytes, roomBytes, (at, length) => this.read(at, length))) {
        this.#sizeBytes += bytes.length;
        return;
      }
      this.#durable ??= reopen(file, constants.O_WRONLY | DURABLE);
      await this.#writeTo((await this.#durable).fd, bytes, roomBytes);
    });
  }

  async read(offset: number, length: number): Promise<Uint8Array> {
    try {
      return await readRange(this.#handle, offset, length);
    } catch (error) {
      throw this.#withPath(error as Error);
    }
  }

  sync(): Promise<void> {
    // With Yarn's Plug'n'Play, a handle has neither `datasync` nor `sync`.
    return this.#whileOpen(() =>
      promisify(fdatasync)(this.#handle.fd).catch((error: Error) => Promise.reject(this.#withPath(error))),
    );
  }

  async truncate(sizeBytes: number): Promise<void> {
    this.#direct?.invalidateTail();
    await this.#handle.truncate(sizeBytes);
    this.#sizeBytes = Math.min(this.#sizeBytes, sizeBytes);
  }

  async close(): Promise<void> {
    this.#closed = true;
    await Promise.allSettled(this.#writes);
    // Ignore a handle that could not be opened. The append that needed the handle has already failed.
    const durable = await this.#durable?.catch(() => undefined);
    await durable?.close();
    await this.#direct?.close();
    await this.#handle.close();
  }

  /** Adds the path, which is missing from the system's message. */
  #withPath(error: Error): Error {
    return Object.assign(error, { message: `${error.message} ${this.#path}` });
  }

  /** Starts an operation on a file descriptor, and makes `close` wait for it. */
  #whileOpen(start: () => Promise<void>): Promise<void> {
    if (this.#closed) return Promise.reject(new Error(`cannot write to ${this.#path}: the file is closed`));
    const write = start();
    this.#writes.add(write);
    const done = (): void => void this.#writes.delete(write);
    write.then(done, done);
    return write;
  }

  /**
   * Writes bytes and allocates space after them. Does not allocate the space if the disk is full. Uses callbacks,
   * because they are faster than promises.
   */
  #writeTo(fd: number, bytes: Uint8Array, roomBytes: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const next = (rest: Uint8Array, room: number): void => {
        const parts = room === 0 ? [rest] : [rest, ...zeros(ZEROS, room)];
        writev(fd, parts, this.#sizeBytes, (error, written) => {
          if (error !== null && room > 0) return next(rest, 0);
          if (error !== null) return reject(this.#withPath(error));
          this.#sizeBytes += Math.min(written, rest.length);
          if (written >= rest.length) resolve();
          else next(rest.subarray(written), 0);
        });
      };
      next(bytes, roomBytes);
    });
  }
}

/**
 * Creates a disk in a folder of the file system.
 * @param root The folder, which is created if it does not exist.
 * @param platform Default: the platform of the process.
 */
export function createNodeDisk(root: string, platform: string = process.platform): Disk {
  const at = (path: string): string => join(root, path);
  return {
    async open(path: string): Promise<DiskFile> {
      await createFolder(dirname(at(path)));
      // Create the file if it does not exist, and then open it for reading and writing without truncating it.
      const made = await whileBusy(() => open(at(path), "a+"), platform);
      await made.close();
      const handle = await whileBusy(() => open(at(path), "r+"), platform);
      const { size } = await handle.stat();
      return new NodeFile(at(path), handle, size);
    },
    rename: (from: string, to: string) => whileBusy(() => rename(at(from), at(to)), platform),
    remove: (path: string) => whileBusy(() => rm(at(path), { force: true }), platform),
    async list(path: string): Promise<string[]> {
      try {
        return (await readdir(at(path))).sort();
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code === "ENOENT") return [];
        throw error;
      }
    },
    async syncFolder(path: string): Promise<void> {
      // Windows cannot sync folders. NTFS writes changes of names to its own journal.
      if (platform === "win32") return;
      // Yarn's Plug'n'Play replaces the handles of Node by its own, which `await using` cannot dispose of.
      const handle = await open(at(path), "r");
      await promisify(fsync)(handle.fd).finally(() => handle.close());
    },
    async usage() {
      const { blocks, bavail, bsize } = await statfs(root);
      return { totalBytes: blocks * bsize, usedBytes: (blocks - bavail) * bsize };
    },
  };
}

/**
 * Returns a disk whose files can only be read, so that it can be on a read-only medium.
 * @param root The folder, which must exist.
 */
export function createReadOnlyDisk(root: string): Disk {
  const { list, usage } = createNodeDisk(root);
  const reject = (): Promise<never> => Promise.reject(new Error(`the files in ${root} can only be read`));
  return {
    list,
    usage,
    rename: reject,
    remove: reject,
    syncFolder: reject,
    async open(path: string): Promise<DiskFile> {
      const handle = await whileBusy(() => open(join(root, path), "r"));
      const { size } = await handle.stat();
      return new NodeFile(join(root, path), handle, size);
    },
  };
}
