import { type CommandSubscribe, CommandSubscribeInitialPosition, type MessageIdData } from "@pulsewire/protocol";
import { EARLIEST_POSITION, type ManagedLedger, type Position } from "../../../managed-ledger/index.ts";
import type { InitialPosition } from "../../../managed-ledger/managed-ledger.ts";
import { comparePositions } from "../../../managed-ledger/position.ts";
import { rejectSearch } from "../to-broker-error.ts";
import type { SeekTarget, SubscribeRequest } from "../topic.ts";
import type { MessagePosition, VisibleLog } from "../topic-feature.ts";

/** Ledger or entry ids from this value on stand for `MessageId.latest`, which uses Java's largest long. */
export const LATEST_FROM: number = 2 ** 62;

/** Returns the position of a message id. Replaces `earliest` and `latest` with the topic's current positions. */
export function positionOfId(ledger: ManagedLedger, id: MessageIdData): Position {
  if (id.ledgerId >= LATEST_FROM || id.entryId >= LATEST_FROM) return ledger.nextPosition(ledger.lastConfirmed);
  if (id.ledgerId < 0) return ledger.firstPosition;
  return { ledgerId: id.ledgerId, entryId: Math.max(id.entryId, 0) };
}

export function positionOfTarget(ledger: ManagedLedger, target: SeekTarget): Position | Promise<Position> {
  return target.kind === "id" ? positionOfId(ledger, target.messageId) : ledger.positionAtTime(target.publishTimeMs);
}

/** Returns where a durable subscription starts if it does not exist. */
export function startOfSubscription({ command, restoredAt }: SubscribeRequest): InitialPosition {
  return command.initialPosition === CommandSubscribeInitialPosition.Earliest ? "earliest" : (restoredAt ?? "latest");
}

/**
 * Returns the initial position of a reader's cursor. With a start id, it is directly before the entry of that id. The
 * batch index does not matter, because the client itself skips the earlier messages of the batch. Without a start id,
 * or with one beyond the end, the command's `initialPosition` applies.
 */
export async function startOfReader(
  ledger: ManagedLedger,
  command: CommandSubscribe,
  nowMs: number,
): Promise<Position> {
  const rollbackSec = command.startMessageRollbackDurationSec ?? 0;
  if (rollbackSec > 0) return before(await ledger.positionAtTime(nowMs - rollbackSec * 1000).catch(rejectSearch));
  const id = command.startMessageId;
  if (id !== undefined && id.ledgerId < LATEST_FROM) {
    const start = id.ledgerId < 0 ? EARLIEST_POSITION : before(positionOfId(ledger, id));
    if (comparePositions(start, ledger.lastConfirmed) <= 0) return start;
  }
  return command.initialPosition === CommandSubscribeInitialPosition.Earliest
    ? EARLIEST_POSITION
    : ledger.lastConfirmed;
}

/** Returns whether a reader starts at a certain message, for example after the last one that it has received. */
export function continuesReading({ durable, startMessageId }: CommandSubscribe): boolean {
  return durable === false && startMessageId !== undefined && startMessageId.ledgerId < LATEST_FROM;
}

function before(position: Position): Position {
  return { ledgerId: position.ledgerId, entryId: position.entryId - 1 };
}

/** Finds the last message that consumers can receive. It can be followed by many markers and aborted messages. */
export class LastMessageSearch {
  readonly #ledger: ManagedLedger;
  readonly #visible: VisibleLog;
  #last: { searchedFrom: Position; found: Position } | undefined;

  constructor(ledger: ManagedLedger, visible: VisibleLog) {
    this.#ledger = ledger;
    this.#visible = visible;
  }

  /** Returns the position -1:-1 if no such message is stored. */
  async find(): Promise<MessagePosition> {
    const searchedFrom = this.#visible.maxReadPosition;
    for (let at = searchedFrom; at.entryId >= 0; at = this.#ledger.previousPosition(at)) {
      // Continue at the result of the last search, so that no hidden entry is read twice.
      const last = this.#last;
      if (last !== undefined && comparePositions(at, last.searchedFrom) <= 0 && comparePositions(at, last.found) > 0)
        at = last.found;
      const entry = await this.#ledger.readEntry(at);
      if (entry === undefined) break;
      const { markerType, numMessagesInBatch } = entry.metadata;
      if (markerType !== undefined || this.#visible.isAborted(entry)) continue;
      this.#last = { searchedFrom, found: at };
      return { position: entry, batchIndex: numMessagesInBatch === undefined ? -1 : numMessagesInBatch - 1 };
    }
    return { position: EARLIEST_POSITION, batchIndex: -1 };
  }
}
