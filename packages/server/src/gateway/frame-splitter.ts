import { type Command, createFrameDecoder, PartialFrame, ProtocolError } from "@pulsewire/protocol";

/** Maximum size of a command without a message, in bytes. Lists of topics can be long. */
const FRAME_BYTES_MAX = 16 * 1024 * 1024;
/** Maximum size of a frame with a message from a broker, whose own limit can exceed that of the gateway. */
export const DELIVERY_BYTES_MAX: number = 256 * 1024 * 1024;
const SIZE_BYTES = 4;

/** Splits a stream into frames, and keeps their original bytes. */
export class FrameSplitter {
  readonly #bytesMax: number;
  readonly #partial = new PartialFrame();
  /** Number of bytes that the next step needs: the size of a frame, or the whole frame. */
  #needed = SIZE_BYTES;

  constructor(bytesMax: number = FRAME_BYTES_MAX) {
    this.#bytesMax = bytesMax;
  }

  get isEmpty(): boolean {
    return this.#partial.length === 0;
  }

  /** Returns the complete frames. Throws a `ProtocolError` for a frame that is too large. */
  push(chunk: Uint8Array): Uint8Array[] {
    // Join the chunks only when the frame is complete. Otherwise, many tiny chunks would be copied again and again.
    if (this.#partial.length > 0 || chunk.length < this.#needed) {
      this.#partial.add(chunk);
      if (this.#partial.length < this.#needed) return [];
      chunk = this.#partial.take();
    }
    const frames: Uint8Array[] = [];
    this.#needed = SIZE_BYTES;
    while (chunk.length >= SIZE_BYTES) {
      const size = new DataView(chunk.buffer, chunk.byteOffset).getUint32(0) + SIZE_BYTES;
      if (size > this.#bytesMax) throw new ProtocolError("FrameTooLarge", `a frame has ${size} bytes`);
      this.#needed = size;
      if (chunk.length < size) break;
      frames.push(chunk.subarray(0, size));
      chunk = chunk.subarray(size);
      this.#needed = SIZE_BYTES;
    }
    if (chunk.length > 0) this.#partial.add(chunk);
    return frames;
  }

  /** Returns the bytes after the last complete frame, and forgets them. */
  take(): Uint8Array {
    this.#needed = SIZE_BYTES;
    return this.#partial.take();
  }
}

/** Decodes the command of a frame. Throws a `ProtocolError` if it is invalid. */
export function commandOf(frame: Uint8Array): Command {
  const commands: Command[] = [];
  createFrameDecoder({ onFrame: (command) => commands.push(command) }, { frameSizeBytesMax: FRAME_BYTES_MAX }).push(
    frame,
  );
  return commands[0] as Command;
}

/** Returns the type of a frame's command without decoding it. The type is always its first field. */
export function typeOf(frame: Uint8Array): number | undefined {
  return frame[8] === 8 ? frame[9] : undefined;
}
