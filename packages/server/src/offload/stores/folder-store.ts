import type { Clock, Disk, DiskFile } from "@pulsewire/runtime";
import type { ObjectMetadata, ObjectStore, StoredObject } from "../object-store.ts";
import { OffloadError, type OffloadErrorCode, unlessDeleted } from "../offload-error.ts";
import { joinedPieces } from "../pieces.ts";

const WRITE_BYTES = 1024 * 1024;

/** Ends the names of unfinished files, and of files that contain the metadata of an object. */
const [UNFINISHED, ABOUT] = [".part", ".json"];

/** Marks a folder that is in use. The name is visible, so that it is copied with the other files. */
export const MARK = "pulsewire-offload.txt";
const MARK_TEXT = "Brokers use this folder for tiered storage only while it contains this file.\n";

const CODES: Readonly<Record<string, OffloadErrorCode>> = {
  ENOENT: "ObjectNotFound",
  EACCES: "AccessDenied",
  EPERM: "AccessDenied",
  EROFS: "AccessDenied",
  ENOTDIR: "InvalidConfiguration",
};

interface About {
  modifiedMs: number;
  metadata: ObjectMetadata;
}

/** Remembers whether a folder is in use. */
export interface FolderRegistry {
  isKnown(): Promise<boolean>;
  remember(): Promise<void>;
}

export interface FolderStoreOptions {
  disk: Disk;
  /** The same folder without write access. It rejects with `ENOENT` for a missing file. Default: `disk`. */
  files?: Disk;
  /** The path of the folder, for messages. */
  path: string;
  clock: Clock;
  /** If present, a folder that was in use is only used with its mark, which is missing while its drive is not mounted. */
  registry?: FolderRegistry;
}

/** Stores objects as files of a folder. */
export class FolderStore implements ObjectStore {
  readonly #disk: Disk;
  /** Opens existing files only, so that a folder can be read without the permission to write to it. */
  readonly #files: Disk;
  readonly #path: string;
  readonly #clock: Clock;
  readonly #registry: FolderRegistry | undefined;

  constructor({ disk, files = disk, path, clock, registry }: FolderStoreOptions) {
    this.#disk = disk;
    this.#files = files;
    this.#path = path;
    this.#clock = clock;
    this.#registry = registry;
  }

  async put(name: string, content: AsyncIterable<Uint8Array>, metadata: ObjectMetadata): Promise<void> {
    await this.#mark();
    const about: About = { modifiedMs: this.#clock.now(), metadata };
    await this.#write(`${name}${ABOUT}`, [new TextEncoder().encode(JSON.stringify(about))]);
    await this.#write(`${name}${UNFINISHED}`, joinedPieces(content, WRITE_BYTES));
    await this.#try(async () => {
      await this.#disk.rename(`${name}${UNFINISHED}`, name);
      await this.#disk.syncFolder("");
    });
  }

  async read(name: string, offset: number, length: number): Promise<Uint8Array> {
    try {
      return await this.#with(name, (file) => file.read(offset, length));
    } catch (error) {
      await this.#checkMark();
      throw error;
    }
  }

  async delete(name: string): Promise<void> {
    await this.#checkMark();
    await this.#try(async () => {
      for (const ending of ["", UNFINISHED, ABOUT]) await this.#disk.remove(`${name}${ending}`);
    });
  }

  async *list(prefix: string): AsyncGenerator<StoredObject> {
    await this.#checkMark();
    const names = await this.#try(() => this.#disk.list(""));
    const existing = new Set(names);
    for (const name of names) {
      // Files without metadata belong to other programs.
      if (!name.startsWith(prefix) || !existing.has(`${name}${ABOUT}`)) continue;
      const sizeBytes = await this.#with(name, async (file) => file.sizeBytes).catch(unlessDeleted);
      const about = await this.#about(name).catch(unlessDeleted);
      if (sizeBytes !== undefined && about !== undefined) yield { name, sizeBytes, modifiedMs: about.modifiedMs };
    }
  }

  async metadataOf(name: string): Promise<ObjectMetadata> {
    return (await this.#about(name)).metadata;
  }

  uriOf(name: string): string {
    return `file://${this.#path}/${name}`;
  }

  close(): void {
    // No file is open between two calls.
  }

  /** Marks the folder when it is used for the first time. */
  async #mark(): Promise<void> {
    if (this.#registry === undefined) return;
    if (!(await this.#checkMark())) await this.#write(MARK, [new TextEncoder().encode(MARK_TEXT)]);
    await this.#try(() => (this.#registry as FolderRegistry).remember());
  }

  /**
   * Returns whether the folder has a mark. Rejects with `StorageUnavailable` if it was in use and has none, because its
   * drive is not mounted.
   */
  async #checkMark(): Promise<boolean> {
    const registry = this.#registry;
    if (registry === undefined) return false;
    try {
      await this.#try(async () => (await this.#files.open(MARK)).close());
      return true;
    } catch (cause) {
      if ((cause as OffloadError).code !== "ObjectNotFound") throw cause;
      if (!(await this.#try(() => registry.isKnown()))) return false;
      const advice = "Mount its drive. If this is the right folder, create the file";
      throw new OffloadError("StorageUnavailable", `${this.#path} does not contain ${MARK}. ${advice}`, { cause });
    }
  }

  async #about(name: string): Promise<About> {
    const bytes = await this.#with(`${name}${ABOUT}`, (file) => file.read(0, file.sizeBytes));
    try {
      return JSON.parse(new TextDecoder().decode(bytes)) as About;
    } catch (cause) {
      throw new OffloadError("ObjectDamaged", `${this.uriOf(name)}${ABOUT} is not valid JSON`, { cause });
    }
  }

  async #write(name: string, pieces: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<void> {
    await this.#change(name, (file) => file.truncate(0));
    // Keep the file closed while waiting for a piece. If the broker is killed, the next piece never arrives.
    for await (const piece of pieces) await this.#change(name, (file) => file.append(piece));
    await this.#change(name, (file) => file.sync());
  }

  #change(name: string, change: (file: DiskFile) => Promise<void>): Promise<void> {
    return this.#try(async () => {
      const file = await this.#disk.open(name);
      try {
        await change(file);
      } finally {
        await file.close();
      }
    });
  }

  /** Opens a file that must exist. */
  #with<T>(name: string, use: (file: DiskFile) => Promise<T>): Promise<T> {
    return this.#try(async () => {
      const file = await this.#files.open(name);
      try {
        if (file.sizeBytes > 0) return await use(file);
      } finally {
        await file.close();
      }
      // A disk in memory has created the file, because no object is empty.
      if (this.#files === this.#disk) await this.#disk.remove(name);
      throw this.#missing(name);
    });
  }

  #missing(name: string): OffloadError {
    return new OffloadError("ObjectNotFound", `${this.uriOf(name)} does not exist`);
  }

  async #try<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (cause) {
      if (cause instanceof OffloadError) throw cause;
      const { code = "", message } = cause as Error & { code?: string };
      const known = Object.hasOwn(CODES, code) ? CODES[code] : undefined;
      throw new OffloadError(known ?? "StorageUnavailable", `${this.#path}: ${message}`, { cause });
    }
  }
}
