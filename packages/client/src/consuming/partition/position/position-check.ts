// Pulsar's protocol has no identity for a topic, and brokers silently replace a position that they do not have.
// `checkPosition` finds out what has become of a position. It only collects evidence: `reactions.ts` says what follows.
//
// The check opens temporary subscriptions. One at the earliest position shows the *head*, which is the topic's first
// ledger. One at the latest position shows the *end*, which is the last entry that the broker has written. In each group
// below, the first row that applies gives the answer.
//
// | observation                                                                       | answer                     |
// |-----------------------------------------------------------------------------------|----------------------------|
// | A REQUEST FAILS (`checkPosition`)                                                 |                            |
// | The topic of a durable subscription is missing.                                   | replaced                   |
// | The broker refuses the check, or does not show an entry that the check needs.     | unknown                    |
// | Any other error occurs, such as `ServiceNotReady` or a lost connection.           | none: the call rejects     |
// |                                                                                   |                            |
// | THE WITNESS IS AN ENTRY (`#ofEntry`)                                              |                            |
// | The broker does not report where a reader's own subscription is.                  | same                       |
// | With `sparesBatch`: the last message has the id and the size of the large batch.  | same                       |
// | An entry with the witness's id arrives.                                           | see THE ENTRY ARRIVES      |
// | The broker does not report the head.                                              | same                       |
// | The witness's ledger is before the head.                                          | see THE WITNESS IS GONE    |
// | The witness was read, the end's ledger has reached it, and no message is left.    | see THE WITNESS IS GONE    |
// | The end is before the witness.                                                    | replaced                   |
// | The witness was never read, and the next entry is in its ledger or none arrives.  | same                       |
// | The witness was never read, and has `lastAtMs`.                                   | replaced, with `sinceMs`   |
// | The witness was never read, and a subscription at its id starts in its ledger.    | same                       |
// | The witness was never read.                                                       | replaced                   |
// | No entry arrives, even after another wait.                                        | unknown                    |
// | Another entry arrives in place of the witness.                                    | replaced                   |
// |                                                                                   |                            |
// | THE ENTRY ARRIVES (`compareWith`)                                                 |                            |
// | The entry is damaged.                                                             | same                       |
// | The witness has a fingerprint, and the entry has another one.                     | replaced                   |
// | The entry was published after the witness's `lastAtMs`.                           | replaced, with `sinceMs`   |
// | Otherwise.                                                                        | same                       |
// |                                                                                   |                            |
// | THE WITNESS IS GONE (`#gone`, `ofReturn`)                                         |                            |
// | Not durable: no message is left, and the position is directly after the end.      | same                       |
// | The witness is a first chunk, and the check of the last chunk answers `replaced`. | replaced                   |
// | The witness has an unread message.                                                | removed, certain           |
// | Not durable: no message is left, and the lost end is after the position.          | removed, certain           |
// | Otherwise.                                                                        | removed, not certain       |
// |                                                                                   |                            |
// | THE WITNESS IS THE OPEN LEDGER OF AN EMPTY TOPIC (`#ofEmpty`)                     |                            |
// | The broker does not report where a subscription is.                               | same                       |
// | The end is in that ledger, which has a message.                                   | same                       |
// | No message was read or is stored, and the end is that or a later empty ledger.    | same                       |
// | That ledger is the head.                                                          | same                       |
// | That ledger is after the head.                                                    | replaced                   |
// | With `hasWatched`: the end is not before the head.                                | same                       |
// | The end is an entry after the witness, in a ledger before the head.               | removed, certain           |
// | Otherwise.                                                                        | removed, not certain       |
// |                                                                                   |                            |
// | THE IDS OF AN ATTACHMENT JUMP (`ofJumps`)                                         |                            |
// | The broker does not report the subscription as past the start of the first jump.  | same                       |
// | With `looksBetween`: the subscription is past an entry that exists inside a jump. | removed, certain, skipped  |
// | The first jump does not start before the head, and the topic has a message.       | same                       |
// | No message is left, and the first jump starts at the end.                         | same                       |
// | The message `known` or a lost end is inside the first jump.                       | removed, certain           |
// | Otherwise.                                                                        | removed, not certain       |
//
// A witness "was read" if it has a fingerprint. A reader's own subscription can show the entry, or that it is gone, before
// the check opens one at the witness. For a table view, `#removed` adds whether a compaction has kept earlier messages.

import { EARLIEST, LATEST } from "@pulsewire/protocol";
import type { Connection } from "../../../connection/connection.ts";
import { isMissingTopic, toPulsarError } from "../../../errors/errors.ts";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { fingerprintOf } from "../entries/fingerprint.ts";
import { compareEntries } from "../entries/places.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import { HiddenEntryError, type LookOptions, look, type SeenEntry, type Sight } from "./look.ts";
import { isAfterEntry, isEarliest, type StartPosition, type Witness } from "./start-position.ts";

/** What has become of a position. `witness` is the entry by which to check it the next time. */
export type Answer =
  /** The topic has everything after the position. */
  | { readonly kind: "same"; readonly witness?: Witness }
  /**
   * The subscription continues later, because the topic starts later or the broker has skipped entries. A topic that was
   * deleted and created again looks the same. `remains` says how the missed messages can still be read.
   */
  | {
      readonly kind: "removed";
      readonly isCertain: boolean;
      readonly witness?: Witness;
      readonly remains?: "skipped" | "compacted" | undefined;
      /** The publish time of the topic's first entry, if the check has seen it. */
      readonly oldestAtMs?: number | undefined;
    }
  /** The position is not of this topic. If only a clock says so, `sinceMs` is the time of the position. */
  | { readonly kind: "replaced"; readonly sinceMs?: number | undefined; readonly isMissing?: boolean }
  | { readonly kind: "unknown"; readonly why: string };

/** Asks about the position at which a consumer returns. */
export interface ReturnQuestion {
  readonly jumps?: undefined;
  readonly start: StartPosition;
  readonly witness: Witness;
  /** What a reader's own subscription has shown. That is usually enough. */
  readonly own?: Sight | undefined;
  /** Whether the consumer was waiting for an entry until an unload, a moment ago. */
  readonly hasWatched?: boolean;
  /** Whether the id and the size of a large batch at the end of the topic are proof enough. */
  readonly sparesBatch?: boolean;
}

/** Two entries of one attachment that are not next to each other. */
export interface Jump {
  readonly from: ChunkPlace;
  readonly to: ChunkPlace;
  /** Whether to also look for entries in between that still exist. */
  readonly looksBetween: boolean;
}

/** Asks whether the broker has moved an attached subscription. */
export interface JumpQuestion {
  readonly jumps: readonly [Jump, ...Jump[]];
  /** Where the subscription is. The entries after the jumps are waiting, so only the broker can have acknowledged more. */
  readonly markDelete: ChunkPlace | undefined;
  /** The last message of the topic when the attachment began. */
  readonly known: ChunkPlace | undefined;
}

/** The size from which a batch is not read again lightly, because it counts towards the topic's dispatch rate. */
const LARGE_BATCH = 100;

const SAME: Answer = { kind: "same" };
const REPLACED: Answer = { kind: "replaced" };

/** Resolves with what has become of a position. Rejects with a `PulsarError` if the consumer has to try again. */
export async function checkPosition(
  scope: PartitionScope,
  connection: Connection,
  question: ReturnQuestion | JumpQuestion,
): Promise<Answer> {
  const check = new Check(scope, connection);
  try {
    return await (question.jumps === undefined ? check.ofReturn(question) : check.ofJumps(question));
  } catch (thrown) {
    const error = toPulsarError(thrown);
    // A durable consumer asks before it subscribes. Other consumers have lost their subscription with the topic.
    if (isMissingTopic(error) && scope.options.durable) return { kind: "replaced", isMissing: true };
    const isRefusal = error.serverError !== undefined && error.code !== "ServiceNotReady" && !isMissingTopic(error);
    if (isRefusal || error instanceof HiddenEntryError) return { kind: "unknown", why: error.message };
    throw error;
  }
}

export function witnessOf({ ledgerId, entryId, metadata }: SeenEntry): Witness {
  return { ledgerId, entryId, fingerprint: metadata && fingerprintOf(metadata) };
}

class Check {
  readonly #scope: PartitionScope;
  readonly #look: (start: ChunkPlace, options?: LookOptions) => Promise<Sight>;

  constructor(scope: PartitionScope, connection: Connection) {
    this.#scope = scope;
    this.#look = (start, options) => look(scope, connection, start, options);
  }

  /** Also checks the last chunk if the first one is gone, because the reader skips all entries up to it. */
  async ofReturn(question: ReturnQuestion): Promise<Answer> {
    const { start, witness } = question;
    const answer = await (witness.entryId < 0 ? this.#ofEmpty(question) : this.#ofEntry(question));
    if (answer.kind !== "removed" || start.kind !== "id") return answer;
    const { ledgerId, entryId, chunks: [first] = [] } = start.id;
    const isOfChunk = first !== undefined && witness.fingerprint !== undefined && compareEntries(first, witness) === 0;
    if (!isOfChunk || ledgerId < (answer.witness?.ledgerId ?? 0)) return answer;
    const ofLast = await this.#ofEntry({ start, witness: { ...witness, ledgerId, entryId } });
    return ofLast.kind === "replaced" ? ofLast : answer;
  }

  async ofJumps({ jumps, markDelete, known }: JumpQuestion): Promise<Answer> {
    const [{ from, to }] = jumps;
    if (markDelete === undefined || compareEntries(markDelete, from) <= 0) return SAME;
    for (const { from, to, looksBetween } of jumps) {
      if (!looksBetween || compareEntries(markDelete, from) <= 0) continue;
      const { first } = await this.#look({ ledgerId: from.ledgerId, entryId: from.entryId + 1 }, { awaits: "last" });
      if (first !== undefined && compareEntries(first, to) < 0)
        return { kind: "removed", isCertain: true, remains: "skipped" };
    }
    const { markDelete: head = from, last } = await this.#look(EARLIEST);
    if (from.ledgerId >= head.ledgerId && last.entryId >= 0) return SAME;
    const end = hasEntries(head, last) ? undefined : await this.#end();
    if (end !== undefined && compareEntries(end, from) === 0) return SAME;
    const isMissed = (entry: ChunkPlace | undefined): boolean => isAfter(entry, from) && isAfter(to, entry);
    return this.#removed(head, isMissed(known) || (isMissed(end) && isLostEnd(end, from, head)));
  }

  /** Checks the position of a topic that was empty. An unload deletes the empty ledger that stands for it. */
  async #ofEmpty({ start, witness, own, hasWatched }: ReturnQuestion): Promise<Answer> {
    if (own !== undefined && own.markDelete === undefined) return SAME;
    const { ledgerId } = witness;
    const { markDelete: end, last } = await this.#look(LATEST, { readCompacted: this.#scope.options.readCompacted });
    if (end === undefined || (end.ledgerId === ledgerId && hasEntries(end, last))) return SAME;
    // Nothing shows that the topic has ever had a message, or that it removes any.
    const isUnused = start.kind !== "id" || start.inclusive || isEarliest(start.id);
    if (isUnused && end.entryId < 0 && last.entryId < 0 && end.ledgerId >= ledgerId)
      return { kind: "same", witness: headOf(end) };
    const { markDelete: head = end } = await this.#look(EARLIEST);
    if (ledgerId >= head.ledgerId) return ledgerId === head.ledgerId ? SAME : REPLACED;
    const isEndGone = end.ledgerId < head.ledgerId;
    if (hasWatched && !isEndGone) return { kind: "same", witness: headOf(head) };
    return this.#removed(head, isEndGone && isAfter(end, witness));
  }

  async #ofEntry(question: ReturnQuestion): Promise<Answer> {
    const { start, witness, own } = question;
    const { ledgerId, entryId, fingerprint, lastAtMs } = witness;
    if (own !== undefined) {
      const received = own.markDelete === undefined ? SAME : compareWith(witness, own.first);
      if (received !== undefined) return received;
      // The witness has probably been trimmed, which the ids show without an entry.
      const isLikelyGone = own.last.entryId < 0 || (own.first?.ledgerId ?? ledgerId) > ledgerId;
      const { markDelete: head, last } = isLikelyGone ? await this.#look(EARLIEST) : { ...own, markDelete: undefined };
      if (head !== undefined && ledgerId < head.ledgerId) return this.#gone(question, head, last);
    }
    if (question.sparesBatch && start.kind === "id" && start.id.batchSize >= LARGE_BATCH) {
      const { last } = await this.#look(EARLIEST);
      if (compareEntries(last, witness) === 0 && last.batchSize === start.id.batchSize) return SAME;
    }
    // The check reads the witness before the head. In the other order:
    // 1. The head is before the witness.
    // 2. The broker trims the ledger of the witness.
    // 3. The witness is missing although earlier entries seem to exist, which looks like another topic.
    const there = await this.#look({ ledgerId, entryId }, { awaits: "last" });
    const compared = compareWith(witness, there.first);
    if (compared !== undefined) return compared;
    const { markDelete: head, last } = await this.#look(EARLIEST);
    if (head === undefined) return SAME;
    if (ledgerId < head.ledgerId) {
      const gone = await this.#gone(question, head, last);
      return gone.kind === "removed" ? { ...gone, oldestAtMs: there.first?.metadata?.publishTime } : gone;
    }
    const { markDelete: end = head, last: lastAtEnd } = await this.#look(LATEST);
    // The topic has written the witness's id and has no message left, whichever ledger the broker names as its first.
    const isInLastLedger = ledgerId === end.ledgerId && entryId <= end.entryId;
    if (fingerprint !== undefined && isInLastLedger && lastAtEnd.entryId < 0)
      return this.#gone(question, witness, lastAtEnd, end);
    if (compareEntries(end, witness) < 0) return REPLACED;
    // Brokers remove entries only from the head, so a topic with earlier entries must have the witness too.
    if (fingerprint === undefined) {
      // A topic of the same name can have been shorter than the witness at the first look, and have grown past it since. Its
      // end then no longer gives it away, so a second look compares the entry that it has written with that id.
      const hasGrown = there.first === undefined && compareEntries(there.last, lastAtEnd) < 0;
      const later = hasGrown ? await this.#look({ ledgerId, entryId }, { awaits: "last" }) : undefined;
      const comparedLater = compareWith(witness, later?.first);
      if (comparedLater !== undefined) return comparedLater;
      // An entry that the client has never read can be hidden, such as a marker.
      if ((there.first?.ledgerId ?? ledgerId) === ledgerId) return SAME;
      if (lastAtMs !== undefined) return { kind: "replaced", sinceMs: lastAtMs };
      return there.markDelete?.ledgerId === ledgerId ? SAME : REPLACED;
    }
    // Some versions name the last compacted message as the last one, although later entries exist.
    const first = there.first ?? (await this.#look({ ledgerId, entryId }, { awaits: "briefly" })).first;
    if (first === undefined) throw new HiddenEntryError("the broker does not send the entry at the position");
    return compareWith(witness, first) ?? REPLACED;
  }

  /** Answers for a witness that the topic no longer has. `known` is the last entry that the broker has written. */
  async #gone(
    { start, witness }: ReturnQuestion,
    head: ChunkPlace,
    last: ChunkPlace,
    known?: ChunkPlace,
  ): Promise<Answer> {
    const asksEnd = !this.#scope.options.durable && !hasEntries(head, last);
    const end = asksEnd ? (known ?? (await this.#end())) : undefined;
    if (end !== undefined && isAfterEntry(start, end)) return { kind: "same", witness: headOf(head) };
    const isEndMissed = start.kind === "id" && isAfter(end, start.id) && isLostEnd(end, witness, head);
    return this.#removed(head, isEndMissed || isUnread(start, witness));
  }

  async #removed(head: ChunkPlace, isCertain: boolean): Promise<Answer> {
    const { keepsKeys, readCompacted } = this.#scope.options;
    const compacted =
      keepsKeys && readCompacted ? await this.#look(EARLIEST, { readCompacted, awaits: "last" }) : undefined;
    const oldest = compacted && (compacted.first ?? compacted.last);
    // Only a compaction keeps a message of a ledger that has been deleted.
    const isCompacted = oldest !== undefined && oldest.entryId >= 0 && oldest.ledgerId < head.ledgerId;
    return { kind: "removed", isCertain, witness: headOf(head), remains: isCompacted ? "compacted" : undefined };
  }

  /** Resolves with the last entry that the broker has written. It remembers that of a deleted ledger until an unload. */
  async #end(): Promise<ChunkPlace | undefined> {
    return (await this.#look(LATEST)).markDelete;
  }
}

/** Compares a witness with an entry. Returns `undefined` if the entry has another id. */
function compareWith(witness: Witness, entry: SeenEntry | undefined): Answer | undefined {
  if (entry === undefined || compareEntries(entry, witness) !== 0) return undefined;
  if (entry.metadata === undefined) return SAME;
  const found = witnessOf(entry);
  const { fingerprint = found.fingerprint, lastAtMs = Number.POSITIVE_INFINITY } = witness;
  if (fingerprint !== found.fingerprint) return REPLACED;
  // A producer's clock can be ahead.
  return entry.metadata.publishTime <= lastAtMs
    ? { kind: "same", witness: found }
    : { kind: "replaced", sinceMs: lastAtMs };
}

function headOf({ ledgerId }: ChunkPlace): Witness {
  return { ledgerId, entryId: -1 };
}

/** Returns whether the ledgers from `head` on have a message. Some versions name a compacted one as `last`. */
function hasEntries(head: ChunkPlace, last: ChunkPlace): boolean {
  return last.entryId >= 0 && last.ledgerId >= head.ledgerId;
}

/** Returns whether an entry exists and follows a place. */
function isAfter(entry: ChunkPlace | undefined, place: ChunkPlace | undefined): boolean {
  return entry !== undefined && place !== undefined && entry.entryId >= 0 && compareEntries(entry, place) > 0;
}

/** Returns whether the last entry of a topic without messages is after a place, and was not written just now. */
function isLostEnd(end: ChunkPlace | undefined, place: ChunkPlace, head: ChunkPlace): boolean {
  return end !== undefined && isAfter(end, place) && (end.ledgerId < head.ledgerId || end.ledgerId === place.ledgerId);
}

/** Returns whether the witness has a message after the position. */
function isUnread(start: StartPosition, witness: Witness): boolean {
  if (start.kind !== "id") return false;
  const { id, inclusive } = start;
  if (isEarliest(id)) return witness.lastAtMs === undefined;
  return compareEntries(id, witness) === 0 && (inclusive || (id.batchIndex >= 0 && id.batchIndex + 1 < id.batchSize));
}
