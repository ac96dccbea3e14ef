import type { ChunkPlace } from "../../../messages/message-id.ts";
import type { Gap } from "../../options/gap.ts";
import type { ReceivedEntry } from "../entries/entry-reader.ts";
import { compareEntries } from "../entries/places.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import type { Permits } from "../wire/permits.ts";
import type { Jump } from "./position-check.ts";
import type { StartPosition } from "./start-position.ts";

/** Checks some jumps, and resolves with the gap to report before the first one, if any. Never rejects. */
export type CheckJumps = (jumps: readonly [Jump, ...Jump[]]) => Promise<Gap | undefined>;

/**
 * Retention and expiry silently move a non-durable subscription that is behind. This class finds the places where the
 * ids of one attachment jump, and holds the entries after them back until they have been checked.
 */
export class Jumps {
  readonly #scope: PartitionScope;
  readonly #permits: Permits;
  readonly #checkJumps: CheckJumps;
  /** The furthest entry. The ledger id is -1 while it is unknown. */
  readonly #latest = { ledgerId: -1, entryId: -1 };
  /** Whether hidden markers of a transaction are likely to follow that entry. */
  #isInTransaction = false;
  /** The checks that have not ended, oldest first. Only the first one has begun. They never reject. */
  readonly #checks: { readonly jumps: [Jump, ...Jump[]]; readonly done: Promise<void> }[] = [];
  /** The last entry that can be compacted. `undefined` if any entry can. */
  compactedUpTo: ChunkPlace | undefined;
  /** The gaps that the application has yet to reach, each with the first entry after it. */
  #unreported: { readonly to: ChunkPlace; readonly gap: Gap }[] = [];
  isEnded = false;

  constructor(scope: PartitionScope, permits: Permits, checkJumps: CheckJumps) {
    this.#scope = scope;
    this.#permits = permits;
    this.#checkJumps = checkJumps;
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
    if (this.#unreported.length === 0) return;
    const reached = this.#unreported.filter(({ to }) => compareEntries(to, place) <= 0);
    const [first] = reached;
    if (first === undefined) return;
    this.#unreported = this.#unreported.slice(reached.length);
    this.#scope.sink.onGap((reached.find(({ gap }) => gap.isCertain) ?? first).gap);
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
    // Hidden markers also cause jumps within a ledger, so only those of a reader that is behind are worth a check.
    const { mayHaveRunOut } = this.#permits;
    const looksBetween = mayHaveRunOut && options.type === "Exclusive" && options.keySharedPolicy === undefined;
    if (from.ledgerId === to.ledgerId && !looksBetween) return;
    const jump = { from, to, looksBetween };
    const [running, next] = this.#checks;
    if (next !== undefined) return void next.jumps.push(jump);
    const jumps: [Jump] = [jump];
    this.#checks.push({ jumps, done: this.#check(jumps, running?.done) });
  }

  async #check(jumps: readonly [Jump, ...Jump[]], earlier: Promise<void> | undefined): Promise<void> {
    await earlier;
    const gap = this.isEnded ? undefined : await this.#checkJumps(jumps);
    this.#checks.shift();
    if (gap === undefined || this.isEnded) return;
    const { to } = jumps[0];
    this.#unreported.push({ to, gap });
    // A table view may have to start again, which need not wait for the next message.
    if (this.#scope.options.keepsKeys) this.onReached(to);
  }
}
