import type { Cluster } from "../cluster.ts";
import { loadProtobuf, protobufFormat } from "../messages/protobuf-format.ts";
import { seenMessage, withWriter } from "../messages/seen-message.ts";
import { CONSOLE_SUBSCRIPTION, RETURNED } from "../topics/own-subscriptions.ts";
import {
  type CursorPlace,
  comparePositions,
  entriesIn,
  entryStates,
  ledgerSizes,
  openRuns,
  type Position,
  positionIn,
} from "../topics/positions.ts";
import type { Addressing, Letter } from "./letter.ts";
import { isReturnedPart, type ReturnedParts, returnedParts } from "./returned-letters.ts";

/** The part of a topic or partition that contains letters which are neither returned nor dismissed. */
export interface Stretch {
  readonly name: string;
  readonly first: Position;
  readonly last: Position;
  readonly cursor: CursorPlace;
  readonly parts: ReturnedParts;
}

const NOTHING_RETURNED: CursorPlace = { markDeletePosition: "", readPosition: "", individuallyDeletedMessages: "" };

/** Resolves with the stretches of those topics or partitions that exist and have open letters. */
export async function stretchesOf(cluster: Cluster, names: readonly string[]): Promise<Stretch[]> {
  return (await Promise.all(names.map((name) => stretchOf(cluster, name)))).flat();
}

async function stretchOf(cluster: Cluster, name: string): Promise<Stretch[]> {
  const stats = await cluster.admin.topics.internalStats(name).catch((error: { status?: number }) => {
    // Brokers delete unused partitions, and keep their topic.
    if (error.status !== 404) throw error;
  });
  if (stats === undefined) return [];
  const returned = stats.cursors[RETURNED];
  const { markDeletePosition, individuallyDeletedMessages } = returned ?? NOTHING_RETURNED;
  const cursor = { ...NOTHING_RETURNED, markDeletePosition, individuallyDeletedMessages };
  const sizes = ledgerSizes(stats);
  const runs = openRuns(sizes, cursor);
  const [first, last] = [positionIn(sizes, runs, 0), positionIn(sizes, runs, entriesIn(runs) - 1)];
  if (first === undefined || last === undefined) return [];
  return [{ name, first, last, cursor, parts: returned === undefined ? {} : await returnedParts(cluster, name) }];
}

/** Reads the open letters of a stretch, oldest first. Changes nothing in the cluster. */
export async function* lettersIn(cluster: Cluster, stretch: Stretch, addressing: Addressing): AsyncGenerator<Letter> {
  const { name, first, last, cursor, parts } = stretch;
  const { autoConsumeSchema, MessageId } = await import("@pulsewire/client");
  const { avroFormat } = await import("../messages/avro-format.ts");
  const client = await cluster.client();
  await using reader = await client.createReader({
    topic: name,
    startMessageId: MessageId.of(first),
    startMessageIdInclusive: true,
    schema: withWriter(autoConsumeSchema(avroFormat, protobufFormat(await loadProtobuf()))),
    subscriptionRolePrefix: CONSOLE_SUBSCRIPTION,
    cryptoFailureAction: "CONSUME",
  });
  const stateOf = entryStates(cursor);
  while (await reader.hasMessageAvailable()) {
    const message = await reader.readNext({ timeoutMs: 10_000 });
    const { messageId } = message;
    if (comparePositions(messageId, last) > 0) return;
    if (stateOf(messageId) === "acknowledged" || isReturnedPart(parts, messageId)) continue;
    const seen = seenMessage(message);
    const source = addressing(seen);
    if (source !== undefined) yield { ...seen, messageId, source };
  }
}
