import { isDate } from "@pulsewire/runtime";
import { InvalidConfigurationError } from "../../../errors/errors.ts";
import { MessageId } from "../../../messages/message-id.ts";
import { describe } from "../../../options/check-options.ts";
import type { SeekFunction, SeekPosition } from "../../options/consumer.ts";
import type { PartitionConsumer } from "../../partition/partition-consumer.ts";
import {
  AT_EARLIEST,
  isEarliest,
  isLatest,
  positionAt,
  type StartPosition,
} from "../../partition/position/start-position.ts";

/** Returns the partition of a message id. */
export type OwnerOf = (id: MessageId) => PartitionConsumer;

/** Returns the partitions that a call of `seek` moves, with their new positions. */
export function seekTargets(
  partitions: readonly PartitionConsumer[],
  position: SeekPosition | SeekFunction,
  inclusive: boolean,
  ownerOf: OwnerOf,
): [PartitionConsumer, StartPosition][] {
  if (typeof position === "function") {
    return partitions.flatMap((partition) => {
      const own = position(partition.topic);
      return own === undefined ? [] : [[partition, seekStart(own, inclusive)]];
    });
  }
  const start = seekStart(position, inclusive);
  const everywhere = start.kind === "time" || isEarliest(start.id) || isLatest(start.id);
  const moved = everywhere ? partitions : [ownerOf(start.id)];
  if (moved[0]?.options.returnsTo !== undefined) {
    throw new InvalidConfigurationError(
      "seek cannot go to a returned letter, whose id is that of a copy; seek to a time",
    );
  }
  return moved.map((partition) => [partition, start]);
}

/** Returns where a reader starts in a segment of a scalable topic after a call of `seek`. */
export function startOfSegment(
  segment: string,
  position: SeekPosition | SeekFunction,
  inclusive: boolean,
): StartPosition {
  const own = typeof position === "function" ? position(segment) : position;
  if (own === undefined) return AT_EARLIEST;
  const start = seekStart(own, inclusive);
  if (start.kind === "time") return start;
  if (isLatest(start.id) && inclusive) {
    throw new InvalidConfigurationError(
      "seek cannot find the last message of a scalable topic, which can be in any segment",
    );
  }
  if (typeof position === "function" || isEarliest(start.id) || isLatest(start.id)) return start;
  throw new InvalidConfigurationError(
    "on a scalable topic, seek needs a function that returns the message id for each segment",
  );
}

/** Returns the start position for a seek. Throws `InvalidConfigurationError` if `position` is invalid. */
function seekStart(position: SeekPosition, inclusive: boolean): StartPosition {
  if (position instanceof MessageId) return positionAt(position, inclusive);
  const timestampMs = typeof position === "number" ? position : isDate(position) ? position.getTime() : Number.NaN;
  if (Number.isSafeInteger(timestampMs) && timestampMs >= 0) return { kind: "time", timestampMs };
  throw new InvalidConfigurationError(
    `seek accepts a MessageId, a Date or a number of ms since 1970, not ${describe(position)}`,
  );
}
