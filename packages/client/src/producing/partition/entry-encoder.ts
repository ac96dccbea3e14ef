import { FRAME_PADDING } from "@pulsewire/protocol";
import type { Codec } from "@pulsewire/runtime";
import { isThenable } from "@pulsewire/runtime";
import type { Sealed, Sealer } from "../../crypto/entry-encryptor.ts";
import { PulsarError, toPulsarError } from "../../errors/errors.ts";
import type { ResolvedProducerOptions } from "../options/producer-options.ts";
import { ChunkedEntry } from "./chunked-entry.ts";
import type { Frame } from "./frame.ts";
import type { PendingSend } from "./pending-send.ts";
import type { ProducerWire } from "./producer-wire.ts";
import { type ChunkPart, COMPRESSION, compressionFor, type FrameSource, frameHead, ownSealer } from "./send-frame.ts";
import type { SendQueue } from "./send-queue.ts";

export interface EntryEncoderOptions {
  readonly topic: string;
  readonly codec: Codec;
  readonly options: ResolvedProducerOptions;
  readonly wire: ProducerWire;
  /** The next stage. */
  readonly queue: SendQueue;
}

/**
 * Creates the bytes of entries: compresses, checks the size, splits into chunks, and encrypts. The queue keeps the
 * entries in order in the meantime.
 */
export class EntryEncoder {
  /** Set if entries are encrypted. */
  encryptor: Sealer | undefined;
  readonly #options: EntryEncoderOptions;

  constructor(options: EntryEncoderOptions) {
    this.#options = options;
  }

  /** Adds an entry to the queue, which sends it once its bytes are ready. */
  send(send: PendingSend): void {
    const { codec, queue } = this.#options;
    const { source } = this.#options.wire;
    queue.push(send);
    try {
      send.compression = compressionFor(send, source);
      const body = send.compression === "NONE" ? send.payload : codec.compress(send.compression, send.payload);
      if (isThenable(body)) this.#later(send, body);
      else this.#checkSize(send, body);
    } catch (error) {
      queue.drop(send, toPulsarError(error));
    }
  }

  tooBig(bytes: number, bytesMax: number = this.#options.wire.maxMessageSize): PulsarError {
    const { topic } = this.#options;
    const detail = `a message for ${topic} has ${bytes} bytes, and the limit is ${bytesMax}`;
    return new PulsarError("MessageTooBig", detail);
  }

  #later(send: PendingSend, body: Promise<Uint8Array>): void {
    body
      .then((bytes) => this.#checkSize(send, bytes))
      .catch((error) => {
        if (send.state === "preparing") this.#compressionFailed(send, error);
      });
  }

  /** A page that forbids WebAssembly reads ZSTD but cannot write it. The application has not chosen a letter's codec. */
  #compressionFailed(send: PendingSend, error: unknown): void {
    const { codec, queue } = this.#options;
    if (send.compression === "ZSTD" && COMPRESSION in (send.single ?? {})) {
      send.compression = "ZLIB";
      const compress = async (): Promise<Uint8Array> => codec.compress("ZLIB", send.payload);
      this.#later(send, compress());
    } else queue.drop(send, toPulsarError(error));
  }

  /**
   * Rejects an entry that is too large, and encrypts any other, in chunks if necessary. Skips entries that have been
   * rejected in the meantime.
   */
  #checkSize(send: PendingSend, body: Uint8Array): void {
    if (send.state !== "preparing") return;
    const maxMessageSize = this.#options.wire.maxMessageSize;
    const chunkBytes = this.#chunkBytes(send);
    // Split a large message into chunks. A batch cannot be split.
    if (chunkBytes !== undefined && body.length > chunkBytes) this.#encrypt(send, body, chunkBytes);
    else if (body.length <= maxMessageSize) this.#encrypt(send, body, body.length);
    else if (send.payload.length > maxMessageSize) this.#options.queue.drop(send, this.tooBig(body.length));
    else {
      // The compression has made the payload larger, and only the original fits.
      send.compression = "NONE";
      this.#checkSize(send, send.payload);
    }
  }

  /** Returns the payload size of a chunk, or `undefined` if the entry must not be split. */
  #chunkBytes(send: PendingSend): number | undefined {
    const { chunkingEnabled, chunkMaxMessageSize } = this.#options.options;
    if (!chunkingEnabled || send.single === undefined || ownSealer(send)?.content !== undefined) return undefined;
    const room = this.#options.wire.maxMessageSize - this.#overhead(send);
    // Do not split if the key and properties alone exceed the limit. The message is then rejected as too large.
    if (room <= 0) return undefined;
    return chunkMaxMessageSize === 0 ? room : Math.min(chunkMaxMessageSize, room);
  }

  /** Returns the approximate size of a chunk's frame without its payload, in bytes. */
  #overhead(send: PendingSend): number {
    const source = this.#options.wire.sourceOf(send);
    const huge = 0x7fffffff;
    const numbers = { index: huge, count: huge, totalBytes: huge, publishTimeMs: source.clock.now() };
    const part = { uuid: chunkUuid(send, source, huge), ...numbers };
    const seal = (ownSealer(send) ?? this.encryptor)?.largestSeal;
    return frameHead(send, NOTHING, source, part, seal).length + (seal === undefined ? 0 : TAG_BYTES);
  }

  #encrypt(send: PendingSend, body: Uint8Array, pieceBytes: number): void {
    const encryptor = ownSealer(send) ?? this.encryptor;
    if (encryptor === undefined) {
      this.#finish(send, body, pieceBytes, undefined);
      return;
    }
    let sealed: Sealed[] | Promise<Sealed[]>;
    try {
      sealed = encryptor.seal(pieces(body, pieceBytes));
    } catch (error) {
      this.#sealFailed(send, body, pieceBytes, error);
      return;
    }
    if (Array.isArray(sealed)) {
      this.#finish(send, body, pieceBytes, sealed);
      return;
    }
    sealed
      .then(
        (done) => this.#finish(send, body, pieceBytes, done),
        (error) => this.#sealFailed(send, body, pieceBytes, error),
      )
      .catch((error) => {
        if (send.state === "preparing") this.#options.queue.drop(send, toPulsarError(error));
      });
  }

  #sealFailed(send: PendingSend, body: Uint8Array, pieceBytes: number, error: unknown): void {
    if (this.#options.options.cryptoFailureAction === "SEND") this.#finish(send, body, pieceBytes, undefined);
    else if (send.state === "preparing") this.#options.queue.drop(send, this.#cryptoError(error));
  }

  #cryptoError(error: unknown): PulsarError {
    if (error instanceof PulsarError) return error;
    const detail = `${this.#options.topic}: cannot encrypt a message: ${String(error)}`;
    return new PulsarError("CryptoError", detail, { cause: error });
  }

  #finish(send: PendingSend, body: Uint8Array, pieceBytes: number, sealed: readonly Sealed[] | undefined): void {
    if (send.state !== "preparing") return;
    const { queue, wire } = this.#options;
    if (body.length <= pieceBytes) {
      const bytes = sealed?.[0]?.bytes ?? body;
      send.body = bytes;
      send.seal = sealed?.[0]?.seal;
      send.publishTimeMs = wire.source.clock.now();
      wire.frame(send);
    } else {
      send.chunks = this.#chunked(send, body, pieceBytes, sealed);
    }
    send.state = "ready";
    // Check the whole frame, because the limit includes keys and properties. The broker closes the connection for
    // larger frames.
    const frameBytes = send.head.length + send.body.length;
    if (frameBytes > this.#options.wire.maxMessageSize + FRAME_PADDING) queue.drop(send, this.tooBig(frameBytes));
    queue.pump();
  }

  #chunked(
    send: PendingSend,
    body: Uint8Array,
    pieceBytes: number,
    sealed: readonly Sealed[] | undefined,
  ): ChunkedEntry {
    const cut = pieces(body, pieceBytes);
    let [lastAttempt, publishTimeMs] = [0, 0];
    const encode = (index: number, attempt: number): Frame => {
      const source = this.#options.wire.sourceOf(send);
      if (attempt !== lastAttempt) [lastAttempt, publishTimeMs] = [attempt, source.clock.now()];
      const uuid = chunkUuid(send, source, attempt);
      const part: ChunkPart = { uuid, index, count: cut.length, totalBytes: body.length, publishTimeMs };
      const bytes = sealed?.[index]?.bytes ?? (cut[index] as Uint8Array);
      return { head: frameHead(send, bytes, source, part, sealed?.[index]?.seal), body: bytes };
    };
    return new ChunkedEntry(cut.length, encode);
  }
}

const NOTHING = new Uint8Array(0);
/** Number of bytes that AES-GCM adds to a payload. */
const TAG_BYTES = 16;

/**
 * Returns the uuid for the chunks of one attempt to send a message. It is unique because a producer's name is unique on
 * its topic. Consumers recognize this form, and know that the chunks have no other entry of the producer between them.
 */
function chunkUuid(send: PendingSend, source: FrameSource, attempt: number): string {
  const first = `${source.producerName}-${send.sequenceId}`;
  // Make the uuid unique if the application reuses a sequence id. Consumers may still have chunks of the earlier
  // message.
  const uuid = send.order === "rising" ? first : `${first}.${send.index}`;
  return `${uuid}-${attempt}`;
}

function pieces(body: Uint8Array, pieceBytes: number): Uint8Array[] {
  const cut: Uint8Array[] = [];
  for (let from = 0; from < body.length || from === 0; from += Math.max(1, pieceBytes)) {
    cut.push(body.subarray(from, from + pieceBytes));
  }
  return cut;
}
