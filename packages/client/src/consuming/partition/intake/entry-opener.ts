import { CommandAckValidationError, type Decoded, type MessageMetadata } from "@pulsewire/protocol";
import { type Codec, CodecUnavailableError, type DataKey, isThenable, Ring } from "@pulsewire/runtime";
import type { CryptoKeyReader } from "../../../crypto/crypto-key-reader.ts";
import type { EntryDecryptor } from "../../../crypto/entry-decryptor.ts";
import { PulsarError } from "../../../errors/errors.ts";
import { loadEncryption, loaded } from "../../../kit/loaded.ts";
import type { ConsumerCryptoFailureAction } from "../../options/payload-options.ts";
import { ackTimeoutMsOf } from "../../options/redelivery-backoff.ts";
import type { SplitBatches } from "../acknowledging/split-batches.ts";
import { ChunkAssembler, type ChunkAssemblerParts } from "../chunks/chunk-assembler.ts";
import { isChunk } from "../chunks/chunk-role.ts";
import {
  BrokenEntryError,
  type Compressed,
  checkBatchSize,
  compressionOf,
  type EntryOrigin,
  permitsOf,
  type ReceivedEntry,
  uncompress,
} from "../entries/entry-reader.ts";
import type { ReaderGuard } from "../position/reader-guard.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import { EntryWait } from "./entry-wait.ts";
import type { MessageDelivery } from "./message-delivery.ts";
import type { UncompressGate } from "./uncompress-gate.ts";

export interface EntryOpenerParts extends ChunkAssemblerParts {
  readonly splitBatches: SplitBatches;
  readonly gate: UncompressGate;
  readonly origin: EntryOrigin;
  /** Set for a non-durable subscription. */
  readonly gaps: ReaderGuard | undefined;
  /** The next stage. */
  readonly delivery: MessageDelivery;
}

/** An entry that is ready for delivery. The last entry of a chunked message represents the whole message. */
interface Opened {
  readonly entry: ReceivedEntry;
  readonly payload: Uint8Array;
}

/**
 * Opens entries: decrypts them, reassembles chunks, and uncompresses the payload. Keeps the entries in order, even if
 * the codec works asynchronously.
 */
export class EntryOpener {
  readonly #scope: PartitionScope;
  readonly #parts: EntryOpenerParts;
  readonly #codec: Codec;
  readonly #cryptoFailureAction: ConsumerCryptoFailureAction;
  readonly #chunks: ChunkAssembler;
  /** Entries that arrived while an earlier one is being opened. */
  readonly #waiting = new Ring<ReceivedEntry>();
  readonly #wait: EntryWait;
  #current: ReceivedEntry | undefined;
  /** The number of calls of `clear`. */
  #clearings = 0;
  /** Set if the consumer has a key reader. */
  #loadedDecryptor: EntryDecryptor | undefined;

  constructor(scope: PartitionScope, parts: EntryOpenerParts) {
    this.#scope = scope;
    this.#parts = parts;
    this.#wait = new EntryWait(scope);
    const { context, options } = scope;
    this.#codec = context.runtime.codec;
    this.#cryptoFailureAction = options.cryptoFailureAction;
    this.#chunks = new ChunkAssembler(scope, parts, ({ metadata, payload }) =>
      metadata.encryptionKeys.length === 0 ? payload : this.#decryptor.decrypt(metadata, payload),
    );
  }

  /** Loads the code that decrypts entries. A consumer with a key reader calls it before it subscribes. */
  async decryptWith(keyReader: CryptoKeyReader): Promise<void> {
    const { context, topic } = this.#scope;
    const { runtime, waits, operationTimeoutMs: timeoutMs } = context;
    const { clock } = runtime;
    const loading = loaded(runtime, import("../../../crypto/entry-decryptor.ts"));
    const [{ EntryDecryptor }] = await Promise.all([loading, loadEncryption(runtime)]);
    const { encryption } = this.#codec;
    const keepsKeyOrder = this.#scope.options.type === "Key_Shared";
    this.#loadedDecryptor = new EntryDecryptor({
      topic,
      keyReader,
      encryption,
      clock,
      waits,
      timeoutMs,
      keepsKeyOrder,
    });
  }

  /** Throws with code `CryptoError` if the consumer has no key reader. */
  get #decryptor(): EntryDecryptor {
    if (this.#loadedDecryptor !== undefined) return this.#loadedDecryptor;
    throw new PulsarError("CryptoError", `${this.#scope.topic}: the consumer has no cryptoKeyReader`);
  }

  /** Whether an entry is being opened. Later entries wait until it has been opened. */
  get busy(): boolean {
    return this.#current !== undefined;
  }

  /** See `EntryDecryptor.dataKeyOf`. */
  async dataKeyOf(metadata: Decoded<MessageMetadata>): Promise<DataKey> {
    return this.#decryptor.dataKeyOf(metadata);
  }

  push(entry: ReceivedEntry): void {
    this.#parts.splitBatches.onArrived(entry.command.ackSet);
    if (this.#current === undefined) this.#take(entry);
    else {
      this.#waiting.push(entry);
      this.#scope.consumer.memory.change(entry.parsed.payload.length);
    }
  }

  /** Drops all entries. Returns the number of permits the broker deducted for them. */
  clear(): number {
    let messages = this.#current === undefined ? 0 : permitsOf(this.#current);
    this.#current = undefined;
    this.#clearings++;
    this.#wait.clear();
    // The gate is cleared before the chunks. Clearing the chunks frees memory, and the gate would use that memory at once to
    // let a waiting entry pass, although this method has dropped that entry.
    this.#parts.gate.clear();
    this.#chunks.clear();
    for (let entry = this.#next(); entry !== undefined; entry = this.#next()) messages += permitsOf(entry);
    return messages;
  }

  #next(): ReceivedEntry | undefined {
    const entry = this.#waiting.shift();
    if (entry !== undefined) this.#scope.consumer.memory.change(-entry.parsed.payload.length);
    return entry;
  }

  #take(entry: ReceivedEntry): void {
    try {
      const schema = this.#loadSchema(entry.parsed.metadata);
      const proof = this.#parts.splitBatches.prepare(entry);
      const check = this.#parts.gaps?.checkBefore(entry);
      const ready = proof === undefined && check === undefined ? schema : Promise.all([schema, proof, check]);
      if (ready !== undefined) {
        void this.#takeLater(
          entry,
          ready.then(() => (this.#current === entry ? this.#open(entry) : undefined)),
        );
        return;
      }
      const opened = this.#open(entry);
      if (isThenable(opened)) void this.#takeLater(entry, opened);
      else this.#deliver(entry, opened);
    } catch (error) {
      this.#parts.delivery.onFailed(entry, error);
    }
  }

  #loadSchema(metadata: Decoded<MessageMetadata>): Promise<void> | undefined {
    const { values } = this.#parts.origin;
    const first = values?.prepare(metadata);
    return (
      first &&
      this.#wait.until({ kind: "schema", first, again: () => values?.prepare(metadata), mayRecover: () => true })
    );
  }

  async #takeLater(entry: ReceivedEntry, opening: Promise<Opened | undefined>): Promise<void> {
    this.#current = entry;
    try {
      const opened = await opening;
      if (this.#current === entry) this.#deliver(entry, opened);
    } catch (error) {
      if (this.#current === entry) this.#parts.delivery.onFailed(entry, error);
    }
    // While this entry was being opened, `clear` can have dropped it, and an entry of the next attachment can have started.
    // That entry now drives the queue. A second loop here would open entries beside it, and deliver them out of order.
    if (this.#current !== entry) return;
    this.#current = undefined;
    while (this.#current === undefined) {
      const next = this.#next();
      if (next === undefined) return;
      this.#take(next);
    }
  }

  #deliver(entry: ReceivedEntry, opened: Opened | undefined): void {
    const { delivery } = this.#parts;
    if (opened === undefined) delivery.onIncomplete(entry);
    else delivery.deliver(opened.entry, opened.payload);
  }

  /** Opens an entry. Returns `undefined` if the entry does not complete a message. */
  #open(entry: ReceivedEntry): Opened | undefined | Promise<Opened | undefined> {
    checkBatchSize(entry);
    const { metadata, payload } = entry.parsed;
    this.#chunks.onEntry(entry);
    if (metadata.encryptionKeys.length === 0) return this.#assemble(entry, payload);
    let plain: Uint8Array | Promise<Uint8Array>;
    try {
      plain = this.#decrypt(metadata, payload);
    } catch (error) {
      return this.#undecryptable(entry, error);
    }
    if (!isThenable(plain)) return this.#assemble(entry, plain);
    return plain.then(
      // While the chunk was being decrypted, `clear` can have dropped it, and the broker can have begun to send its message
      // again. The old chunk would then join the new ones out of order.
      (bytes) => (this.#current === entry ? this.#assemble(entry, bytes) : undefined),
      (error) => this.#undecryptable(entry, error),
    );
  }

  /** Decrypts an entry, and waits while the key store is down. */
  #decrypt(metadata: Decoded<MessageMetadata>, payload: Uint8Array): Uint8Array | Promise<Uint8Array> {
    const decryptor = this.#decryptor;
    const first = decryptor.dataKeyOf(metadata);
    if (!isThenable(first)) return decryptor.open(first, metadata, payload);
    const mayRecover = (error: unknown, tries: number): boolean | Promise<boolean> => {
      const { options } = this.#scope;
      // The ack timeout passes the entry on to a consumer that may have its key.
      const passesOn = options.type === "Shared" && ackTimeoutMsOf(options, 0) !== undefined;
      if (passesOn || this.#cryptoFailureAction === "CONSUME") return decryptor.isUnavailable(error);
      return decryptor.mayRecover(
        error,
        metadata,
        tries,
        Array.from(this.#waiting, ({ parsed }) => parsed.metadata),
      );
    };
    return this.#wait
      .until({ kind: "decryption", first, again: () => decryptor.dataKeyOf(metadata), mayRecover })
      .then((key) => decryptor.open(key, metadata, payload));
  }

  /**
   * Handles an entry that cannot be decrypted. With `CONSUME`, returns the encrypted payload as one message, even if it
   * is a batch or a chunk.
   */
  #undecryptable(entry: ReceivedEntry, error: unknown): Opened {
    // A durable subscription keeps an entry whose key store may only be down.
    const keeps = this.#scope.options.durable && this.#loadedDecryptor?.isDoubtful(error);
    const action = keeps ? "FAIL" : this.#cryptoFailureAction;
    if (action === "CONSUME") {
      return { entry: { ...entry, encrypted: true }, payload: entry.parsed.payload };
    }
    const reason = action === "DISCARD" ? CommandAckValidationError.DecryptionError : undefined;
    throw new BrokenEntryError(reason, String(error), { cause: error });
  }

  #assemble(entry: ReceivedEntry, payload: Uint8Array): Opened | undefined | Promise<Opened | undefined> {
    if (!isChunk(entry.parsed.metadata)) return this.#uncompress(entry, payload);
    const open = (whole: Opened | undefined): Opened | undefined | Promise<Opened> =>
      whole && this.#uncompress(whole.entry, whole.payload);
    const assembled = this.#chunks.add(entry, payload);
    return isThenable(assembled) ? assembled.then(open) : open(assembled);
  }

  #uncompress(entry: ReceivedEntry, payload: Uint8Array): Opened | Promise<Opened> {
    const compressed = compressionOf(entry, this.#codec);
    if (compressed === undefined) return { entry, payload };
    const entered = this.#parts.gate.enter(compressed.size);
    if (entered !== undefined) return entered.then(() => this.#inflate(entry, payload, compressed));
    return this.#inflate(entry, payload, compressed);
  }

  #inflate(entry: ReceivedEntry, payload: Uint8Array, compressed: Compressed): Opened | Promise<Opened> {
    const bytes = uncompress(entry, payload, compressed, this.#codec);
    if (!isThenable(bytes)) return { entry, payload: bytes };
    const clearings = this.#clearings;
    return bytes.then(
      (done) => ({ entry, payload: done }),
      async (error) => {
        if (clearings !== this.#clearings) throw error;
        const done = await this.#wait.until({
          kind: "codec",
          first: bytes,
          again: () => uncompress(entry, payload, compressed, this.#codec),
          mayRecover: (latest) => latest instanceof CodecUnavailableError,
        });
        return { entry, payload: done };
      },
    );
  }
}
