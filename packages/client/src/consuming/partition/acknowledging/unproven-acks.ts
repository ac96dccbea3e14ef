import type { MessageIdData } from "@pulsewire/protocol";
import type { Connection } from "../../../connection/connection.ts";

/** Maximum number of acknowledgements to repeat. */
const REPEATS_MAX = 2000;

/**
 * The latest acknowledgements of an attachment that no answered ping has proved. Without their repetition, a call that
 * blocks the event loop would never end its message:
 *
 * 1. The call blocks for so long that the broker closes the silent connection.
 * 2. The call returns, and the client writes the acknowledgement before it notices the close.
 * 3. The broker delivers the message again.
 */
export class UnprovenAcks {
  /** Those of a lost connection, until they are sent or forgotten. They have probably arrived, so no close waits for them. */
  repeats: MessageIdData[] = [];
  #connection: Connection | undefined;
  #ids: MessageIdData[] = [];
  /** The `writtenBytes` of the connection before each id. */
  #positions: number[] = [];

  /** Call it before the ids are written. */
  onSending(connection: Connection, ids: readonly MessageIdData[]): void {
    this.#connection = connection;
    for (const id of ids) {
      this.#ids.push(id);
      this.#positions.push(connection.writtenBytes);
    }
    if (this.#ids.length < 2 * REPEATS_MAX) return;
    this.#ids = this.#ids.slice(-REPEATS_MAX);
    this.#positions = this.#positions.slice(-REPEATS_MAX);
  }

  /** Called when the attachment ends. An orderly end can be a rewind, which a repetition would undo. */
  onEnded(isOrderly: boolean): void {
    const provenBytes = this.#connection?.provenBytes ?? 0;
    const lost = isOrderly ? [] : this.#ids.filter((_, at) => (this.#positions[at] as number) >= provenBytes);
    this.repeats = [...this.repeats, ...lost].slice(-REPEATS_MAX);
    this.#connection = undefined;
    this.#ids = [];
    this.#positions = [];
  }

  clear(): void {
    this.onEnded(true);
    this.repeats = [];
  }
}
