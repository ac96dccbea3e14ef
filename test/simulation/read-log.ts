import { type Message, MessageId, type PulsarClient } from "@pulsewire/client";
import type { Simulation } from "@pulsewire/simulator";

const READING_MS_MAX = 300_000;

/**
 * Reads a topic from its start to its current end.
 * @param storageMs Additional time for slow storage.
 */
export async function readLog(
  simulation: Simulation,
  client: PulsarClient,
  topic: string,
  storageMs = 0,
): Promise<Message[]> {
  const messages: Message[] = [];
  const reading = (async () => {
    await using reader = await client.createReader({ topic, startMessageId: MessageId.earliest });
    while (await reader.hasMessageAvailable()) messages.push(await reader.readNext());
  })();
  await simulation.finish(reading, READING_MS_MAX + storageMs);
  return messages;
}

export function textsOf(messages: readonly Message[]): string[] {
  return messages.map((message) => message.text());
}

/** Settings of a broker that keeps all messages. */
export const KEEP_ALL = { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1 } as const;

export function numbered(count: number): string[] {
  return Array.from({ length: count }, (_, i) => `m${i}`);
}
