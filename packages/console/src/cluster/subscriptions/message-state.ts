import type { CursorStats, InternalStats } from "@pulsewire/client/admin";
import { KEEPING_SUBSCRIPTION, retryLetterTopic } from "@pulsewire/protocol/letters";
import { isLetter, type Marked } from "@pulsewire/workbench/letters/letter";
import { type Origin, subscriptionInName } from "@pulsewire/workbench/letters/letter-topics";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import {
  comparePositions,
  cursorOf,
  type EntryState,
  entryStates,
  keyOf,
  type Position,
  parseRanges,
} from "@pulsewire/workbench/topics/positions";
import { type TopicRef, wholeName } from "@pulsewire/workbench/topics/topic-name";
import type { Copy } from "./letter-copies.ts";
import type { LetterPlace, Progress } from "./progress.ts";

/** Where the copy of a message is. */
export interface LetterLink {
  readonly topic: TopicRef;
  readonly id: string;
}

/** What a subscription has done with a message, as far as the cluster tells it. */
export type MessageState =
  /** Pulsar does not tell this from a message that has expired, was skipped, or is older than the subscription. */
  | { readonly kind: "acknowledged" }
  | { readonly kind: "open"; readonly isRead: boolean }
  /** At least one message of its batch is not acknowledged. */
  | { readonly kind: "batch" }
  /** `closed` is a dead letter that has been returned or dismissed. */
  | { readonly kind: "retrying" | "dead" | "closed"; readonly letter: LetterLink }
  /** The message is itself a dead letter. */
  | { readonly kind: "open-letter" | "closed-letter" }
  | { readonly kind: "unknown"; readonly reason: string };

type Subject = Marked & Pick<SeenMessage, "ledgerId" | "entryId" | "batchIndex" | "batchSize" | "publishTime">;

/** Returns the function that looks up the state of a message. Parses each cursor only once. */
export function messageStates(progress: Progress, subscription: string): (message: Subject) => MessageState {
  const parsed = new Map<CursorStats, ReturnType<typeof knownStates>>();
  const entryState = (cursor: CursorStats, position: Position): EntryState | undefined => {
    return parsed.getOrInsertComputed(cursor, knownStates)?.(position);
  };
  return (message) => {
    const partition = progress.partitions.get(message.topic) ?? { problem: "The partition has not been read yet" };
    if ("problem" in partition) return unknown(`The cluster does not give its cursors: ${partition.problem}`);
    // The subscription that keeps letters acknowledges none.
    if (subscription === KEEPING_SUBSCRIPTION && isLetter(message, partition.cursors)) {
      return { kind: partition.isOpen(message) ? "open-letter" : "closed-letter" };
    }
    const cursor = cursorOf(partition.cursors, subscription);
    if (cursor === undefined) return unknown("The topic or partition does not have this subscription.");
    const state = entryState(cursor, message);
    if (state === undefined) return unknown(CUT_OFF);
    // A letter of an open message is from before a seek, or its acknowledgement is still to come.
    if (state !== "acknowledged" && message.batchSize < 2) return { kind: "open", isRead: state === "delivered" };

    const found = progress.places.flatMap((place) => {
      const owner = ownerOf(place.topic, progress.topic, partition.cursors);
      return lettersOf(place, { topic: progress.topic, subscription, owner }, message);
    });
    const certain = found.filter(({ isCertain }) => isCertain);
    const retries = certain.filter(({ isRetry }) => isRetry);
    const retryStates = retries.map(({ cursor: own, position }) => own && entryState(own, position));
    const retry = retries.findLast((_, i) => retryStates[i] === "waiting" || retryStates[i] === "delivered");
    if (retry !== undefined) return { kind: "retrying", letter: retry.letter };
    const letters = certain.filter(({ isRetry }) => !isRetry);
    const dead = letters.findLast(({ isOpen }) => isOpen);
    if (dead !== undefined) return { kind: "dead", letter: dead.letter };
    const closed = letters.at(-1);
    if (closed !== undefined) return { kind: "closed", letter: closed.letter };
    if (state !== "acknowledged") return { kind: "batch" };
    if (retryStates.includes(undefined)) return unknown(CUT_OFF);

    const vague = found.find(({ isCertain }) => !isCertain)?.letter.topic.localName;
    const doubt =
      vague === undefined
        ? progress.places.map((place) => gapIn(place, message)).find((gap) => gap !== undefined)
        : `A letter in ${vague} names its entry, but does not prove which message or subscription has failed.`;
    return doubt === undefined
      ? { kind: "acknowledged" }
      : unknown(`It is acknowledged, but may have failed. ${doubt}`);
  };
}

const CUT_OFF = "The cluster lists only some of the acknowledged ranges.";

function unknown(reason: string): MessageState {
  return { kind: "unknown", reason };
}

/** Same as `entryStates`, but returns `undefined` behind the end of an incomplete list of ranges. */
function knownStates(cursor: CursorStats): (position: Position) => EntryState | undefined {
  const stateOf = entryStates(cursor);
  const ranges = parseRanges(cursor.individuallyDeletedMessages);
  if (!(Number(cursor.totalNonContiguousDeletedMessagesRange) > ranges.length)) return stateOf;
  const end = ranges.at(-1)?.upTo;
  return (position) => {
    const state = stateOf(position);
    return state === "acknowledged" || (end !== undefined && comparePositions(position, end) < 0) ? state : undefined;
  };
}

interface FoundLetter {
  readonly letter: LetterLink;
  readonly position: Copy;
  readonly isOpen: boolean;
  readonly isRetry: boolean;
  /** The subscription's cursor in the topic of the letter. */
  readonly cursor: CursorStats | undefined;
  readonly isCertain: boolean;
}

/** Returns the subscription for which a topic of letters has the default name, if there is one. */
function ownerOf({ name }: TopicRef, topic: TopicRef, cursors: InternalStats["cursors"]): string | undefined {
  const owner = subscriptionInName(name, topic.name);
  return owner !== undefined && cursorOf(cursors, owner) !== undefined ? owner : undefined;
}

/**
 * Returns the letters of a place that are, or can be, copies that a subscription has made of a message.
 * @param origin `owner` is the subscription of the letters that name none.
 */
function lettersOf(
  place: LetterPlace,
  { topic, subscription, owner }: Origin & { readonly owner: string | undefined },
  message: Subject,
): FoundLetter[] {
  const retryTopic = retryLetterTopic(topic.name, subscription);
  const { isRetry } = place;
  const isBatched = message.batchSize > 1;
  return [...place.partitions.values()].flatMap(({ cursors, copies, isOpen }) => {
    const cursor = cursorOf(cursors, subscription);
    if (isRetry && cursor === undefined) return [];
    return (copies.byOriginal.get(keyOf(message)) ?? []).flatMap((copy) => {
      // Some clients name the retry topic in a dead letter, together with the id of the original.
      if (![topic.name, retryTopic].includes(wholeName(copy.topic ?? topic.name))) return [];
      const failed = copy.subscription ?? owner;
      if (failed !== undefined && failed !== subscription) return [];
      if (isBatched && (copy.originalIndex ?? message.batchIndex) !== message.batchIndex) return [];
      const isCertain = copy.isCredible && failed !== undefined && (!isBatched || copy.originalIndex !== undefined);
      const letter = { topic: place.topic, id: copy.id };
      return { letter, position: copy, isOpen: isOpen(copy), isRetry, cursor, isCertain };
    });
  });
}

/** Returns why a place can have a letter of a message that the console has not seen. A letter is newer than its message. */
function gapIn({ topic, partitions, problem }: LetterPlace, { publishTime }: Subject): string | undefined {
  if (problem !== undefined) return `${topic.localName} cannot be read: ${problem}`;
  const isCut = [...partitions.values()].some(({ copies }) => publishTime <= (copies.unreadUpToMs ?? -1));
  return isCut ? `The console searches only the newest letters of ${topic.localName}.` : undefined;
}
