import type { ReceivedMessage, Settlement } from "../partition/intake/received-message.ts";
import type { Lane } from "./key-lanes.ts";

/** A message that is being processed, or that waits for another attempt. */
export class Task {
  /** The latest delivery of the message. */
  message: ReceivedMessage;
  /** The delivery that the application is processing. */
  given: ReceivedMessage;
  /** The lane of the message's key, if messages are ordered by key. */
  readonly lane: Lane<ReceivedMessage> | undefined;
  /** The generation in which the message was received. See `MessageOwner`. */
  generation: number;
  /** `waiting` means that the message waits in this client for its next attempt. */
  stage: "running" | "waiting" | "over" = "running";
  /** The index among the running tasks. */
  index = 0;
  /** Number of earlier attempts for which the message stayed in this client. */
  retries = 0;
  /** Whether the message was received before a seek. A new delivery of it is then processed too. */
  isBeforeSeek = false;
  /** The running call of the application's code. `abort` notifies it that its result is no longer needed. */
  attempt: { abort(reason: unknown): void } | undefined;

  constructor(message: ReceivedMessage, lane: Lane<ReceivedMessage> | undefined) {
    this.message = message;
    this.given = message;
    this.lane = lane;
    this.generation = message.entry.owner.generation;
  }

  /** How the application has settled the message, if it has. */
  get settlement(): Settlement | undefined {
    return this.message.settlement ?? this.given.settlement;
  }

  /** Whether the ack timeout has been cancelled, because the message has waited in this client for another attempt. */
  get isHeld(): boolean {
    return this.retries > 0;
  }

  /** Continues with a new delivery of the message, because the broker expects the result for that one. */
  replaceMessage(message: ReceivedMessage): void {
    this.message = message;
    this.generation = message.entry.owner.generation;
  }
}
