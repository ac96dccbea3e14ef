import { type Command, encodeCommand } from "../gen/pulsar-api.ts";
import { writeUint32 } from "./frame-encoder.ts";
import { Writer } from "./protobufjs.ts";

/** Number of bytes after which the next frame starts a new buffer. The last frame then usually still fits in 2 KiB. */
const BUFFER_BYTES = 1920;

/** Encodes many frames faster than `encodeFrame`, because consecutive frames share a buffer. Bytes are never reused. */
export class FrameWriter {
  #writer: Writer = Writer.create();
  #bytes: Uint8Array = this.#writer.buf;
  /** The memory of `#bytes`. Cached because the `buffer` getter is slow. */
  #memory: ArrayBufferLike = this.#bytes.buffer;

  /** Returns the same bytes as `encodeFrame`. */
  encode(command: Command, entrySize = 0): Uint8Array {
    const start = this.#writer.pos;
    const { buf, pos: end } = encodeCommand(command, this.#writer.fixed32(0).fixed32(0));
    writeUint32(buf, start, end - start - 4 + entrySize);
    writeUint32(buf, start + 4, end - start - 8);
    if (buf !== this.#bytes) this.#use(buf);
    const frame = new Uint8Array(this.#memory, buf.byteOffset + start, end - start);
    if (end >= BUFFER_BYTES) {
      this.#writer = Writer.create();
      this.#use(this.#writer.buf);
    }
    return frame;
  }

  #use(bytes: Uint8Array): void {
    this.#bytes = bytes;
    this.#memory = bytes.buffer;
  }
}
