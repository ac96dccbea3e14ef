import type { Cluster } from "../cluster.ts";
import { copyOf, type OutgoingMessage, sendAll } from "../messages/outgoing.ts";
import { type SeenMessage, seenMessage, withWriter } from "../messages/seen-message.ts";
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
import { parseTopic, partitionNames, type TopicRef } from "../topics/topic-name.ts";
import { originOf } from "./find-letter.ts";
import { LetterSchemas } from "./letter-schemas.ts";

/** Properties that describe why a message is a dead letter. The returned message does not have them. */
const LETTER_PROPERTIES =
  /^(REAL_TOPIC|REAL_SUBSCRIPTION|ORIGIN_MESSAGE_ID|ORIGIN_MESSAGE_IDY_TIME|RECONSUMETIMES|DELAY_TIME|EXCEPTION)$/;

/** Returns the topic that a letter came from, or undefined if it does not say so. */
export function sourceOf(letter: SeenMessage): TopicRef | undefined {
  const { REAL_TOPIC: name = "" } = letter.properties;
  return name === "" || originOf(letter) === undefined ? undefined : parseTopic(name);
}

/**
 * Returns whether a letter came from the namespace of its dead-letter topic. Any producer can write another topic into a
 * letter, which the console would then send with the rights of its user.
 */
export function isFromHere(letter: SeenMessage, { namespace }: TopicRef): boolean {
  return sourceOf(letter)?.namespace === namespace;
}

/** Returns whether "Return all" includes a letter. */
function isReturnable(letter: SeenMessage, topic: TopicRef): boolean {
  return isFromHere(letter, topic) && letter.content.kind !== "encrypted";
}

/** The part of a partition that contains letters which are neither returned nor dismissed. */
interface Stretch {
  readonly name: string;
  readonly first: Position;
  readonly last: Position;
  readonly cursor: CursorPlace;
}

/** The letters of a topic that are neither returned nor dismissed. */
export interface OpenLetters {
  readonly total: number;
  /** The number of letters that `returnAll` returns. */
  readonly returnable: number;
  /** The oldest letters, as many as a page can keep. */
  readonly oldest: readonly SeenMessage[];
  readonly stretches: readonly Stretch[];
}

/** Number of letters that a page keeps, and their total size in bytes. */
const KEPT_MAX = 2000;
const KEPT_BYTES_MAX = 64 * 1024 * 1024;

const NOTHING_RETURNED: CursorPlace = { markDeletePosition: "", readPosition: "", individuallyDeletedMessages: "" };

async function stretchOf({ admin }: Cluster, name: string): Promise<Stretch[]> {
  const stats = await admin.topics.internalStats(name);
  const { markDeletePosition, individuallyDeletedMessages } = stats.cursors[RETURNED] ?? NOTHING_RETURNED;
  const cursor = { ...NOTHING_RETURNED, markDeletePosition, individuallyDeletedMessages };
  const sizes = ledgerSizes(stats);
  const runs = openRuns(sizes, cursor);
  const [first, last] = [positionIn(sizes, runs, 0), positionIn(sizes, runs, entriesIn(runs) - 1)];
  return first === undefined || last === undefined ? [] : [{ name, first, last, cursor }];
}

/** Reads and counts the open letters of a topic. Resolves with `before` if nothing has changed since. */
export async function findOpenLetters(
  cluster: Cluster,
  topic: TopicRef,
  partitions: number,
  signal: AbortSignal,
  before: OpenLetters | undefined,
): Promise<OpenLetters> {
  const stretches = (
    await Promise.all(partitionNames(topic, partitions).map((name) => stretchOf(cluster, name)))
  ).flat();
  if (before !== undefined && JSON.stringify(stretches) === JSON.stringify(before.stretches)) return before;
  const oldest: SeenMessage[] = [];
  let [total, returnable, bytes] = [0, 0, 0];
  for (const stretch of stretches) {
    for await (const letter of lettersIn(cluster, stretch)) {
      signal.throwIfAborted();
      total++;
      if (isReturnable(letter, topic)) returnable++;
      if (oldest.length < KEPT_MAX && bytes < KEPT_BYTES_MAX) oldest.push(letter);
      bytes += letter.data.length;
    }
  }
  return { total, returnable, oldest, stretches };
}

/** Reads the open letters of a stretch, oldest first. */
async function* lettersIn(cluster: Cluster, { name, first, last, cursor }: Stretch): AsyncGenerator<SeenMessage> {
  const { autoConsumeSchema, MessageId } = await import("@pulsewire/client");
  const { protobufFormat } = await import("@pulsewire/client/protobuf");
  const { avroFormat } = await import("../messages/avro-format.ts");
  const client = await cluster.client();
  await using reader = await client.createReader({
    topic: name,
    startMessageId: MessageId.of(first),
    startMessageIdInclusive: true,
    schema: withWriter(autoConsumeSchema(avroFormat, protobufFormat())),
    subscriptionRolePrefix: CONSOLE_SUBSCRIPTION,
    cryptoFailureAction: "CONSUME",
  });
  const stateOf = entryStates(cursor);
  while (await reader.hasMessageAvailable()) {
    const letter = seenMessage(await reader.readNext({ timeoutMs: 10_000 }));
    if (comparePositions(letter, last) > 0) return;
    if (sourceOf(letter) !== undefined && stateOf(letter) !== "acknowledged") yield letter;
  }
}

/** Number of letters that are sent before they are acknowledged. */
const SENT_AT_ONCE = 100;

/**
 * Returns the letters that were counted as returnable, oldest first. Leaves out those that have arrived or were returned
 * since. Rejects as `returnLetters` does.
 */
export async function returnAll(cluster: Cluster, topic: TopicRef, { stretches }: OpenLetters): Promise<void> {
  const schemas = new LetterSchemas(cluster);
  for (const counted of stretches) {
    const [now] = await stretchOf(cluster, counted.name);
    if (now === undefined) continue;
    let some: SeenMessage[] = [];
    for await (const letter of lettersIn(cluster, { ...now, last: counted.last })) {
      // Keep a batch together, because some brokers only remember that all of it is acknowledged.
      if (some.length >= SENT_AT_ONCE && letter.batchIndex <= 0) {
        await returnLetters(cluster, topic, some, schemas);
        some = [];
      }
      if (isReturnable(letter, topic)) some.push(letter);
    }
    await returnLetters(cluster, topic, some, schemas);
  }
}

/**
 * Sends letters to the topics that they came from, in the given order. Acknowledges them on a subscription of the console,
 * so that they are not returned twice. Rejects if a letter cannot be sent; earlier ones can then already be returned.
 */
export async function returnLetters(
  cluster: Cluster,
  topic: TopicRef,
  letters: readonly SeenMessage[],
  schemas: LetterSchemas = new LetterSchemas(cluster),
): Promise<void> {
  const bySource = new Map<string, { own: SeenMessage[]; originals: OutgoingMessage[] }>();
  for (const letter of letters) {
    const source = sourceOf(letter);
    if (source === undefined) throw new TypeError(`Message ${letter.id} does not name the topic that it came from`);
    const group = bySource.get(source.name) ?? { own: [], originals: [] };
    bySource.set(source.name, group);
    group.own.push(letter);
    group.originals.push(await originalOf(letter, source, schemas));
  }
  for (const [name, { own, originals }] of bySource) {
    await sendAll(cluster, parseTopic(name) as TopicRef, originals);
    await dismissLetters(cluster, topic, own);
  }
}

/** Acknowledges letters on the subscription of the console, so that its list does not contain them any more. */
export async function dismissLetters(
  cluster: Cluster,
  topic: TopicRef,
  letters: readonly SeenMessage[],
): Promise<void> {
  const { admin } = cluster;
  const client = await cluster.client();
  const { MessageId } = await import("@pulsewire/client");
  const names = await admin.subscriptions.list(topic.name);
  if (!names.includes(RETURNED)) await admin.subscriptions.create(topic.name, RETURNED, "earliest");
  await using consumer = await client.subscribe({
    topic: topic.name,
    subscription: RETURNED,
    type: "Shared",
    receiverQueueSize: 1,
    ackReceiptEnabled: true,
    cryptoFailureAction: "CONSUME",
  });
  const acknowledging = letters.map(({ ledgerId, entryId, partition, batchIndex, batchSize, topic: from }) =>
    consumer.acknowledge(MessageId.of({ ledgerId, entryId, partition, batchIndex, batchSize, topic: from })),
  );
  await Promise.all(acknowledging);
}

/** Returns the message as it was before it became a dead letter. */
async function originalOf(letter: SeenMessage, source: TopicRef, schemas: LetterSchemas): Promise<OutgoingMessage> {
  const copy = copyOf(letter);
  const own = Object.entries(letter.properties).filter(([name]) => !LETTER_PROPERTIES.test(name));
  const schema = copy.schema === null ? await schemas.of(letter, source) : copy.schema;
  return { ...copy, schema, properties: Object.fromEntries(own) };
}
