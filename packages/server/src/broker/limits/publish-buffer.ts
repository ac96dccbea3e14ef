/** The reason for a pause while the broker has too many unstored messages. */
export const FULL_PUBLISH_BUFFER = "full publish buffer";

/** A connection that can be paused. */
export interface PublishingConnection {
  readonly readPauses: { add(reason: string): void; remove(reason: string): void };
}

/**
 * Limits the bytes of messages that a broker has received but not stored yet (`maxMessagePublishBufferSizeInMB`). Above
 * the limit, the broker stops reading from all connections until half of the buffer is free.
 */
export class PublishBuffer {
  #bytesMax: number;
  readonly #connections: ReadonlySet<PublishingConnection>;
  #pendingBytes = 0;
  #full = false;

  constructor(bytesMax: number, connections: ReadonlySet<PublishingConnection>) {
    this.#bytesMax = bytesMax;
    this.#connections = connections;
  }

  resize(bytesMax: number): void {
    this.#bytesMax = bytesMax;
    this.add(0);
    this.remove(0);
  }

  add(bytes: number): void {
    this.#pendingBytes += bytes;
    if (this.#full || this.#pendingBytes <= this.#bytesMax) return;
    this.#full = true;
    for (const connection of this.#connections) connection.readPauses.add(FULL_PUBLISH_BUFFER);
  }

  remove(bytes: number): void {
    this.#pendingBytes -= bytes;
    if (!this.#full || this.#pendingBytes > this.#bytesMax / 2) return;
    this.#full = false;
    for (const connection of this.#connections) connection.readPauses.remove(FULL_PUBLISH_BUFFER);
  }

  /** Pauses a new connection if the buffer is full. */
  accept(connection: PublishingConnection): void {
    if (this.#full) connection.readPauses.add(FULL_PUBLISH_BUFFER);
  }
}
