import type { LedgerReader } from "../bookkeeper/client/ledger-reader.ts";
import { VERSION } from "../version.ts";
import { BlockLedgerReader, type ReadData } from "./block-ledger-reader.ts";
import { BLOCK_BYTES_MAX, dataBlocks } from "./data-blocks.ts";
import { type BlockStart, decodeIndex, encodeIndex, indexLength } from "./ledger-index.ts";
import type { LedgerOffloader, LedgerSize, OffloadedCopy, OffloadedObject, OpenOptions } from "./ledger-offloader.ts";
import type { ClosedLedger } from "./ledger-source.ts";
import type { ObjectMetadata, ObjectStore } from "./object-store.ts";
import { unlessDeleted } from "./offload-error.ts";
import { ReadBuffers } from "./read-buffers.ts";

/** Length of the first read of an index. Nearly all indexes are shorter. */
const INDEX_READ_BYTES = 64 * 1024;

/** Memory for reading a copy without the shared buffers. */
const UNCACHED_BYTES_MAX = 12 * 1024 * 1024;

const NAME = /^([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})-ledger-(\d+)(-index)?$/;

export interface BlockOffloaderOptions {
  store: ObjectStore;
  buffers: ReadBuffers;
  clusterName: string;
  /** Maximum length of a block. Default: 64 MiB. */
  blockBytesMax?: number;
  /** Maximum length of an entry to read. Default: 64 MiB. */
  entryBytesMax?: number;
}

/**
 * Stores each ledger as two objects, as Pulsar's drivers for object storage do: the data in blocks, and an index of the
 * blocks. The index is written last, so a copy without an index is incomplete.
 */
export class BlockOffloader implements LedgerOffloader {
  readonly #options: BlockOffloaderOptions;

  constructor(options: BlockOffloaderOptions) {
    this.#options = options;
  }

  async write(ledger: ClosedLedger, copy: OffloadedCopy, signal?: AbortSignal): Promise<void> {
    const { store, blockBytesMax } = this.#options;
    const blocks: BlockStart[] = [];
    const size = { bytes: 0 };
    const content = counted(dataBlocks(ledger, blocks, blockBytesMax), size, signal);
    await store.put(dataName(copy), content, this.#metadata(copy, "data"), signal);
    const index = encodeIndex(ledger.metadata, size.bytes, blocks);
    await store.put(indexName(copy), pieces(index), this.#metadata(copy, "index"), signal);
  }

  async open(copy: OffloadedCopy, size: LedgerSize, options: OpenOptions = {}): Promise<LedgerReader> {
    const { store, entryBytesMax = BLOCK_BYTES_MAX } = this.#options;
    const buffers = options.uncached === true ? new ReadBuffers(UNCACHED_BYTES_MAX) : this.#options.buffers;
    const name = indexName(copy);
    let bytes = await store.read(name, 0, INDEX_READ_BYTES);
    const length = indexLength(bytes, name, size.entries);
    if (length > bytes.length && bytes.length === INDEX_READ_BYTES) bytes = await store.read(name, 0, length);
    const index = decodeIndex(bytes, name, size.entries);
    const data = { name: dataName(copy), sizeBytes: index.dataBytes };
    // An earlier reader can have left a damaged answer.
    buffers.discard(data.name);
    const read: ReadData = (offset, lengthMin) => buffers.read(store, data, offset, lengthMin);
    return new BlockLedgerReader(data.name, index, read, { entryBytesMax, readBytesMax: size.sizeBytes });
  }

  async delete(copy: OffloadedCopy): Promise<void> {
    const { store } = this.#options;
    // Delete the index first. If only this step succeeds, the copy is incomplete instead of damaged.
    await store.delete(indexName(copy));
    await store.delete(dataName(copy));
  }

  async *list(): AsyncGenerator<OffloadedObject> {
    const { store } = this.#options;
    for await (const object of store.list("")) {
      const [, uuid, ledgerId] = NAME.exec(object.name) ?? [];
      if (uuid === undefined) continue;
      const metadata = await store.metadataOf(object.name).catch(unlessDeleted);
      if (metadata === undefined) continue;
      yield { ...object, uuid, ledgerId: Number(ledgerId), uri: store.uriOf(object.name), metadata };
    }
  }

  close(): void {
    this.#options.store.close();
  }

  /** Returns the metadata that Pulsar stores with an object. It does not read objects without the format version. */
  #metadata({ ledgerName }: OffloadedCopy, role: "data" | "index"): ObjectMetadata {
    return {
      role,
      s3managedledgeroffloaderformatversion: "1",
      s3managedledgeroffloadersoftwareversion: VERSION,
      managedledgername: ledgerName,
      pulsarclustername: this.#options.clusterName,
    };
  }
}

function dataName({ uuid, ledgerId }: OffloadedCopy): string {
  return `${uuid}-ledger-${ledgerId}`;
}

function indexName(copy: OffloadedCopy): string {
  return `${dataName(copy)}-index`;
}

async function* counted(
  content: AsyncIterable<Uint8Array>,
  size: { bytes: number },
  signal: AbortSignal | undefined,
): AsyncGenerator<Uint8Array> {
  for await (const piece of content) {
    signal?.throwIfAborted();
    size.bytes += piece.length;
    yield piece;
  }
}

async function* pieces(...bytes: Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* bytes;
}
