import { EARLIEST } from "@pulsewire/protocol";
import type { Timer } from "@pulsewire/runtime";
import type { Connection } from "../../../connection/connection.ts";
import { ConnectionError, connectionLost } from "../../../errors/errors.ts";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { type Gap, gapOf } from "../../options/gap.ts";
import type { ReceivedEntry } from "../entries/entry-reader.ts";
import type { ConsumerWire } from "../wire/consumer-wire.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import type { Permits } from "../wire/permits.ts";
import { Jumps } from "./jumps.ts";
import { briefly, firstEntry, type SeenEntry, type Sight } from "./look.ts";
import { type Answer, checkPosition, type Jump, witnessOf } from "./position-check.ts";
import { gapFor, reactionTo } from "./reactions.ts";
import type { ReadingPlace } from "./reading-place.ts";
import { AT_EARLIEST, isAtEnd, isAtMessage, type StartPosition, type Witness } from "./start-position.ts";

/** Time in ms without an entry after which the client reads its witness. Most readers get an entry or close earlier. */
const READ_WITNESS_MS = 500;
/** Maximum time in ms of an unload during which an empty topic is not suspected of gaining and losing messages. */
const UNLOAD_MS_MAX = 5000;

export interface ReaderGuardParts {
  readonly wire: ConsumerWire;
  readonly permits: Permits;
  readonly place: ReadingPlace;
  restart(start: StartPosition): void;
}

/**
 * Decides when a non-durable subscription checks its position:
 *
 * 1. The first attachment asks where the subscription is. That makes the position concrete, and gives it a witness.
 * 2. Each later attachment checks the witness. A reader receives it as its first entry, so this costs no round trip.
 * 3. Each attachment checks the places where the ids of its entries jump.
 */
export class ReaderGuard {
  readonly #scope: PartitionScope;
  readonly #parts: ReaderGuardParts;
  /** Set while entries have to wait for a check. Never rejects. */
  #checking: Promise<void> | undefined;
  /** Set until the first entry of an attachment has arrived. */
  #first: PromiseWithResolvers<SeenEntry> | undefined;
  /** Watches the entries of the latest attachment. */
  jumps: Jumps | undefined;
  /** The latest attempt to subscribe. */
  #previous: { readonly connection: Connection; readonly life: number } | undefined;
  /** The last message of the topic when the latest attachment began. */
  #known: ChunkPlace | undefined;
  /** Whether a table view continues in the compacted part of its topic, as Java's does, because it cannot check. */
  resumesCompacted = false;
  #renamings = 0;
  /** Whether a consumer has to delete its subscription once, by closing it. */
  #renews = false;
  /** When the broker closed the consumer, if it could have sent an entry until then. */
  #unloadedAtMs: number = Number.NEGATIVE_INFINITY;
  #timer: Timer | undefined;
  /** The reading of the witness. Never rejects. */
  #reading: Promise<void> | undefined;

  constructor(scope: PartitionScope, parts: ReaderGuardParts) {
    this.#scope = scope;
    this.#parts = parts;
  }

  /**
   * Returns the name to subscribe with. A broker ignores the start position if it still has the subscription, from a seek
   * or from a connection whose end it has not noticed. Only a migration prepares a subscription on purpose.
   */
  subscriptionOn(connection: Connection): string {
    const { options, consumer } = this.#scope;
    const previous = this.#previous;
    this.#end();
    this.#previous = { connection, life: consumer.life };
    if (previous !== undefined && !this.#parts.place.isMigrating) {
      const hasRestarted = previous.life !== consumer.life;
      if (!options.isReader) this.#renews ||= hasRestarted;
      else if (hasRestarted || !previous.connection.open) this.#renamings++;
    }
    return this.#renamings === 0 ? options.subscription : `${options.subscription}-${this.#renamings}`;
  }

  /**
   * Checks a new subscription, and calls `begin` to let the broker send entries. Rejects with a `PulsarError` if the
   * consumer has to subscribe again.
   */
  async onSubscribed(connection: Connection, begin: () => void): Promise<void> {
    const { place } = this.#parts;
    const start = place.current;
    const first = Promise.withResolvers<SeenEntry>();
    this.#first = first;
    const jumps: Jumps = new Jumps(this.#scope, this.#parts.permits, (found) =>
      this.#checkJumps(connection, jumps, found),
    );
    this.#known = undefined;
    // A table view that continues reads no compacted entries.
    if (this.#scope.options.keepsKeys && isAtMessage(start) && !this.resumesCompacted) jumps.compactedUpTo = EARLIEST;
    this.jumps = jumps;
    if (this.#renews) {
      this.#renews = false;
      throw connectionLost(`${this.#scope.topic}: the consumer starts again`);
    }
    const checked = this.#hold(
      start.witness === undefined
        ? this.#locate(connection, start, begin)
        : this.#verify(connection, { start, witness: start.witness, first: first.promise }, begin),
    ).then(() => this.#onChecked(connection, jumps, first.promise));
    if (start.witness === undefined || !this.#scope.options.isReader) return checked;
    // A rate limit can delay the witness for longer than a call may take. The check then goes on in the background.
    await Promise.race([checked, briefly(this.#scope, checked)]);
    checked.catch((error) => {
      if (!jumps.isEnded) void this.#scope.consumer.reattach(`checking the position: ${String(error)}`);
    });
  }

  /** Gets the fingerprint of a witness that has none: from the first entry, or else by reading it. */
  #onChecked(connection: Connection, jumps: Jumps, first: Promise<SeenEntry>): void {
    const { place } = this.#parts;
    const located = place.current;
    const { witness } = located;
    jumps.startAt(located);
    if (witness === undefined || witness.fingerprint !== undefined) return;
    void first.then((entry) => {
      // An entry of a later ledger can follow a gap that has yet to be reported.
      if (place.current === located && entry.ledgerId === witness.ledgerId) place.onWitness(witnessOf(entry));
    });
    if (witness.entryId < 0) return;
    this.#timer = this.#scope.context.runtime.clock.setTimer(READ_WITNESS_MS, () => {
      if (place.current === located) this.#reading = this.#readWitness(connection, located, witness);
    });
  }

  /** Called for each entry, before its permits are counted. */
  onEntry(entry: ReceivedEntry): void {
    this.jumps?.onEntry(entry);
    if (this.#first === undefined) return;
    const { ledgerId, entryId } = entry.command.messageId;
    this.#first.resolve({ ledgerId, entryId, metadata: entry.parsed.metadata });
    this.#first = undefined;
  }

  /** Returns the checks that an entry has to wait for, if any. The promise never rejects. */
  checkBefore({ command }: ReceivedEntry): Promise<unknown> | undefined {
    const jump = this.jumps?.checkBefore(command.messageId);
    return this.#checking === undefined ? jump : Promise.all([this.#checking, jump]);
  }

  /** Resolves once any gap before the end of the topic has been reported. Never rejects. */
  async onEnd(markDelete: ChunkPlace): Promise<void> {
    const { jumps } = this;
    await this.#checking;
    if (jumps?.isEnded === false) await jumps.onEnd(markDelete);
  }

  onDetached(isOrderly: boolean): void {
    this.#end();
    const hasWatched = isOrderly && this.#first !== undefined && !this.#parts.permits.exhausted;
    this.#unloadedAtMs = hasWatched ? this.#scope.context.runtime.clock.now() : Number.NEGATIVE_INFINITY;
  }

  /** The broker keeps the subscription of a seek, at a position that lacks the reader's latest acknowledgements. */
  onSeekFailed(): void {
    this.#renews ||= this.#scope.options.isReader && this.#previous?.connection.open === true;
  }

  /** Resolves once no temporary subscription is left. */
  async close(): Promise<void> {
    this.#end();
    await this.#reading;
  }

  /** Ends the checks of the attachment. */
  #end(): void {
    this.#timer?.cancel();
    if (this.jumps !== undefined) this.jumps.isEnded = true;
  }

  /** Keeps entries from the application during a check, and drops them if it fails. */
  async #hold(check: Promise<void>): Promise<void> {
    const { consumer } = this.#scope;
    const { generation } = consumer;
    const done = Promise.withResolvers<void>();
    this.#checking = done.promise;
    try {
      await check;
    } catch (error) {
      if (consumer.generation === generation) consumer.dropReceived();
      throw error;
    } finally {
      if (this.#checking === done.promise) this.#checking = undefined;
      done.resolve();
    }
  }

  async #locate(connection: Connection, start: StartPosition, begin: () => void): Promise<void> {
    const { context, topic } = this.#scope;
    const { wire, place } = this.#parts;
    const { clock } = context.runtime;
    const timestampMs = clock.now();
    begin();
    const answer = await wire.lastMessageId().catch((error) => {
      if (error instanceof ConnectionError) throw error;
      context.logger.warn(`${topic}: the broker does not say where the subscription is: ${String(error)}`);
    });
    wire.throwIfClosedMeanwhile(connection);
    this.#known = answer?.last;
    if (this.#scope.options.keepsKeys && this.jumps !== undefined) this.jumps.compactedUpTo = answer?.last;
    const head =
      answer?.markDelete?.entryId === -1 && !this.#scope.options.readCompacted ? answer.markDelete : undefined;
    // The compatible API also starts a partition at the id of another one, which says nothing about this one.
    const isForeign =
      start.kind === "id" &&
      start.id.partition >= 0 &&
      this.#scope.partition >= 0 &&
      start.id.partition !== this.#scope.partition;
    if (head && !isForeign && start.kind === "id" && isAtMessage(start) && start.id.ledgerId < head.ledgerId)
      this.#scope.sink.onGap(gapOf(topic, "removed", start.inclusive && start.id.entryId >= 0));
    if (answer?.markDelete !== undefined) place.onLocated(answer.markDelete, answer.last, clock.now());
    else if (isAtEnd(start)) place.restart({ kind: "time", timestampMs }, false);
  }

  async #verify(
    connection: Connection,
    { start, witness, first }: { start: StartPosition; witness: Witness; first: Promise<SeenEntry> },
    begin: () => void,
  ): Promise<void> {
    const { context, options, topic, sink } = this.#scope;
    const { wire, place } = this.#parts;
    const { jumps } = this;
    const hasWatched = context.runtime.clock.now() - this.#unloadedAtMs <= UNLOAD_MS_MAX;
    // A consumer starts only after the check. If it acknowledged a message first and the check then failed, the other consumers
    // of its subscription would have lost that message too. A reader has its subscription to itself.
    if (options.isReader) begin();
    const own = options.isReader ? await this.#receiveWitness(witness, first) : undefined;
    const answer = await checkPosition(this.#scope, connection, { start, witness, own, hasWatched });
    wire.throwIfClosedMeanwhile(connection);
    if (jumps?.isEnded) throw connectionLost(`${topic}: the consumer has moved`);
    if ((answer.kind === "same" || answer.kind === "removed") && answer.witness) place.onWitness(answer.witness);
    const gap = this.#react(answer);
    if (jumps?.isEnded && answer.kind === "unknown") throw connectionLost(`${topic}: the table view subscribes again`);
    if (gap !== undefined) sink.onGap(gap);
    if (answer.kind === "replaced") throw connectionLost(`${topic}: the topic has been replaced`);
    if (!options.isReader) begin();
  }

  /** Resolves with what the reader's own subscription shows. Its first entry is usually the witness. */
  async #receiveWitness(witness: Witness, arrived: Promise<SeenEntry>): Promise<Sight> {
    const { wire, permits } = this.#parts;
    const canReceive = !permits.exhausted && this.#scope.options.keySharedPolicy === undefined;
    const answer = await wire.lastMessageId();
    this.#known = answer.last;
    if (answer.markDelete === undefined || !canReceive || witness.entryId < 0) return answer;
    const first = await (this.#first === undefined ? arrived : firstEntry(this.#scope, wire, answer, arrived));
    return { ...answer, first };
  }

  async #checkJumps(connection: Connection, of: Jumps, jumps: readonly [Jump, ...Jump[]]): Promise<Gap | undefined> {
    try {
      const { markDelete } = await this.#parts.wire.lastMessageId();
      const answer = await checkPosition(this.#scope, connection, { jumps, markDelete, known: this.#known });
      return of.isEnded ? undefined : this.#react(answer);
    } catch (error) {
      if (!of.isEnded) this.#returnToPosition(`cannot check the position: ${String(error)}`);
      return undefined;
    }
  }

  /** Acts on an answer, and returns the gap to report, if any. */
  #react(answer: Answer): Gap | undefined {
    const { options, topic } = this.#scope;
    const reaction = reactionTo(answer, options);
    const hasResumed = this.resumesCompacted;
    this.resumesCompacted = reaction === "recover" && answer.kind === "unknown" && options.readCompacted && !hasResumed;
    if (this.resumesCompacted) {
      this.#returnToPosition("reading the compacted topic");
      return undefined;
    }
    if (reaction === "continue" || answer.kind === "same") return undefined;
    if (reaction === "recover" && answer.kind === "removed" && answer.remains === "skipped") {
      this.#returnToPosition("reading the messages that the broker has skipped");
      return undefined;
    }
    if (reaction === "restart") {
      const timestampMs = answer.kind === "replaced" ? answer.sinceMs : undefined;
      this.#parts.restart(timestampMs === undefined ? AT_EARLIEST : { kind: "time", timestampMs });
    }
    return gapFor(topic, answer);
  }

  #returnToPosition(reason: string): void {
    const { consumer } = this.#scope;
    this.#end();
    consumer.dropReceived();
    void consumer.reattach(reason);
  }

  async #readWitness(connection: Connection, start: StartPosition, { ledgerId, entryId }: Witness): Promise<void> {
    const { context, topic } = this.#scope;
    const { place } = this.#parts;
    try {
      const answer = await checkPosition(this.#scope, connection, { start, witness: { ledgerId, entryId } });
      if (place.current === start && answer.kind === "same" && answer.witness) place.onWitness(answer.witness);
    } catch (error) {
      context.logger.debug(`${topic}: cannot read the entry at the reader's position: ${String(error)}`);
    }
  }
}
