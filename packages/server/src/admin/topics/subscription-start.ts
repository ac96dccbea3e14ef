import { type Bits64, EARLIEST, LATEST, type MessageIdData } from "@pulsewire/protocol";
import type { SeekTarget } from "../../broker/topic/topic.ts";
import type { Position } from "../../managed-ledger/index.ts";
import type { AdminTopic, SubscriptionStart } from "../admin-context.ts";
import { AdminError } from "../admin-error.ts";
import { isRecord } from "../request-body.ts";

/** Parses a position: `"latest"`, `"earliest"`, or a message id as JSON. Missing numbers are 0. */
export function startOf(body: unknown): SubscriptionStart {
  if (body === undefined || body === "latest") return "latest";
  if (body === "earliest") return "earliest";
  const [ledgerId, entryId] = isRecord(body) ? [body.ledgerId ?? 0, body.entryId ?? 0].map(Number) : [];
  if (ledgerId === undefined || entryId === undefined || Number.isNaN(ledgerId + entryId)) {
    throw new AdminError(400, "A position must be a JSON object with ledgerId and entryId");
  }
  if (ledgerId < 0) return "earliest";
  return ledgerId > Number.MAX_SAFE_INTEGER ? "latest" : { ledgerId, entryId };
}

/**
 * Parses the target of a cursor reset: a message, or the position after that message if `excluded` is set. Earlier
 * messages of the same batch count as acknowledged.
 * @param after Returns the position after an entry. Default: that of the next entry, which can be in a later ledger.
 */
export async function seekTargetOf(
  topic: AdminTopic,
  body: unknown,
  after: (entry: Position) => Position = (entry) => topic.ledger.nextPosition(entry),
): Promise<SeekTarget> {
  const start = startOf(body);
  if (start === "earliest") return { kind: "id", messageId: EARLIEST };
  if (start === "latest") return { kind: "id", messageId: LATEST };
  const { batchIndex, excluded } = body as Record<string, unknown>;
  const batchSize = (await topic.ledger.readEntry(start))?.messageCount ?? 0;
  const index = Number(batchIndex ?? -1);
  if (index < 0 || index >= batchSize) return at(excluded === true ? after(start) : start);
  const first = excluded === true ? index + 1 : index;
  if (first === 0) return at(start);
  if (first === batchSize) return at(after(start));
  return at(start, { batchSize, ackSet: messagesFrom(first, batchSize) });
}

function at(position: Position, part: Partial<MessageIdData> = {}): SeekTarget {
  const { ledgerId, entryId } = position;
  return { kind: "id", messageId: { ledgerId, entryId, ...part } };
}

/** Returns the ack set of a batch in which only the messages from `first` on are unacknowledged. */
function messagesFrom(first: number, batchSize: number): Bits64[] {
  const words = new Uint32Array(2 * Math.ceil(batchSize / 64));
  for (let i = first; i < batchSize; i++) words[i >>> 5] = (words[i >>> 5] as number) | (1 << (i & 31));
  return Array.from({ length: words.length / 2 }, (_, i) => ({
    low: words[2 * i] as number,
    high: words[2 * i + 1] as number,
  }));
}
