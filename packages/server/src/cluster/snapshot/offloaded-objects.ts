import type { MetadataImage } from "../../metadata/metadata-state.ts";
import type { MetadataStore } from "../../metadata/metadata-store.ts";
import type { ObjectStore } from "../../offload/object-store.ts";
import { OffloadError } from "../../offload/offload-error.ts";
import { SnapshotError } from "./snapshot-error.ts";

/** The metadata key below which a snapshot contains the objects of its offloaded ledgers. */
const KEY = "/tiered-storage/inherited";
/** Number of bytes that are read at once. */
const READ_BYTES = 8 * 1024 * 1024;

interface OwnObject {
  open(): Promise<ObjectStore>;
  /** Undefined until the object is complete. */
  sizeBytes: number | undefined;
}

/**
 * The objects in tiered storage of a cluster that can have snapshots. A snapshot contains copies of them in its
 * metadata. A cluster that starts from it reads these copies, and deletes only objects that it has written itself.
 */
export class OffloadedObjects {
  readonly #metadata: MetadataStore;
  readonly #isRestored: boolean;
  readonly #own = new Map<string, OwnObject>();
  /** Settles when no snapshot is reading objects. */
  #copying: Promise<unknown> = Promise.resolve();

  /** @param isRestored Whether the cluster has started from a snapshot. */
  constructor(metadata: MetadataStore, isRestored: boolean) {
    this.#metadata = metadata;
    this.#isRestored = isRestored;
  }

  /** Opens a store as this cluster sees it. */
  async view(open: () => Promise<ObjectStore>): Promise<ObjectStore> {
    const store = await open();
    return {
      put: async (name, content, metadata, signal) => {
        const object: OwnObject = { open, sizeBytes: undefined };
        this.#own.set(name, object);
        let sizeBytes = 0;
        async function* counted(): AsyncGenerator<Uint8Array> {
          for await (const piece of content) {
            sizeBytes += piece.length;
            yield piece;
          }
        }
        await store.put(name, counted(), metadata, signal);
        object.sizeBytes = sizeBytes;
      },
      read: async (name, offset, length) => {
        const copy = this.#isInherited(name) ? await this.#metadata.get(keyOf(name)) : undefined;
        return copy === undefined ? store.read(name, offset, length) : copy.value.slice(offset, offset + length);
      },
      delete: (name) => this.#delete(store, name),
      list: (prefix) => store.list(prefix),
      metadataOf: (name) => store.metadataOf(name),
      uriOf: (name) => store.uriOf(name),
      close: () => store.close(),
    };
  }

  /** Adds the objects that exist now to an image of the metadata. Rejects with a `SnapshotError`. */
  async copyTo({ tree }: MetadataImage, nowMs: number): Promise<void> {
    const stat = { version: 0, createdMs: nowMs, modifiedMs: nowMs, ephemeral: false };
    const objects = [...this.#own].map(([name, object]) => ({ name, ...object }));
    const copying = (async (): Promise<void> => {
      for (const { name, open, sizeBytes } of objects) {
        const value = sizeBytes === undefined ? undefined : await readWhole(open, name, sizeBytes);
        if (value !== undefined) tree.set(keyOf(name), { value, stat, owner: undefined });
      }
    })();
    this.#copying = Promise.allSettled([this.#copying, copying]).then(() => undefined);
    await copying;
  }

  #isInherited(name: string): boolean {
    return this.#isRestored && !this.#own.has(name);
  }

  async #delete(store: ObjectStore, name: string): Promise<void> {
    if (this.#isInherited(name)) {
      if (await this.#metadata.exists(keyOf(name))) await this.#metadata.delete(keyOf(name));
      return;
    }
    await this.#copying;
    await store.delete(name);
    this.#own.delete(name);
  }
}

function keyOf(name: string): string {
  return `${KEY}/${name}`;
}

/** Returns undefined if the object was deleted. The cluster of the snapshot lacks it too. */
async function readWhole(open: OwnObject["open"], name: string, sizeBytes: number): Promise<Uint8Array | undefined> {
  let store: ObjectStore | undefined;
  try {
    store = await open();
    const bytes = new Uint8Array(sizeBytes);
    for (let at = 0; at < sizeBytes; at += READ_BYTES) {
      bytes.set(await store.read(name, at, Math.min(READ_BYTES, sizeBytes - at)), at);
    }
    return bytes;
  } catch (cause) {
    if (cause instanceof OffloadError && cause.code === "ObjectNotFound") return undefined;
    const detail = `cannot copy ${name} from tiered storage: ${(cause as Error).message}`;
    throw new SnapshotError("Unreadable", detail, { cause });
  } finally {
    store?.close();
  }
}
