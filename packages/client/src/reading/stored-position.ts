// The text of `reader.position`: `pw1.<body>.<checksum>`. Applications store it, so later releases must read it.
// The body is the JSON `[topic, ...partitions]` in base64 for URLs, and the checksum is its Murmur3 hash in base 36.
import { murmur3Hash } from "@pulsewire/protocol";
import { fromAnyBase64 } from "@pulsewire/runtime";
import {
  isEarliest,
  isLatest,
  type Positions,
  type StartPosition,
  type Witness,
} from "../consuming/partition/position/start-position.ts";
import { InvalidConfigurationError } from "../errors/errors.ts";
import { MessageId } from "../messages/message-id.ts";

/** A number is a publish time. `end` is the end of a sealed segment. */
type StoredStart =
  | "earliest"
  | "end"
  | number
  | [
      ledgerId: number,
      entryId: number,
      batchIndex: number,
      batchSize: number,
      inclusive: number,
      ...firstChunk: number[],
    ];
/** -1 stands for a missing fingerprint. */
type StoredWitness = [ledgerId: number, entryId: number, fingerprint: number, lastAtMs?: number];
type StoredPartition = [index: number, start: StoredStart, witness?: StoredWitness];

/** @param known The JSON of starts that earlier calls have seen. Between two messages, only one partition moves. */
export function formatPosition(
  topic: string,
  positions: Positions,
  known: WeakMap<StartPosition, string> = new WeakMap(),
): string {
  let json = JSON.stringify(topic);
  for (const [index, start] of positions) {
    const text = known.getOrInsertComputed(
      start,
      () =>
        JSON.stringify(storedStart(start)) + (start.witness ? `,${JSON.stringify(storedWitness(start.witness))}` : ""),
    );
    json += `,[${index},${text}]`;
  }
  const base64 = new TextEncoder().encode(`[${json}]`).toBase64();
  const body = base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return `pw1.${body}.${checksumOf(body)}`;
}

/** Throws `InvalidConfigurationError` unless the text is a position of the topic. */
export function parsePosition(text: string, topic: string): Positions {
  // Editors and shells add a byte order mark or a line break to a file.
  const [version = "", body = "", checksum, surplus] = text.trim().split(".", 4);
  if (/^pw([2-9]|[1-9]\d+)$/.test(version)) {
    throw new InvalidConfigurationError("startPosition was written by a later version of the client; update this one");
  }
  if (version !== "pw1" || surplus !== undefined || checksum !== checksumOf(body)) throw damaged();
  const [own, ...partitions] = decoded(body);
  if (typeof own !== "string" || !partitions.every(isPartition)) throw damaged();
  if (own !== topic) {
    throw new InvalidConfigurationError(`startPosition belongs to the topic ${JSON.stringify(own)}, not to ${topic}`);
  }
  if (topic.startsWith("non-persistent://")) {
    throw new InvalidConfigurationError(`startPosition needs a persistent topic, because ${topic} stores no messages`);
  }
  return new Map(
    partitions.map(([index, start, witness]) => [
      index,
      { ...startOf(start, index), witness: witness && witnessOf(witness) },
    ]),
  );
}

function storedStart(start: StartPosition): StoredStart {
  if (start.kind === "time") return Math.floor(start.timestampMs);
  if (isEarliest(start.id)) return "earliest";
  if (isLatest(start.id)) return "end";
  const { ledgerId, entryId, batchIndex, batchSize, chunks: [first] = [] } = start.id;
  return [
    ledgerId,
    entryId,
    batchIndex,
    batchSize,
    Number(start.inclusive),
    ...(first ? [first.ledgerId, first.entryId] : []),
  ];
}

function startOf(stored: StoredStart, partition: number): StartPosition {
  if (typeof stored === "number") return { kind: "time", timestampMs: stored };
  if (typeof stored === "string")
    return { kind: "id", id: stored === "end" ? MessageId.latest : MessageId.earliest, inclusive: false };
  const [ledgerId, entryId, batchIndex, batchSize, inclusive, firstLedgerId, firstEntryId = 0] = stored;
  const first = firstLedgerId === undefined ? undefined : { ledgerId: firstLedgerId, entryId: firstEntryId };
  const chunks = first && [first, { ledgerId, entryId }];
  const id = new MessageId(ledgerId, entryId, partition, batchIndex, batchSize, undefined, chunks);
  return { kind: "id", id, inclusive: inclusive === 1 };
}

function storedWitness({ ledgerId, entryId, fingerprint = -1, lastAtMs }: Witness): StoredWitness {
  return lastAtMs === undefined
    ? [ledgerId, entryId, fingerprint]
    : [ledgerId, entryId, fingerprint, Math.floor(lastAtMs)];
}

function witnessOf([ledgerId, entryId, fingerprint, lastAtMs]: StoredWitness): Witness {
  return { ledgerId, entryId, fingerprint: fingerprint < 0 ? undefined : fingerprint, lastAtMs };
}

function decoded(body: string): unknown[] {
  try {
    return [...JSON.parse(new TextDecoder().decode(fromAnyBase64(body)))];
  } catch {
    throw damaged();
  }
}

function isPartition(value: unknown): value is StoredPartition {
  if (!Array.isArray(value)) return false;
  const [index, start, witness] = value as unknown[];
  const isStart = start === "earliest" || start === "end" || isNumber(start) || areNumbers(start, [5, 7]);
  return isNumber(index) && isStart && (witness === undefined || areNumbers(witness, [3, 4]));
}

function areNumbers(value: unknown, lengths: readonly number[]): boolean {
  return Array.isArray(value) && lengths.includes(value.length) && value.every(isNumber);
}

function isNumber(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= -1;
}

function checksumOf(body: string): string {
  return murmur3Hash(body).toString(36);
}

function damaged(): InvalidConfigurationError {
  return new InvalidConfigurationError("startPosition is damaged or is not a position; pass reader.position unchanged");
}
