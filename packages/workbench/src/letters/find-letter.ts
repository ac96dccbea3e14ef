import { LETTER } from "@pulsewire/protocol/letters";
import type { Cluster } from "../cluster.ts";
import { type SeenMessage, seenMessage, withWriter } from "../messages/seen-message.ts";
import { CONSOLE_SUBSCRIPTION } from "../topics/own-subscriptions.ts";

/** Number of dead letters to search for the copy of a message. */
const SEARCHED_MAX = 5000;

/** Returns the id that a dead letter contains if it is a copy of another message. */
export function originOf({ properties }: Pick<SeenMessage, "properties">): string | undefined {
  return properties[LETTER.originId] ?? properties[LETTER.oldOriginId];
}

/** Returns whether a dead letter is the copy of a message. Some clients leave out the index in the batch. */
export function isLetterOf(
  letter: Pick<SeenMessage, "properties">,
  { id, ledgerId, entryId, partition }: SeenMessage,
): boolean {
  const origin = originOf(letter);
  return origin !== undefined && (origin === id || origin === `${ledgerId}:${entryId}:${partition}`);
}

/** Resolves with the copy of a message in a dead-letter topic, or with `null` if the topic does not contain it. */
export async function findLetter(cluster: Cluster, topic: string, message: SeenMessage): Promise<SeenMessage | null> {
  const { autoConsumeSchema } = await import("@pulsewire/client");
  const client = await cluster.client();
  // A letter is newer than its message. The time of the cluster can be ahead of this computer's.
  const ageMs = Math.max(1000, Date.now() - message.publishTime + 1000);
  await using reader = await client.createReader({
    // A message that has been removed is simply not found.
    onGap: () => undefined,
    topic,
    startMessageFromRollbackDurationMs: ageMs,
    schema: withWriter(autoConsumeSchema()),
    subscriptionRolePrefix: CONSOLE_SUBSCRIPTION,
  });
  for (let i = 0; i < SEARCHED_MAX && (await reader.hasMessageAvailable()); i++) {
    const letter = seenMessage(await reader.readNext({ timeoutMs: 10_000 }));
    if (isLetterOf(letter, message)) return letter;
  }
  return null;
}
