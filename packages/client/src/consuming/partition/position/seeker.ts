import type { ClientCommand, MessageIdData } from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import type { Connection } from "../../../connection/connection.ts";
import type { Detachment } from "../../../connection/handlers.ts";
import type { Attachment } from "../../../context/attachment.ts";
import { retrying } from "../../../context/retry.ts";
import { PulsarError } from "../../../errors/errors.ts";
import { MessageId } from "../../../messages/message-id.ts";
import type { AckTracker } from "../acknowledging/ack-tracker.ts";
import type { ConsumerWire } from "../wire/consumer-wire.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import type { ReadingPlace } from "./reading-place.ts";
import { isLatest, type StartPosition, seekIdData } from "./start-position.ts";

export interface SeekerParts {
  readonly wire: ConsumerWire;
  readonly acks: AckTracker;
  readonly place: ReadingPlace;
  readonly attachment: Attachment;
  /** Called when a seek fails after the consumer was detached. */
  onInterrupted(): void;
}

/** Moves the consumer of one partition to other positions, one seek at a time. */
export class Seeker {
  readonly #scope: PartitionScope;
  readonly #parts: SeekerParts;
  readonly #request = new SeekRequest();
  /** Pending until the consumer is attached at its new position. */
  #current: Promise<void> | undefined;
  /** Whether an entry has arrived during the latest SEEK command. */
  #hasDropped = false;

  constructor(scope: PartitionScope, parts: SeekerParts) {
    this.#scope = scope;
    this.#parts = parts;
  }

  /** Called for each entry. Returns whether to drop it, because the broker has sent it before a seek in progress. */
  dropsEntry(): boolean {
    if (!this.#request.underway) return false;
    this.#hasDropped = true;
    return true;
  }

  /** Moves the consumer to a position. Resolves once it is attached there. Rejects with a `PulsarError`. */
  async to(position: StartPosition): Promise<void> {
    if (this.#current !== undefined) {
      throw new PulsarError("NotAllowedError", `${this.#scope.topic}: another seek is in progress; await it first`);
    }
    this.#current = this.#move(position);
    try {
      await this.#current;
    } finally {
      this.#current = undefined;
    }
  }

  /** Moves a consumer to its start time while it is being attached, because SUBSCRIBE cannot contain a time. */
  async toTime(time: StartPosition, connection: Connection): Promise<void> {
    const { place } = this.#parts;
    const { topic, consumerId } = this.#scope;
    const { detachment, failure } = await this.#request.run(() =>
      connection.request(`seeking on ${topic}`, (requestId) => seekCommand(consumerId, requestId, time)),
    );
    if (failure !== undefined) throw failure;
    place.onMovedToTime(detachment !== undefined);
    // Fail this attempt if the seek detached the consumer. The next attachment starts at the new position.
    if (detachment !== undefined) throw detachment.error;
  }

  /** Handles a detached consumer if a seek is in progress. Returns false if no seek is in progress. */
  onDetached(detachment: Detachment): boolean {
    return this.#request.onDetached(detachment);
  }

  /**
   * Resolves with the id of the topic's last message and the position of the subscription. The entry id is -1 if the
   * topic is empty.
   */
  async lastMessageId(): Promise<{ last: MessageId; markDelete: MessageIdData | undefined }> {
    const { context, consumer } = this.#scope;
    return retrying(context, async () => {
      await consumer.whenAttached();
      return this.#parts.wire.lastMessageId();
    });
  }

  async #move(position: StartPosition): Promise<void> {
    const start = await this.#lastIfLatest(position);
    await this.#parts.acks.holdDuring(retrying(this.#scope.context, () => this.#seekOnce(start)));
    await this.#parts.attachment.whenAttached();
  }

  /** Replaces an inclusive end of the topic with the id of the last message, which only the broker knows. */
  async #lastIfLatest(position: StartPosition): Promise<StartPosition> {
    if (position.kind !== "id" || !position.inclusive || !isLatest(position.id)) return position;
    const { last } = await this.lastMessageId();
    return { ...position, id: last.entryId < 0 ? MessageId.earliest : last };
  }

  async #seekOnce(position: StartPosition): Promise<void> {
    const { consumer, consumerId } = this.#scope;
    const { wire, place, attachment } = this.#parts;
    await consumer.whenAttached();
    this.#hasDropped = false;
    const { detachment, failure } = await this.#request.run(() =>
      wire.request("seeking on", (requestId) => seekCommand(consumerId, requestId, position)),
    );
    if (failure === undefined) {
      place.onSought(position, detachment !== undefined);
      consumer.onMoved(detachment === undefined);
    } else if (detachment !== undefined) this.#parts.onInterrupted();
    // Only a new attachment brings back the entries that were dropped for the seek:
    // 1. Entries arrive while the seek is under way, and the client drops them.
    // 2. The seek fails, and the broker keeps the attachment.
    // 3. The broker would continue after the dropped entries.
    else if (this.#hasDropped) void consumer.reattach("the seek has failed");
    if (detachment?.migratedToUrl !== undefined) consumer.onMigrated();
    if (detachment !== undefined) attachment.detached(detachment, true);
    if (failure !== undefined) throw failure;
  }
}

/** Returns the SEEK command for a position. */
function seekCommand(consumerId: number, requestId: number, position: StartPosition): ClientCommand {
  const body =
    position.kind === "time"
      ? { consumerId, requestId, messagePublishTime: position.timestampMs }
      : { consumerId, requestId, messageId: seekIdData(position.id, position.inclusive) };
  return { type: CommandType.SEEK, body };
}

/**
 * A SEEK command in progress. The broker detaches the consumer before or after its response. The consumer must not
 * attach again until the seek has ended, because it would continue at its old position.
 */
class SeekRequest {
  #underway = false;
  #detachment: Detachment | undefined;

  /** Whether a seek is in progress, so that arriving messages are from before the seek. */
  get underway(): boolean {
    return this.#underway;
  }

  /** Handles a detached consumer if a seek is in progress. Returns false if no seek is in progress. */
  onDetached(detachment: Detachment): boolean {
    if (!this.#underway) return false;
    this.#detachment ??= detachment;
    return true;
  }

  /** Runs a seek. Returns the detachment that the seek caused, if any, and the error if the seek failed. */
  async run(seek: () => Promise<unknown>): Promise<{ detachment: Detachment | undefined; failure: unknown }> {
    this.#underway = true;
    this.#detachment = undefined;
    let failure: unknown;
    try {
      await seek();
    } catch (error) {
      failure = error;
    }
    this.#underway = false;
    return { detachment: this.#detachment, failure };
  }
}
