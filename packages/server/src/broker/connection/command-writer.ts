import { type Command, FrameWriter } from "@pulsewire/protocol";
import { type Channel, microtask } from "@pulsewire/runtime";

/** Copying an entry up to this size costs less than passing it on as a piece of its own. */
const COPIED_BYTES_MAX = 224;

/**
 * Encodes the commands of a connection. A socket gets the frames of one task as one piece, which saves a view and a copy for
 * each frame. Other channels get each frame alone.
 */
export class CommandWriter {
  readonly #frames = new FrameWriter();
  readonly #isSocket: boolean;
  readonly #write: (head: Uint8Array, body?: Uint8Array) => void;
  #isScheduled = false;

  constructor({ transport, copiesBytes }: Channel, write: (head: Uint8Array, body?: Uint8Array) => void) {
    this.#isSocket = copiesBytes === true && transport !== "websocket";
    this.#write = write;
  }

  send(command: Command, entry: Uint8Array | undefined): void {
    const frames = this.#frames;
    const entryBytes = entry?.length ?? 0;
    frames.add(command, entryBytes);
    if (!this.#isSocket || entryBytes > COPIED_BYTES_MAX) {
      this.#write(frames.flush(), entry);
      return;
    }
    if (entry !== undefined) frames.addEntry(entry);
    if (frames.isFull) this.flush();
    else if (!this.#isScheduled) {
      this.#isScheduled = true;
      microtask(this.#onTaskEnd);
    }
  }

  flush(): void {
    if (!this.#frames.isEmpty) this.#write(this.#frames.flush());
  }

  readonly #onTaskEnd = (): void => {
    this.#isScheduled = false;
    this.flush();
  };
}
