import { type BrokerCommand, type Command, decodeBrokerCommand, decodeCommand } from "../gen/pulsar-api.ts";
import { readUint32 } from "./frame-encoder.ts";
import { FRAME_PADDING, MAX_MESSAGE_SIZE_DEFAULT } from "./limits.ts";
import { PartialFrame } from "./partial-frame.ts";
import { Reader } from "./protobufjs.ts";
import { ProtocolError } from "./protocol-error.ts";

/** Receives decoded frames. */
export interface FrameSink<C = Command> {
  /**
   * Called for each complete frame. `entry` contains the checksum, metadata and payload. It is a view of the received
   * bytes: the receiver can keep it, but must not modify it.
   */
  onFrame(command: C, entry: Uint8Array | undefined): void;
}

export interface FrameDecoderOptions {
  /** Maximum `totalSize` of a frame, in bytes. Default: 5 MiB plus 10 KiB, as in Pulsar. */
  frameSizeBytesMax?: number;
}

/** Decodes a stream of bytes with any commands. */
export function createFrameDecoder(sink: FrameSink, options?: FrameDecoderOptions): FrameDecoder<Command> {
  return new FrameDecoder(sink, decodeCommand, options);
}

/** Decodes what a broker sends to a client. A bundle of the client then contains no code for other commands. */
export function createBrokerFrameDecoder(sink: FrameSink<BrokerCommand>): FrameDecoder<BrokerCommand> {
  return new FrameDecoder(sink, decodeBrokerCommand);
}

/**
 * Splits a stream of bytes into frames.
 *
 * A frame within one chunk is a view of that chunk. A frame that spans several chunks is copied once it is complete, so a
 * wrong length costs no memory. `push` throws a `ProtocolError` for an invalid frame, and the stream is unusable afterwards.
 */
export class FrameDecoder<C> {
  readonly #sink: FrameSink<C>;
  readonly #decode: (reader: Reader) => C;
  #frameSizeBytesMax: number;
  readonly #partial = new PartialFrame();
  #wantedBytes = 4;

  constructor(sink: FrameSink<C>, decode: (reader: Reader) => C, options: FrameDecoderOptions = {}) {
    this.#sink = sink;
    this.#decode = decode;
    this.#frameSizeBytesMax = options.frameSizeBytesMax ?? MAX_MESSAGE_SIZE_DEFAULT + FRAME_PADDING;
  }

  /** Number of bytes buffered for an incomplete frame. */
  get bufferedBytes(): number {
    return this.#partial.length;
  }

  /** Changes the maximum `totalSize`, once the peer has sent its `max_message_size`. */
  set frameSizeBytesMax(value: number) {
    this.#frameSizeBytesMax = value;
  }

  push(chunk: Uint8Array): void {
    let offset = 0;
    while (this.#partial.length > 0) {
      // Completes the four bytes of the size first and then the frame, so that no other frame is copied.
      const missing = this.#wantedBytes - this.#partial.length;
      const end = Math.min(offset + missing, chunk.length);
      if (end > offset) {
        this.#partial.add(chunk.subarray(offset, end));
        offset = end;
      }
      if (this.#partial.length < this.#wantedBytes) return;
      this.#cut(this.#partial.take());
    }
    if (offset < chunk.length) this.#cut(offset === 0 ? chunk : chunk.subarray(offset));
  }

  #cut(bytes: Uint8Array): void {
    const reader = Reader.create(bytes);
    let offset = 0;
    while (bytes.length - offset >= 4) {
      const size = 4 + this.#checked(readUint32(bytes, offset));
      if (offset + size > bytes.length) {
        this.#keep(bytes, offset, size);
        return;
      }
      this.#frame(bytes, reader, offset + 4, offset + size);
      offset += size;
    }
    if (offset < bytes.length) this.#keep(bytes, offset, 4);
  }

  #checked(totalSize: number): number {
    if (totalSize > this.#frameSizeBytesMax) {
      throw new ProtocolError(
        "FrameTooLarge",
        `the frame has ${totalSize} bytes, and the limit is ${this.#frameSizeBytesMax}`,
      );
    }
    if (totalSize < 4)
      throw new ProtocolError("InvalidFrame", `the frame has ${totalSize} bytes, and the minimum is 4`);
    return totalSize;
  }

  #keep(bytes: Uint8Array, offset: number, wantedBytes: number): void {
    this.#partial.add(offset === 0 ? bytes : bytes.subarray(offset));
    this.#wantedBytes = wantedBytes;
  }

  #frame(bytes: Uint8Array, reader: Reader, start: number, end: number): void {
    const commandSize = readUint32(bytes, start);
    const commandEnd = start + 4 + commandSize;
    if (commandEnd > end)
      throw new ProtocolError("InvalidFrame", `the command has ${commandSize} bytes, more than its frame`);
    reader.pos = start + 4;
    reader.len = commandEnd;
    let command: C;
    try {
      command = this.#decode(reader);
    } catch (error) {
      throw ProtocolError.from(error);
    }
    this.#sink.onFrame(command, commandEnd === end ? undefined : bytes.subarray(commandEnd, end));
  }
}
