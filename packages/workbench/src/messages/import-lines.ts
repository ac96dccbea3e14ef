import type { Cluster } from "../cluster.ts";
import type { TopicRef } from "../topics/topic-name.ts";
import { LineEncoder } from "./line-encoder.ts";
import { type MessageLine, parseLine } from "./line-parser.ts";
import type { OutgoingMessage } from "./outgoing.ts";
import { isBlank, TextLines } from "./text-lines.ts";
import { TopicSender } from "./topic-sender.ts";

/** A message of a file, with the number of its line. */
export interface NumberedLine {
  readonly number: number;
  readonly line: MessageLine;
}

/**
 * Parses a file with JSON lines. Throws a `TypeError` that names the line if one is invalid.
 * @param onUnknown Called with the name of each member that has no meaning.
 */
export function fromJsonLines(file: Uint8Array, name: string, onUnknown?: (name: string) => void): NumberedLine[] {
  const lines = new TextLines(name);
  return [...lines.push(file), ...lines.end()].flatMap((text, index) => {
    try {
      return isBlank(text) ? [] : parseLine(text as string, onUnknown).map((line) => ({ number: index + 1, line }));
    } catch (error) {
      throw atLine(index + 1, error);
    }
  });
}

export interface ImportOptions {
  /** Stops before the next message is sent. */
  readonly signal?: AbortSignal;
  /** Called now and then with the number of messages that the broker has confirmed. */
  readonly onProgress?: (sent: number) => void;
}

/** Number of messages between two reports of the progress. */
const PROGRESS_STEP = 500;

/** Changes nothing, and resolves with sentences on what an import does with schemas. Rejects with the first invalid line. */
export async function checkLines(cluster: Cluster, topic: TopicRef, lines: readonly NumberedLine[]): Promise<string[]> {
  const notices: string[] = [];
  await using sender = await TopicSender.open(cluster, topic);
  const encoder = await LineEncoder.open(cluster, sender, (notice) => notices.push(notice));
  encoder.wouldRegister = [];
  await encodeAll(encoder, lines);
  const types = encoder.wouldRegister.map(({ type }) => type);
  if (types.length === 0) return notices;
  const schemas = types.length === 1 ? `the ${types[0]} schema` : `${types.length} schemas`;
  return [
    `The import registers ${schemas} of the lines. Clients with an incompatible schema are rejected from then on.`,
    ...(types.length > 1
      ? ["If the topic then rejects one, its values are encoded in the topic's schema, or the import fails."]
      : []),
    ...notices,
  ];
}

/**
 * Sends the messages of a file in order, and resolves with their number and with notices about their schemas. Changes
 * nothing if a line is invalid. Rejects with an error that names the line, and says what was sent and registered.
 */
export async function importLines(
  cluster: Cluster,
  topic: TopicRef,
  lines: readonly NumberedLine[],
  { signal, onProgress }: ImportOptions = {},
): Promise<{ sent: number; notices: string[] }> {
  await checkLines(cluster, topic, lines);
  const notices: string[] = [];
  if (signal?.aborted) return { sent: 0, notices };
  await using sender = await TopicSender.open(cluster, topic);
  try {
    const encoder = await LineEncoder.open(cluster, sender, (notice) => notices.push(notice));
    for (const [index, message] of (await encodeAll(encoder, lines)).entries()) {
      if (index % PROGRESS_STEP === 0) {
        await sender.settled();
        onProgress?.(sender.confirmed);
      }
      if (sender.failure !== undefined || signal?.aborted) break;
      await sender.send(message, lines[index]?.number ?? 0);
    }
    await sender.settled();
    onProgress?.(sender.confirmed);
    if (sender.failure !== undefined) throw atLine(sender.failure.number, sender.failure.error);
    return { sent: sender.confirmed, notices };
  } catch (cause) {
    // Later messages are already on their way when one fails.
    const later = sender.confirmed - lines.filter(({ number }) => number < (sender.failure?.number ?? Infinity)).length;
    const sent = `Sent messages: ${sender.confirmed}${later > 0 ? `, including ${later} after the failed one` : ""}.`;
    throw new Error([`${(cause as Error).message}.`, sent, ...notices].join(" "), { cause });
  }
}

async function encodeAll(encoder: LineEncoder, lines: readonly NumberedLine[]): Promise<OutgoingMessage[]> {
  const messages: OutgoingMessage[] = [];
  for (const { number, line } of lines) {
    try {
      messages.push(await encoder.encode(line));
    } catch (error) {
      throw atLine(number, error);
    }
  }
  return messages;
}

function atLine(number: number, cause: unknown): TypeError {
  return new TypeError(`Line ${number}: ${(cause as Error).message}`, { cause });
}
