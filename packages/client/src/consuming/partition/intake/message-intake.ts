import type { CommandMessage } from "@pulsewire/protocol";
import type { LatestSchema } from "../../../context/latest-schema.ts";
import { PulsarError } from "../../../errors/errors.ts";
import {
  BrokenEntryError,
  type EntryOrigin,
  messageBytesOf,
  permitsOf,
  type ReceivedEntry,
  receiveEntry,
} from "../entries/entry-reader.ts";
import { valueReaderOf } from "../entries/value-reader.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import { BrokenEntries, type BrokenEntriesParts } from "./broken-entries.ts";
import { EntryOpener, type EntryOpenerParts } from "./entry-opener.ts";
import { MessageDelivery, type MessageDeliveryParts } from "./message-delivery.ts";
import { UncompressGate } from "./uncompress-gate.ts";

export type MessageIntakeParts = BrokenEntriesParts &
  MessageDeliveryParts &
  Pick<EntryOpenerParts, "splitBatches" | "gaps"> & {
    /** Follows the position, unless the topic is not persistent. */
    readonly guard: { onEntry(entry: ReceivedEntry): void } | undefined;
  };

/**
 * Turns the entries that the broker pushes for one partition into messages for the application, in order:
 *
 *     MessageIntake → EntryOpener → MessageDelivery → receiver queue
 */
export class MessageIntake {
  readonly #scope: PartitionScope;
  readonly #parts: MessageIntakeParts;
  readonly #gate: UncompressGate;
  readonly #broken: BrokenEntries;
  readonly #recentStrings: string[] = [];
  readonly #origin: EntryOrigin;
  readonly opener: EntryOpener;

  constructor(scope: PartitionScope, parts: MessageIntakeParts) {
    this.#scope = scope;
    this.#parts = parts;
    const { context, topic, partition, consumer, sink } = scope;
    this.#gate = new UncompressGate(context.receiveMemory, sink);
    this.#broken = new BrokenEntries(scope, parts);
    const origin = { owner: consumer, topic, partition, values: undefined };
    this.#origin = origin;
    const delivery = new MessageDelivery(scope, parts, this.#broken, origin);
    this.opener = new EntryOpener(scope, { gate: this.#gate, origin, delivery, ...parts });
  }

  /** Forgets the schema versions, because a topic that was created again numbers its own. `latest` has just been loaded. */
  onAttaching(latest: LatestSchema | undefined): void {
    const { context, options, consumer } = this.#scope;
    this.#origin.values = valueReaderOf(context, options.schema, consumer, latest);
  }

  /**
   * Accepts an entry from the broker. `stale` means that the broker sent the entry before it processed a seek or a
   * redelivery request.
   */
  receive(command: CommandMessage, bytes: Uint8Array, stale: boolean): void {
    const { permits } = this.#parts;
    if (!permits.onEntry()) {
      this.#endConnection();
      return;
    }
    let entry: ReceivedEntry;
    try {
      entry = receiveEntry(command, bytes, this.#recentStrings);
    } catch (error) {
      const taken = error instanceof BrokenEntryError ? error.permits : 1;
      permits.onReceived(taken);
      this.#broken.handle(command, error, taken);
      return;
    }
    if (!stale && !this.#isInPlace(entry)) return;
    if (!stale) this.#parts.guard?.onEntry(entry);
    const messages = permitsOf(entry);
    permits.onReceived(messages);
    permits.onSize(messageBytesOf(entry));
    if (stale) {
      permits.onReleased(messages);
      this.#scope.consumer.demand();
    } else this.opener.push(entry);
  }

  /** Whether an entry is kept compressed until the application receives messages. */
  get heldBack(): boolean {
    return this.#gate.waits;
  }

  /** Whether entries are being opened. */
  get busy(): boolean {
    return this.opener.busy && !this.heldBack;
  }

  /** Called when the application starts to wait for a message. */
  onAwaited(): void {
    this.#gate.onMemoryFreed();
  }

  /**
   * Returns whether the entry is at the expected position. If the broker has lost the position, subscribes again and
   * returns false.
   */
  #isInPlace({ parsed: { metadata, brokerEntryMetadata } }: ReceivedEntry): boolean {
    if (this.#parts.place.onEntry(brokerEntryMetadata?.brokerTimestamp ?? metadata.publishTime)) return true;
    void this.#scope.consumer.reattach("the broker lost the position to read from");
    return false;
  }

  /** Closes the connection of a broker that ignores permits, because its messages would fill the memory. */
  #endConnection(): void {
    const { context, topic } = this.#scope;
    const { connection } = this.#parts.wire;
    if (connection === undefined) return;
    const detail = `${topic}: the broker sends messages without permits`;
    context.logger.error(`${detail}; closing the connection`);
    connection.fail(new PulsarError("ProtocolViolation", detail, { retryable: true }));
  }
}
