import type { Cluster } from "../cluster.ts";
import type { TopicRef } from "../topics/topic-name.ts";
import { LineEncoder } from "./line-encoder.ts";
import { type MessageLine, parseLine } from "./line-parser.ts";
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
      throw new TypeError(`Line ${index + 1}: ${(error as Error).message}`);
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

/**
 * Sends the messages of a file in order, and resolves with their number and with notices about their schemas. Rejects with
 * an error that names the line. Sends nothing if a value does not fit.
 */
export async function importLines(
  cluster: Cluster,
  topic: TopicRef,
  lines: readonly NumberedLine[],
  { signal, onProgress }: ImportOptions = {},
): Promise<{ sent: number; notices: string[] }> {
  const notices: string[] = [];
  await using sender = await TopicSender.open(cluster, topic.name);
  const encoder = await LineEncoder.open(cluster, sender, (notice) => notices.push(notice));
  const failed = (number: number, cause: unknown): Error => {
    // Later messages are already on their way when one fails.
    const later = sender.confirmed - lines.filter((line) => line.number < number).length;
    const sent = `Sent messages: ${sender.confirmed}${later > 0 ? `, including ${later} after the failed one` : ""}`;
    return new Error(`Line ${number}: ${(cause as Error).message}. ${sent}`, { cause });
  };
  const messages = [];
  for (const { number, line } of lines) {
    try {
      messages.push({ number, message: await encoder.encode(line) });
    } catch (error) {
      throw failed(number, error);
    }
  }
  for (const [index, { number, message }] of messages.entries()) {
    if (index % PROGRESS_STEP === 0) {
      await sender.settled();
      onProgress?.(sender.confirmed);
    }
    if (sender.failure !== undefined || signal?.aborted) break;
    await sender.send(message, number);
  }
  await sender.settled();
  onProgress?.(sender.confirmed);
  if (sender.failure !== undefined) throw failed(sender.failure.number, sender.failure.error);
  return { sent: sender.confirmed, notices };
}
