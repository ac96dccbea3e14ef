import type { Connection } from "../../../connection/connection.ts";
import { retrying } from "../../../context/retry.ts";
import { InvalidConfigurationError } from "../../../errors/errors.ts";
import type { InitialPosition } from "../../options/consumer-options.ts";
import type { AckTracker } from "../acknowledging/ack-tracker.ts";
import type { ReceivedEntry } from "../entries/entry-reader.ts";
import { compareEntries } from "../entries/places.ts";
import type { ConsumerWire } from "../wire/consumer-wire.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import { type Answer, checkPosition } from "./position-check.ts";
import { reactionTo } from "./reactions.ts";
import type { ReadingPlace } from "./reading-place.ts";
import { AT_EARLIEST, type StartPosition } from "./start-position.ts";

/** The largest batch that is worth reading again for `initialPosition`. It counts towards the topic's dispatch rate. */
const BATCH_SIZE_MAX = 100;

export interface DurableGuardParts {
  readonly place: ReadingPlace;
  readonly acks: AckTracker;
  readonly wire: ConsumerWire;
  restart(start: StartPosition): void;
}

/**
 * Decides when the consumer of a durable subscription checks its position. The broker stores that position, so a check
 * matters only if a new connection can lead to another cluster. An unload costs no request.
 */
export class DurableGuard {
  readonly #scope: PartitionScope;
  readonly #parts: DurableGuardParts;
  /** Whether the consumer is the only one of its subscription, and would skip messages if it created that again. */
  readonly #isAloneAtEnd: boolean;
  /** The latest attachment. */
  #previous: { readonly connection: Connection; readonly life: number } | undefined;
  /** The answer since then. It holds for all attempts on its connection. */
  #checked: { readonly connection: Connection; readonly answer: Answer } | undefined;
  /** The furthest entry that has arrived, if `#isAloneAtEnd`. The ledger id is -1 before the first one. */
  readonly #furthest = { ledgerId: -1, entryId: -1 };
  /** Whether the topic was empty when the consumer subscribed. */
  #wasEmpty = false;
  /** Whether hidden markers can follow the furthest entry. */
  #isInTransaction = false;
  /** Set until the first entry of an attachment has arrived. */
  #isFirst = false;

  constructor(scope: PartitionScope, parts: DurableGuardParts) {
    this.#scope = scope;
    this.#parts = parts;
    this.#isAloneAtEnd = scope.options.type === "Exclusive" && scope.options.initialPosition === "Latest";
  }

  /** Resolves with where the subscription starts if it is missing. Rejects with a `PulsarError`. */
  async initialPosition(connection: Connection): Promise<InitialPosition> {
    const { options, consumer } = this.#scope;
    const previous = this.#previous;
    if (previous === undefined || options.initialPosition === "Earliest") return options.initialPosition;
    const answer = await this.#checkOnce(connection);
    const { ledgerId } = this.#furthest;
    const head =
      answer?.kind === "removed" && reactionTo(answer, options) === "startAtHead" ? answer.witness : undefined;
    const isAllNew = ledgerId < 0 ? this.#wasEmpty : head !== undefined && head.ledgerId > ledgerId;
    return isAllNew || previous.life !== consumer.life ? "Earliest" : "Latest";
  }

  /** Calls `begin` once acknowledgements are safe. Rejects with a `PulsarError` if the consumer has to subscribe again. */
  async onSubscribed(connection: Connection, begin: () => void): Promise<void> {
    const { consumer, options, sink, topic } = this.#scope;
    if (this.#parts.acks.pending || consumer.messages.unsettled > 0) await this.#check(connection);
    begin();
    const answer = this.#checked?.answer;
    if (answer?.kind === "unknown" && reactionTo(answer, options) === "warn")
      sink.onDoubt(`${topic}: cannot check whether this is still the same topic, and continues: ${answer.why}`);
    if (this.#isAloneAtEnd && this.#previous === undefined) void this.#askIfEmpty();
    this.#previous = { connection, life: consumer.life };
    this.#checked = undefined;
    this.#isFirst = true;
  }

  /** Called for each entry. */
  onEntry({ command: { messageId }, parsed: { metadata } }: ReceivedEntry): void {
    if (!this.#isAloneAtEnd) return;
    const furthest = this.#furthest;
    const isFirst = this.#isFirst;
    this.#isFirst = false;
    if (compareEntries(messageId, furthest) <= 0) return;
    const { ledgerId, entryId } = messageId;
    const isInTransaction = metadata.txnidLeastBits !== undefined;
    const isNext = entryId === (ledgerId === furthest.ledgerId ? furthest.entryId + 1 : 0);
    if (isFirst && furthest.ledgerId >= 0 && !isNext && !isInTransaction && !this.#isInTransaction) this.#warnOfSkip();
    furthest.ledgerId = ledgerId;
    furthest.entryId = entryId;
    this.#isInTransaction = isInTransaction;
  }

  /** Called after a seek, and when the consumer has left its topic. */
  onMoved(): void {
    this.#furthest.ledgerId = -1;
    this.#wasEmpty = false;
  }

  /** Rejects with `InvalidConfigurationError` for the id of a message that was received from another cluster. */
  async checkSeek(start: StartPosition): Promise<void> {
    const { context, consumer, topic } = this.#scope;
    const { witness } = start;
    if (witness === undefined || (consumer.life === 0 && context.pool.losses === 0)) return;
    const answer = await retrying(context, async () => {
      await consumer.whenAttached();
      return this.#previous && checkPosition(this.#scope, this.#previous.connection, { start, witness });
    });
    if (answer?.kind === "replaced")
      throw new InvalidConfigurationError(`${topic}: the id belongs to another cluster; seek to a time instead`);
  }

  /** Lets one partition ask for the others on its connection. They ask themselves only if its answer changes anything. */
  async #checkOnce(connection: Connection): Promise<Answer | undefined> {
    const { base, options, sink } = this.#scope;
    const start = this.#parts.place.current;
    if (!this.#hasQuestion || (start.kind === "id" && start.id.batchSize > BATCH_SIZE_MAX)) return undefined;
    const checks = sink.positionChecks.get(connection) ?? new Map<string, Promise<boolean>>();
    sink.positionChecks.set(connection, checks);
    if (checks.has(base) && (await checks.get(base))) return undefined;
    const checking = this.#check(connection);
    const isHarmless = (answer: Answer | undefined): boolean =>
      answer !== undefined && ["continue", "warn"].includes(reactionTo(answer, options));
    if (!checks.has(base))
      checks.set(
        base,
        checking.then(isHarmless, () => false),
      );
    return checking;
  }

  get #hasQuestion(): boolean {
    return this.#previous?.connection.open === false && this.#parts.place.current.witness !== undefined;
  }

  /** Checks the position after a lost connection, and restarts the consumer if the answer says so. */
  async #check(connection: Connection): Promise<Answer | undefined> {
    const { options, consumer } = this.#scope;
    const { life } = consumer;
    const start = this.#parts.place.current;
    const { witness } = start;
    if (!this.#hasQuestion || witness === undefined) return undefined;
    if (this.#checked?.connection === connection) return this.#checked.answer;
    const answer = await checkPosition(this.#scope, connection, { start, witness });
    if (life !== consumer.life) return undefined;
    this.#checked = { connection, answer };
    if (reactionTo(answer, options) === "restart") this.#parts.restart(AT_EARLIEST);
    return answer;
  }

  async #askIfEmpty(): Promise<void> {
    const { context, topic } = this.#scope;
    try {
      this.#wasEmpty = (await this.#parts.wire.lastMessageId()).last.entryId < 0;
    } catch (error) {
      context.logger.debug(`${topic}: cannot ask for the last message: ${String(error)}`);
    }
  }

  #warnOfSkip(): void {
    const { context, options, topic } = this.#scope;
    // The markers of a replicated subscription are hidden too.
    if (options.replicateSubscriptionState) return;
    context.logger.warn(
      `${topic}: the subscription ${options.subscription} has passed entries while its consumer was away. If it or its ` +
        'topic was deleted, it has started again at the end; initialPosition "Earliest" prevents that',
    );
  }
}
