import { ServerError, type TopicName } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { AckSet, ManagedCursor, ManagedLedger, Position } from "../../../managed-ledger/index.ts";
import { BrokerError } from "../../broker-error.ts";
import type { HeldAck, HeldListener, TransactionAcks } from "../../subscription/subscription-transactions.ts";
import {
  formatTransactionId,
  parseTransactionId,
  type TransactionAction,
  type TransactionId,
} from "../../subscription/transaction-id.ts";
import { type AckRules, HeldAcks } from "./held-acks.ts";
import { RecordLog } from "./record-log.ts";
import type { TopicSubscription } from "./transaction-table.ts";

/** An acknowledgement in the log: ledger id, entry id, batch size, and the halves of the words of its ack set. */
type StoredAck = readonly [ledgerId: number, entryId: number, batchSize: number, ackSet?: readonly number[]];

/** A record in the log of a topic's pending acknowledgements. */
interface PendingAckRecord {
  readonly subscription: string;
  readonly transaction: string;
  readonly individual?: readonly StoredAck[];
  readonly cumulative?: StoredAck;
  /** Set when the transaction has ended. */
  readonly ended?: true;
}

function storedAck({ position: { ledgerId, entryId }, batchSize, ackSet }: HeldAck): StoredAck {
  if (ackSet === undefined) return [ledgerId, entryId, batchSize];
  return [ledgerId, entryId, batchSize, ackSet.flatMap(({ low, high }) => [low, high])];
}

function heldAck([ledgerId, entryId, batchSize, words]: StoredAck): HeldAck {
  const ackSet: AckSet | undefined = words && pairs(words);
  return { position: { ledgerId, entryId }, batchSize, ackSet };
}

function pairs(words: readonly number[]): AckSet {
  const count = words.length / 2;
  return Array.from({ length: count }, (_, i) => ({ low: words[2 * i] as number, high: words[2 * i + 1] as number }));
}

/** The cursor of the log, with Pulsar's name. */
const CURSOR = "__pending_ack_state";
/** The value of the cursor's property for each subscription that a transaction has used. */
const USED = "used";

/** A subscription that transactions can acknowledge messages on. */
export interface AcknowledgedSubscription {
  readonly cursor: ManagedCursor;
  /** Acknowledges the messages of a committed transaction. Resolves when this is stored. */
  commit(acks: TransactionAcks): Promise<void>;
  /** Delivers messages again that an aborted transaction had acknowledged. */
  redeliver(positions: readonly Position[]): void;
}

export interface PendingAcksOptions {
  topic: TopicName;
  clock: Clock;
  rules: AckRules;
  /** Opens the log. Returns undefined if it is missing and `create` is false. */
  openLog(create: boolean): Promise<ManagedLedger | undefined>;
  subscription(name: string): AcknowledgedSubscription | undefined;
  /** Called with the first acknowledgement of a transaction, and for each open transaction when the topic loads. */
  onJoined(id: TransactionId, member: TopicSubscription): void;
  /** Called when the log cannot be written. The topic has to be loaded again. */
  onFailed(): void;
}

/**
 * The acknowledgements of open transactions on all subscriptions of a topic. They are stored in a log until the
 * transaction ends. Methods reject with a `BrokerError` or a `ManagedLedgerError`.
 */
export class PendingAcks {
  readonly #options: PendingAcksOptions;
  readonly #held = new Map<string, HeldAcks>();
  /** The positions of the records of each open transaction, by subscription and transaction. */
  readonly #records = new Map<string, Position[]>();
  #log: Promise<RecordLog<PendingAckRecord>> | undefined;
  #ledger: ManagedLedger | undefined;
  /** When the log was opened and read, in ms since 1970. */
  recovered: { readonly startMs: number; readonly endMs: number } = { startMs: 0, endMs: 0 };

  constructor(options: PendingAcksOptions) {
    this.#options = options;
  }

  /** The managed ledger of the log. Undefined until the first acknowledgement in a transaction. */
  get ledger(): ManagedLedger | undefined {
    return this.#ledger;
  }

  /** Returns the held acknowledgements of a subscription, if a transaction has used it. */
  of(subscription: string): HeldAcks | undefined {
    return this.#held.get(subscription);
  }

  /** Returns whether a transaction has used a subscription. With `combinesParts`, an unload can forget that. */
  hasUsed(subscription: string): boolean {
    return this.#held.has(subscription) || this.#ledger?.cursors.get(CURSOR)?.properties[subscription] === USED;
  }

  /** Restores the acknowledgements of open transactions. */
  async recover(): Promise<void> {
    const ledger = await this.#options.openLog(false);
    if (ledger === undefined) return;
    this.#log = this.#read(ledger);
    await this.#log;
    for (const [subscription, { transactions }] of this.#held) {
      for (const key of transactions.keys()) this.#joined(parseTransactionId(key), subscription);
    }
  }

  async hold(subscription: string, id: TransactionId, acks: readonly HeldAck[], onHeld: HeldListener): Promise<void> {
    const log = await this.#opened();
    const { held, target } = this.#openOf(subscription);
    const transaction = formatTransactionId(id);
    try {
      for (const ack of acks) held.check(transaction, ack);
    } catch (conflict) {
      for (const ack of acks) if (held.isStranded(ack)) onHeld(ack.position, ack.batchSize, true);
      throw conflict;
    }
    const isFirst = !held.transactions.has(transaction);
    for (const ack of acks) {
      const messages = held.hold(transaction, ack);
      const isWhole = ack.ackSet === undefined || held.holdsAll(ack.position, target.cursor.ackSetOf(ack.position));
      onHeld(ack.position, messages, isWhole);
    }
    if (isFirst) this.#joined(id, subscription);
    await this.#write(log, { subscription, transaction, individual: acks.map(storedAck) });
    if (!this.#options.rules.combinesParts) await this.#storeUse(subscription, USED);
  }

  async #storeUse(subscription: string, value: typeof USED | undefined): Promise<void> {
    const cursor = this.#ledger?.cursors.get(CURSOR);
    const { [subscription]: stored, ...others } = cursor?.properties ?? {};
    if (stored !== value)
      await cursor?.setProperties(value === undefined ? others : { ...others, [subscription]: value });
  }

  async holdCumulative(subscription: string, id: TransactionId, ack: HeldAck): Promise<void> {
    const log = await this.#opened();
    const { held } = this.#openOf(subscription);
    const transaction = formatTransactionId(id);
    const isFirst = !held.transactions.has(transaction);
    held.checkCumulative(transaction, ack);
    held.holdCumulative(transaction, ack);
    if (isFirst) this.#joined(id, subscription);
    await this.#write(log, { subscription, transaction, cumulative: storedAck(ack) });
  }

  /**
   * Applies or discards the acknowledgements of a transaction. Does nothing if the transaction has not used the
   * subscription.
   */
  async end(subscription: string, id: TransactionId, action: TransactionAction): Promise<void> {
    const transaction = formatTransactionId(id);
    const held = this.#held.get(subscription);
    const acks = held?.transactions.get(transaction);
    if (held === undefined || acks === undefined) return;
    const { target } = this.#openOf(subscription);
    if (action === "commit") await target.commit(acks);
    held.take(transaction);
    if (action === "abort") target.redeliver(acks.individual.map(({ position }) => position));
    await this.#write(await this.#opened(), { subscription, transaction, ended: true });
  }

  /** Returns whether a transaction that has not ended has acknowledged messages on a subscription. */
  has(subscription: string, id: TransactionId): boolean {
    return this.#held.get(subscription)?.transactions.has(formatTransactionId(id)) === true;
  }

  /** Forgets the acknowledgements of a deleted subscription, so that a new one with its name does not get them. */
  async subscriptionDeleted(subscription: string): Promise<void> {
    const held = this.#held.get(subscription);
    if (!this.hasUsed(subscription)) return;
    this.#held.delete(subscription);
    const log = await this.#opened();
    const ended = [...(held?.transactions.keys() ?? [])];
    await Promise.all(ended.map((transaction) => this.#write(log, { subscription, transaction, ended: true })));
    await this.#storeUse(subscription, undefined);
  }

  /** Closes the log. */
  async close(): Promise<void> {
    // Ignore a failure to open the log. The caller that needed it has reported it.
    await this.#log?.catch(() => undefined);
    await this.#ledger?.close();
  }

  /** Deletes the log. */
  async delete(): Promise<void> {
    await this.#log?.catch(() => undefined);
    await this.#ledger?.delete();
  }

  #joined(id: TransactionId, subscription: string): void {
    this.#options.onJoined(id, { topic: this.#options.topic.toString(), subscription });
  }

  #opened(): Promise<RecordLog<PendingAckRecord>> {
    this.#log ??= this.#create().catch((error: unknown) => {
      this.#log = undefined;
      throw error;
    });
    return this.#log;
  }

  async #create(): Promise<RecordLog<PendingAckRecord>> {
    return this.#read((await this.#options.openLog(true)) as ManagedLedger);
  }

  async #read(ledger: ManagedLedger): Promise<RecordLog<PendingAckRecord>> {
    const { clock } = this.#options;
    const startMs = clock.now();
    this.#ledger = ledger;
    const done: Position[] = [];
    const log = await RecordLog.open<PendingAckRecord>(ledger, CURSOR, (record, position) => {
      done.push(...this.#recorded(record, position));
      this.#replay(record);
    });
    log.forget(done);
    this.recovered = { startMs, endMs: clock.now() };
    return log;
  }

  #replay({ subscription, transaction, individual = [], cumulative, ended }: PendingAckRecord): void {
    const held = this.#heldBy(subscription);
    if (ended) held?.take(transaction);
    for (const ack of individual) held?.hold(transaction, heldAck(ack));
    if (cumulative !== undefined) held?.holdCumulative(transaction, heldAck(cumulative));
  }

  /**
   * Returns an open subscription. Throws `ServiceNotReady` if it is being closed or deleted, so that no acknowledgement
   * is lost: the next owner of the topic accepts it.
   */
  #openOf(subscription: string): { held: HeldAcks; target: AcknowledgedSubscription } {
    const target = this.#options.subscription(subscription);
    const held = this.#heldBy(subscription);
    if (target !== undefined && held !== undefined) return { held, target };
    const message = `Subscription ${subscription} of topic ${this.#options.topic} is closed`;
    throw new BrokerError(ServerError.ServiceNotReady, message);
  }

  /** Returns undefined if the subscription has been deleted. */
  #heldBy(subscription: string): HeldAcks | undefined {
    const found = this.#held.get(subscription);
    const target = this.#options.subscription(subscription);
    if (found !== undefined || target === undefined) return found;
    const held = new HeldAcks(`[${this.#options.topic}][${subscription}]`, target.cursor, this.#options.rules);
    this.#held.set(subscription, held);
    return held;
  }

  async #write(log: RecordLog<PendingAckRecord>, record: PendingAckRecord): Promise<void> {
    try {
      log.forget(this.#recorded(record, await log.append(record)));
    } catch (error) {
      // The log lacks a change that this object contains. Load the topic again, so that both are the same.
      this.#options.onFailed();
      throw error;
    }
  }

  /** Returns the positions of the records that are no longer needed. */
  #recorded({ subscription, transaction, ended }: PendingAckRecord, position: Position): readonly Position[] {
    const key = `${subscription} ${transaction}`;
    const records = this.#records.get(key) ?? [];
    records.push(position);
    if (ended) this.#records.delete(key);
    else this.#records.set(key, records);
    return ended ? records : [];
  }
}
