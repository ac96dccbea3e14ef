import { type ClientCommand, CommandType } from "@pulsewire/protocol";
import { describe } from "../../check-options.ts";
import type { Detachment } from "../../connection/handlers.ts";
import { InvalidConfigurationError } from "../../errors.ts";
import { MessageId } from "../../message-id.ts";
import type { SeekPosition } from "../options/consumer.ts";
import { type StartPosition, seekIdData } from "./start-position.ts";

/** Returns the start position for a seek. Throws `InvalidConfigurationError` if `position` is invalid. */
export function seekStart(position: SeekPosition, inclusive: boolean): StartPosition {
  if (position instanceof MessageId) return { kind: "id", id: position, inclusive };
  const timestampMs =
    typeof position === "number" ? position : position instanceof Date ? position.getTime() : Number.NaN;
  if (Number.isSafeInteger(timestampMs) && timestampMs >= 0) return { kind: "time", timestampMs };
  throw new InvalidConfigurationError(
    `seek accepts a MessageId, a Date or a number of ms since 1970, not ${describe(position)}`,
  );
}

/** Returns the SEEK command for a position. */
export function seekCommand(consumerId: number, requestId: number, position: StartPosition): ClientCommand {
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
export class SeekRequest {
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
