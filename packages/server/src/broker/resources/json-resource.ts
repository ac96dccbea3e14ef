import {
  MetadataError,
  type MetadataEvent,
  type MetadataStore,
  type MetadataValue,
} from "../../metadata/metadata-store.ts";
import { ResourceError } from "./resource-error.ts";

const UPDATE_ATTEMPTS_MAX = 20;
const encoder = new TextEncoder();
const decoder = new TextDecoder();

/**
 * Stores JSON values in the metadata store. Updates use compare-and-set, so that concurrent changes by several brokers
 * are all kept.
 */
export class JsonResource<T> {
  readonly #store: MetadataStore;

  constructor(store: MetadataStore) {
    this.#store = store;
  }

  /**
   * Returns the value of a key, or undefined if the key does not exist. Rejects with a `ResourceError`. Its code is
   * `Invalid` if the value is not JSON.
   */
  async get(key: string): Promise<T | undefined> {
    try {
      return decode(key, await this.#store.get(key));
    } catch (error) {
      throw resourceErrorOf(error);
    }
  }

  exists(key: string): Promise<boolean> {
    return guard(() => this.#store.exists(key));
  }

  /** Creates a key. Rejects with `AlreadyExists` if the key exists. */
  async create(key: string, value: T): Promise<void> {
    try {
      await guard(() => this.#store.put(key, encode(value), { expectedVersion: -1 }));
    } catch (error) {
      if (error instanceof ResourceError && error.code === "Conflict") {
        throw new ResourceError("AlreadyExists", key, { cause: error });
      }
      throw error;
    }
  }

  async put(key: string, value: T): Promise<void> {
    await guard(() => this.#store.put(key, encode(value)));
  }

  /**
   * Replaces a value with the result of `change`, which can be called more than once. Returns the new value. Rejects
   * with `NotFound` if the key does not exist and `initial` is not set.
   */
  async update(key: string, change: (value: T) => T, initial?: T): Promise<T> {
    for (let attempt = 0; attempt < UPDATE_ATTEMPTS_MAX; attempt++) {
      const before = await this.read(key);
      if (before === undefined && initial === undefined) throw new ResourceError("NotFound", key);
      const text = JSON.stringify(before?.value);
      const after = change(before?.value ?? (initial as T));
      // All partitions of a topic can make the same change at once. Writing it again would make the others start over.
      if (attempt > 0 && JSON.stringify(after) === text) return after;
      try {
        const expectedVersion = before?.version ?? -1;
        await guard(() => this.#store.put(key, encode(after), { expectedVersion }));
        return after;
      } catch (error) {
        if (!(error instanceof ResourceError) || error.code !== "Conflict") throw error;
      }
    }
    throw new ResourceError(
      "Conflict",
      `${key} could not be updated: other clients changed it ${UPDATE_ATTEMPTS_MAX} times in the meantime`,
    );
  }

  /** Deletes a key. Rejects with `NotFound` if the key does not exist. */
  async delete(key: string): Promise<void> {
    await guard(() => this.#store.delete(key));
  }

  /** Deletes a key and all keys below it, if they exist. */
  async deleteTree(key: string): Promise<void> {
    for (const name of await this.children(key)) await this.deleteTree(`${key}/${name}`);
    try {
      if (await this.exists(key)) await this.delete(key);
    } catch (error) {
      if (!(error instanceof ResourceError && error.code === "NotFound")) throw error;
    }
  }

  /** Returns the names of the child keys, sorted. */
  children(key: string): Promise<string[]> {
    return guard(() => this.#store.children(key));
  }

  /** Calls `listener` when a key below a prefix is created, changed or deleted. */
  watch(prefix: string, listener: (event: MetadataEvent) => void): Disposable {
    return this.#store.watch(prefix, (event) => {
      if (event.type !== "childrenChanged") listener(event);
    });
  }

  /** Like `get`, but also returns the version of the value. */
  async read(key: string): Promise<{ value: T; version: number } | undefined> {
    const found = await guard(() => this.#store.get(key));
    const value = decode<T>(key, found);
    return found === undefined || value === undefined ? undefined : { value, version: found.stat.version };
  }
}

function decode<T>(key: string, found: MetadataValue | undefined): T | undefined {
  if (found === undefined || found.value.length === 0) return undefined;
  try {
    return JSON.parse(decoder.decode(found.value)) as T;
  } catch (error) {
    throw new ResourceError("Invalid", `the value of ${key} is not JSON`, { cause: error });
  }
}

function encode(value: unknown): Uint8Array {
  return encoder.encode(JSON.stringify(value));
}

async function guard<R>(work: () => Promise<R>): Promise<R> {
  try {
    return await work();
  } catch (error) {
    throw resourceErrorOf(error);
  }
}

function resourceErrorOf(error: unknown): unknown {
  if (!(error instanceof MetadataError)) return error;
  const code = error.code === "NotFound" ? "NotFound" : error.code === "BadVersion" ? "Conflict" : "Unavailable";
  return new ResourceError(code, error.detail, { cause: error });
}
