import type { OutgoingMessage } from "../inspection/outgoing.ts";
import { comparePositions } from "../inspection/positions.ts";
import type { ReadMessage } from "../inspection/read-message.ts";
import { parseTopic } from "../inspection/topic-name.ts";
import { UsageError } from "../inspection/usage-error.ts";
import type { Timers } from "./acknowledging.ts";
import { Copies } from "./copies.ts";
import { type Addressing, groupOf, type Letter, nameOf, sourceOf } from "./letter.ts";
import type { LetterAccess } from "./letter-access.ts";
import { ReturnedLetters } from "./returned-letters.ts";
import { lettersIn, type Stretch, stretchesOf, wholeStretch } from "./stretches.ts";
import { begunWay, copiesSince, USED_WAYS, type UsedWay, usedWaysIn, withAllEnded, withBegun } from "./used-ways.ts";
import { type Destination, findWayBack, type WayBack } from "./way-back.ts";

/** Number and total size of the letters that are sent before they are acknowledged. */
const GROUP_MAX = 500;
const GROUP_BYTES_MAX = 8 * 1024 * 1024;

/** How to return letters. */
export interface ReturnOptions {
  readonly clock: Timers;
  /** Default: the retry topic of each letter's subscription. */
  readonly to?: Destination | undefined;
  /** What to change in each copy. New `data` needs its `schema`. Default: nothing. */
  readonly correction?: Partial<OutgoingMessage>;
}

/** Which letters to return, and how. */
export interface Returning<M extends ReadMessage = ReadMessage> extends ReturnOptions {
  /** Where the letters were counted. Letters that have arrived or were returned since are left out. */
  readonly stretches: readonly Stretch[];
  readonly addressing: Addressing<M>;
  readonly isWanted: (letter: Letter<M>) => boolean;
  /** The subscription that the letters belong to. Default: the one that each letter or its topic names. */
  readonly subscription?: string;
  /** Whether to acknowledge the letters without sending them. Default false. */
  readonly dismisses?: boolean;
  /** Stops before the next letter is sent. The letters that are already sent are still acknowledged. */
  readonly signal?: AbortSignal;
  /** Called with the number of letters that have just been acknowledged. */
  readonly onReturned?: (letters: number) => void;
}

/**
 * Sends letters back, oldest first, and acknowledges each after its copy is confirmed. Rejects if a letter cannot be
 * sent. No letter is lost then, but some that are still open can already have a copy. The next return finds such a copy
 * in its retry topic, and only acknowledges the letter.
 */
export async function returnLetters<M extends ReadMessage>(
  cluster: LetterAccess<M>,
  returning: Returning<M>,
): Promise<void> {
  await using run = new Return(cluster, returning);
  await run.carryOut();
}

/** Returns one letter as `returnLetters` does. Rejects with a `UsageError`, and sends nothing, if it is not open any more. */
export async function returnLetter(cluster: LetterAccess, letter: ReadMessage, options: ReturnOptions): Promise<void> {
  const { ledgerId, entryId } = letter;
  const last = { ledgerId, entryId };
  let returned = 0;
  // A letter in chunks has the position of its last chunk, so only a search from the start finds it.
  for (const first of [last, { ledgerId: 0, entryId: 0 }]) {
    await returnLetters(cluster, {
      ...options,
      stretches: [wholeStretch(letter.topic, first, last)],
      addressing: sourceOf,
      isWanted: (other) => nameOf(other) === nameOf(letter),
      onReturned(letters) {
        returned += letters;
      },
    });
    if (returned > 0) return;
  }
  throw new UsageError(`Letter ${letter.id} has been returned, dismissed or deleted meanwhile, so nothing was sent`);
}

/** One call of `returnLetters`. */
class Return<M extends ReadMessage> implements AsyncDisposable {
  readonly #cluster: LetterAccess<M>;
  readonly #returning: Returning<M>;
  readonly #copies: Copies;
  /** The subscription that closes the letters of each topic or partition. */
  readonly #records = new Map<string, ReturnedLetters>();
  readonly #ways = new Map<string, WayBack>();
  /** The names of the letters that an interrupted return has sent. */
  readonly #sentBefore = new Set<string>();

  constructor(cluster: LetterAccess<M>, returning: Returning<M>) {
    this.#cluster = cluster;
    this.#returning = returning;
    this.#copies = new Copies(cluster, returning.correction ?? {});
  }

  async carryOut(): Promise<void> {
    const { stretches, addressing, isWanted, dismisses, signal } = this.#returning;
    const open: Stretch[] = [];
    for (const stretch of stretches) {
      if (signal?.aborted) return;
      const { name, subscription, first, last } = stretch;
      const record = await ReturnedLetters.open(this.#cluster, stretch);
      this.#records.set(name, record);
      const [now] = await stretchesOf(this.#cluster, [name], subscription);
      if (now === undefined) continue;
      open.push({ ...now, first: comparePositions(first, now.first) > 0 ? first : now.first, last });
      if (!dismisses) await this.#finishInterrupted(record, now);
    }
    for await (const group of groupsOf(lettersIn(this.#cluster, open, addressing), isWanted, signal)) {
      await this.#returnGroup(group);
    }
    if (!dismisses) for (const record of this.#records.values()) await endWays(record);
  }

  /** Closes all letters that an earlier return has sent but not acknowledged, whether this one wants them or not. */
  async #finishInterrupted(record: ReturnedLetters, stretch: Stretch): Promise<void> {
    const copied = await copiesSince(this.#cluster, usedWaysIn(record.properties));
    if (copied.size > 0) {
      const letters = lettersIn(this.#cluster, [stretch], ({ topic }) => parseTopic(topic));
      for await (const group of groupsOf(letters, (letter) => copied.has(nameOf(letter)), undefined)) {
        await this.#close(group);
        for (const letter of group) this.#sentBefore.add(nameOf(letter));
      }
    }
    await endWays(record);
  }

  async #returnGroup(group: readonly Letter[]): Promise<void> {
    const { dismisses, correction, onReturned } = this.#returning;
    const letters = group.filter((letter) => !this.#sentBefore.has(nameOf(letter)));
    // The earlier copy lacks the correction, so the caller must not take it for its own.
    if (correction === undefined) onReturned?.(group.length - letters.length);
    for (const { record, ids } of this.#sharesOf(letters)) record.requireRoom(ids);
    const done = dismisses ? letters : [];
    try {
      if (!dismisses) for (const [way, own] of await this.#byWay(letters)) await this.#copies.send(way, own, done);
    } finally {
      // If one letter is rejected, the next attempt must not repeat the others.
      await this.#close(done);
      onReturned?.(done.length);
    }
  }

  async #byWay(letters: readonly Letter[]): Promise<Map<WayBack, Letter[]>> {
    const groups = new Map<WayBack, Letter[]>();
    for (const letter of letters) {
      const way = await this.#wayOf(letter);
      groups.getOrInsert(way, []).push(letter);
    }
    return groups;
  }

  /** Before the first letter takes a retry topic, stores where the copies will begin. */
  async #wayOf(letter: Letter): Promise<WayBack> {
    const named = groupOf(letter);
    const { subscription = named.subscription, to } = this.#returning;
    const key = JSON.stringify([named.source.name, subscription]);
    const known = this.#ways.get(key);
    if (known !== undefined) return known;
    const way = await findWayBack(this.#cluster, { ...named, subscription }, [...this.#records.keys()], to);
    if (way.kind === "retry") {
      const begun = await begunWay(this.#cluster, way);
      for (const record of this.#records.values())
        await storeWays(record, withBegun(usedWaysIn(record.properties), begun));
    }
    this.#ways.set(key, way);
    return way;
  }

  async #close(letters: readonly Letter[]): Promise<void> {
    await Promise.all(this.#sharesOf(letters).map(({ record, ids }) => record.add(ids, this.#returning.clock)));
  }

  /** Returns the ids of letters for each partition that has some. */
  #sharesOf(letters: readonly Letter[]): { record: ReturnedLetters; ids: Letter["messageId"][] }[] {
    return [...this.#records]
      .map(([name, record]) => ({
        record,
        ids: letters.filter(({ topic }) => topic === name).map(({ messageId }) => messageId),
      }))
      .filter(({ ids }) => ids.length > 0);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#records.values()].map((record) => record[Symbol.asyncDispose]()));
  }
}

/** Notes that no open letter has a copy. */
async function endWays(record: ReturnedLetters): Promise<void> {
  const ways = usedWaysIn(record.properties);
  if (ways.some(({ ends }) => ends !== undefined)) await storeWays(record, withAllEnded(ways));
}

function storeWays(record: ReturnedLetters, ways: readonly UsedWay[]): Promise<void> {
  return record.store({ ...record.properties, [USED_WAYS]: JSON.stringify(ways) });
}

async function* groupsOf<M extends ReadMessage>(
  letters: AsyncIterable<Letter<M>>,
  isWanted: Returning<M>["isWanted"],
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
