import type { Cluster } from "../cluster.ts";
import { copyOf, type OutgoingMessage, sendAll } from "../messages/outgoing.ts";
import type { SeenMessage } from "../messages/seen-message.ts";
import { comparePositions } from "../topics/positions.ts";
import { parseTopic, type TopicRef } from "../topics/topic-name.ts";
import { UsageError } from "../usage-error.ts";
import { type Addressing, type Letter, originalPartition, ownPropertiesOf, sourceOf } from "./letter.ts";
import { LetterSchemas } from "./letter-schemas.ts";
import { ReturnedLetters } from "./returned-letters.ts";
import { lettersIn, type Stretch, stretchesOf, wholeStretch } from "./stretches.ts";

/** Number and total size of the letters that are sent before they are acknowledged. */
const GROUP_MAX = 500;
const GROUP_BYTES_MAX = 8 * 1024 * 1024;

/** Which letters to return, and how. */
export interface Returning {
  /** Where the letters were counted. Letters that have arrived or were returned since are left out. */
  readonly stretches: readonly Stretch[];
  readonly addressing: Addressing;
  readonly isWanted: (letter: Letter) => boolean;
  /** Whether to acknowledge the letters without sending them. Default false. */
  readonly dismisses?: boolean;
  /** What to change in each copy. New `data` needs its `schema`. Default: nothing. */
  readonly correction?: Partial<OutgoingMessage>;
  /** Stops before the next letter is sent. The letters that are already sent are still acknowledged. */
  readonly signal?: AbortSignal;
  /** Called with the number of letters that have just been acknowledged. */
  readonly onReturned?: (letters: number) => void;
}

/**
 * Sends letters to the topics that they came from, oldest first, and acknowledges each after its copy is confirmed.
 * Rejects if a letter cannot be sent. No letter is lost then, but some that are still open can already have a copy.
 */
export async function returnLetters(cluster: Cluster, returning: Returning): Promise<void> {
  const { stretches, addressing, isWanted, dismisses = false, correction = {}, signal, onReturned } = returning;
  const copies = new Copies(cluster, correction);
  const records = new Map<string, ReturnedLetters>();
  try {
    const open: Stretch[] = [];
    for (const { name, first, last } of stretches) {
      if (signal?.aborted) return;
      records.set(name, await ReturnedLetters.open(cluster, name));
      const [now] = await stretchesOf(cluster, [name]);
      if (now !== undefined)
        open.push({ ...now, first: comparePositions(first, now.first) > 0 ? first : now.first, last });
    }
    for await (const group of groupsOf(lettersIn(cluster, open, addressing), isWanted, signal)) {
      for (const { record, ids } of sharesOf(records, group)) record.requireRoom(ids);
      const done = dismisses ? group : [];
      try {
        if (!dismisses) await copies.send(group, done);
      } finally {
        // If one letter is rejected, the next attempt must not repeat the others.
        await Promise.all(sharesOf(records, done).map(({ record, ids }) => record.add(ids)));
        onReturned?.(done.length);
      }
    }
  } finally {
    await Promise.all([...records.values()].map((record) => record[Symbol.asyncDispose]()));
  }
}

/** Returns one letter as `returnLetters` does. Rejects with a `UsageError`, and sends nothing, if it is not open any more. */
export async function returnLetter(
  cluster: Cluster,
  letter: SeenMessage,
  correction: Partial<OutgoingMessage> = {},
): Promise<void> {
  const { ledgerId, entryId } = letter;
  const last = { ledgerId, entryId };
  let returned = 0;
  // A letter in chunks has the position of its last chunk, so only a search from the start finds it.
  for (const first of [last, { ledgerId: 0, entryId: 0 }]) {
    await returnLetters(cluster, {
      stretches: [wholeStretch(letter.topic, first, last)],
      addressing: sourceOf,
      // A cluster that has started afresh uses the same ids for other letters.
      isWanted: ({ id, publishTime }) => id === letter.id && publishTime === letter.publishTime,
      correction,
      onReturned(letters) {
        returned += letters;
      },
    });
    if (returned > 0) return;
  }
  throw new UsageError(`Letter ${letter.id} has been returned, dismissed or deleted meanwhile, so nothing was sent`);
}

/** Returns the ids of letters for each partition that has some. */
function sharesOf(
  records: ReadonlyMap<string, ReturnedLetters>,
  letters: readonly Letter[],
): { record: ReturnedLetters; ids: Letter["messageId"][] }[] {
  return [...records]
    .map(([name, record]) => ({
      record,
      ids: letters.filter(({ topic }) => topic === name).map(({ messageId }) => messageId),
    }))
    .filter(({ ids }) => ids.length > 0);
}

async function* groupsOf(
  letters: AsyncIterable<Letter>,
  isWanted: Returning["isWanted"],
  signal: AbortSignal | undefined,
): AsyncGenerator<Letter[]> {
  let [group, bytes] = [[] as Letter[], 0];
  for await (const letter of letters) {
    // A group ends between batches, because only a whole batch can be acknowledged.
    if ((group.length >= GROUP_MAX || bytes >= GROUP_BYTES_MAX) && letter.batchIndex <= 0) {
      yield group;
      [group, bytes] = [[], 0];
    }
    if (signal?.aborted) return;
    if (!isWanted(letter)) continue;
    group.push(letter);
    bytes += letter.data.length;
  }
  if (group.length > 0) yield group;
}

/** Sends letters as they were before they became dead letters. */
class Copies {
  readonly #cluster: Cluster;
  readonly #correction: Partial<OutgoingMessage>;
  readonly #schemas: LetterSchemas;
  readonly #partitions = new Map<string, readonly string[]>();
  readonly #subscribed = new Set<string>();

  constructor(cluster: Cluster, correction: Partial<OutgoingMessage>) {
    this.#cluster = cluster;
    this.#correction = correction;
    this.#schemas = new LetterSchemas(cluster);
  }

  /** Adds each letter to `confirmed` once the broker has its copy. */
  async send(letters: readonly Letter[], confirmed: Letter[]): Promise<void> {
    const bySource = new Map<string, { source: TopicRef; originals: Map<OutgoingMessage, Letter> }>();
    for (const letter of letters) {
      const source = await this.#destinationOf(letter);
      await this.#requireSubscription(source);
      const group = bySource.get(source.name) ?? { source, originals: new Map() };
      bySource.set(source.name, group);
      group.originals.set(await this.#originalOf(letter), letter);
    }
    for (const { source, originals } of bySource.values()) {
      await sendAll(this.#cluster, source, [...originals.keys()], (sent) =>
        confirmed.push(originals.get(sent) as Letter),
      );
    }
  }

  /** The producer's hash or router is unknown, so the key cannot choose the partition. */
  async #destinationOf(letter: Letter): Promise<TopicRef> {
    const { source } = letter;
    const index = originalPartition(letter);
    if (index === undefined) return source;
    // The lookup could create a missing topic.
    await this.#requireSubscription(source);
    const names =
      this.#partitions.get(source.name) ?? (await (await this.#cluster.client()).getPartitionsForTopic(source.name));
    this.#partitions.set(source.name, names);
    return parseTopic(names[index] ?? source.name) ?? source;
  }

  /** A topic without subscriptions would confirm a copy and drop it. */
  async #requireSubscription({ name }: TopicRef): Promise<void> {
    if (this.#subscribed.has(name)) return;
    const names = await this.#cluster.admin.subscriptions.list(name).catch((error: { status?: number }) => {
      // A role can be allowed to send to a topic, but not to inspect it.
      if (error.status === 401 || error.status === 403) return undefined;
      if (error.status === 404) return [];
      throw error;
    });
    if (names?.length === 0) {
      throw new UsageError(`${name} has no subscription, so returned letters would be lost. Create one first`);
    }
    this.#subscribed.add(name);
  }

  async #originalOf(letter: Letter): Promise<OutgoingMessage> {
    const copy = { ...copyOf(letter), properties: ownPropertiesOf(letter), ...this.#correction };
    return copy.schema === null ? { ...copy, schema: await this.#schemas.of(letter) } : copy;
  }
}
