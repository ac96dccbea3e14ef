import { EARLIEST } from "@pulsewire/protocol";
import type { Connection } from "../../../connection/connection.ts";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { gapOf } from "../../options/gap.ts";
import type { ReceivedEntry } from "../entries/entry-reader.ts";
import { compareEntries } from "../entries/places.ts";
import type { ConsumerWire } from "../wire/consumer-wire.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import type { Permits } from "../wire/permits.ts";
import { look, unlessRefused } from "./position-check.ts";
import type { StartPosition } from "./start-position.ts";

export interface JumpWatchParts {
  readonly wire: ConsumerWire;
  readonly permits: Permits;
}

interface Jump {
  readonly from: ChunkPlace;
  readonly to: ChunkPlace;
  /** Whether to also look for entries in between that still exist. */
  readonly looksBetween: boolean;
}

/**
 * Retention and expiry silently move a non-durable subscription that is behind. This class finds that out where the ids
 * of one attachment jump. New ledgers and hidden markers also cause jumps, so it checks only the suspicious ones.
 */
export class JumpWatch {
  readonly #scope: PartitionScope;
  readonly #parts: JumpWatchParts;
  readonly #connection: Connection;
  /** The furthest entry. The ledger id is -1 while it is unknown. */
  readonly #latest = { ledgerId: -1, entryId: -1 };
  /** Whether hidden markers of a transaction are likely to follow that entry. */
  #isInTransaction = false;
  /** The checks that have not ended, oldest first. Only the first one has begun. They never reject. */
  readonly #checks: { readonly jumps: [Jump, ...Jump[]]; readonly done: Promise<void> }[] = [];
  /** The last entry that can be compacted. `undefined` if any entry can. */
  compactedUpTo: ChunkPlace | undefined;
  /** The first entries after gaps that the application has yet to reach. */
  #unreported: ChunkPlace[] = [];
  isEnded = false;

  constructor(scope: PartitionScope, parts: JumpWatchParts, connection: Connection) {
    this.#scope = scope;
    this.#parts = parts;
    this.#connection = connection;
  }

  /** Records where the subscription starts, unless an entry has shown that. */
  startAt(start: StartPosition): void {
    const { witness } = start;
    if (this.#latest.ledgerId >= 0 || witness === undefined) return;
    const isById = start.kind === "id" && start.id.ledgerId >= witness.ledgerId;
    const { ledgerId, entryId } = isById ? start.id : witness;
    Object.assign(this.#latest, {
      ledgerId,
      entryId: isById && !start.inclusive ? entryId : Math.max(-1, entryId - 1),
    });
  }

  /** Called for each entry, before its permits are counted. */
  onEntry({ command: { messageId }, parsed: { metadata } }: ReceivedEntry): void {
    const { ledgerId, entryId } = messageId;
    const latest = this.#latest;
    if (ledgerId < latest.ledgerId || (ledgerId === latest.ledgerId && entryId <= latest.entryId)) return;
    const isInTransaction = metadata.txnidLeastBits !== undefined;
    const isNext =
      ledgerId === latest.ledgerId && (entryId === latest.entryId + 1 || isInTransaction || this.#isInTransaction);
    if (!isNext && latest.ledgerId >= 0) this.#onJump({ ...latest }, { ledgerId, entryId });
    latest.ledgerId = ledgerId;
    latest.entryId = entryId;
    this.#isInTransaction = isInTransaction;
  }

  /** Reports the gaps before a message that the application is about to receive. */
  onReached(place: ChunkPlace): void {
    if (this.#unreported.length === 0 || compareEntries(place, this.#unreported[0] as ChunkPlace) < 0) return;
    this.#unreported = this.#unreported.filter((to) => compareEntries(place, to) < 0);
    this.#scope.sink.onGap(gapOf(this.#scope.topic, "removed", "the broker has moved the subscription ahead"));
  }

  /** Checks a subscription that is at the end of its topic, where no entry shows a jump. Never rejects. */
  async onEnd({ ledgerId, entryId }: ChunkPlace): Promise<void> {
    const latest = this.#latest;
    const to = { ledgerId, entryId: entryId + 1 };
    if (latest.ledgerId >= 0 && compareEntries({ ledgerId, entryId }, latest) > 0) {
      this.#onJump({ ...latest }, to);
      Object.assign(latest, { ledgerId, entryId });
    }
    await this.checkBefore(to);
    this.onReached(to);
  }

  /** Returns the check that an entry has to wait for, if any. */
  checkBefore(place: ChunkPlace): Promise<void> | undefined {
    if (this.#checks.length === 0) return undefined;
    let check: Promise<void> | undefined;
    for (const { jumps, done } of this.#checks) if (compareEntries(jumps[0].to, place) <= 0) check = done;
    return check;
  }

  #onJump(from: ChunkPlace, to: ChunkPlace): void {
    const { options } = this.#scope;
    if (options.readCompacted && compareEntries(from, this.compactedUpTo ?? from) <= 0) return;
    const { mayHaveRunOut } = this.#parts.permits;
    const looksBetween = mayHaveRunOut && options.type === "Exclusive" && options.keySharedPolicy === undefined;
    if (from.ledgerId === to.ledgerId && !looksBetween) return;
    const jump = { from, to, looksBetween };
    const [running, next] = this.#checks;
    if (next !== undefined) return void next.jumps.push(jump);
    const jumps: [Jump] = [jump];
    this.#checks.push({ jumps, done: this.#check(jumps, running?.done) });
  }

  async #check(jumps: readonly [Jump, ...Jump[]], earlier: Promise<void> | undefined): Promise<void> {
    const { options, consumer } = this.#scope;
    try {
      await earlier;
      const isSkipped = !this.isEnded && (await unlessRefused(this.#scope, this.#isSkipped(jumps)));
      if (!isSkipped || this.isEnded) return;
      this.#unreported.push(jumps[0].to);
      // A table view starts again, so it does not need the messages before the gap.
      if (options.keepsKeys) this.onReached(jumps[0].to);
    } catch (error) {
      if (this.isEnded) return;
      this.isEnded = true;
      consumer.dropReceived();
      void consumer.reattach(`cannot check the position: ${String(error)}`);
    } finally {
      this.#checks.shift();
    }
  }

  async #isSkipped(jumps: readonly [Jump, ...Jump[]]): Promise<boolean> {
    const [{ from }] = jumps;
    // The entries after the jump are waiting, so only the broker can have acknowledged more.
    const { markDelete = from } = await this.#parts.wire.lastMessageId();
    if (compareEntries(markDelete, from) <= 0) return false;
    for (const { from, to, looksBetween } of jumps) {
      if (!looksBetween || compareEntries(markDelete, from) <= 0) continue;
      const { first } = await look(this.#scope, this.#connection, { ...from, entryId: from.entryId + 1 }, "last");
      if (first !== undefined && compareEntries(first, to) < 0) return true;
    }
    const { markDelete: head = from, last } = await look(this.#scope, this.#connection, EARLIEST);
    return from.ledgerId < head.ledgerId || last.entryId < 0;
  }
}
