import type { MessageId, SubscriptionType } from "@pulsewire/client";
import type { Target } from "./step.ts";
import type { Rules } from "./walk.ts";

/** A message that the broker confirmed, and its place in the topic. */
export interface Stored {
  readonly label: number;
  readonly key: string;
  readonly id: MessageId;
}

/** A message as an application got it. */
export interface Delivery {
  readonly label: number;
  readonly consumer: string;
  readonly redeliveryCount: number;
}

const entryOf = ({ id }: Stored): string => `${id.ledgerId}:${id.entryId}`;

/**
 * What one subscription owes its consumers, by Pulsar's rules: every confirmed message is delivered until it is
 * acknowledged. Each server has a model of its own, since with several consumers chance decides who gets a message.
 */
export class SubscriptionModel {
  readonly rules: Rules;
  readonly #type: SubscriptionType;
  /** Confirmed messages in the order of the topic. */
  readonly log: Stored[] = [];
  /** Connected consumers. */
  readonly consumers: string[] = [];
  readonly #acknowledged = new Set<number>();
  /** Whether a transaction has acknowledged messages. */
  hasTransactionalAcks = false;
  hasMoved = false;
  /** Messages an application has and did not acknowledge, with the consumer that got them. */
  readonly #held = new Map<number, string>();
  /** Key_Shared: messages that were held when a consumer came or left. */
  #heldBefore: ReadonlySet<number> = new Set();
  /** Classic Key_Shared: the messages that the topic had when the latest consumer joined others. */
  #beforeJoin: readonly Stored[] = [];
  /** Entries of which the broker may have forgotten some acknowledgements. */
  readonly #forgotten = new Set<string>();
  /** Acknowledged messages that have arrived again. */
  readonly repeated: number[] = [];
  /** How often each entry was sent again because a consumer asked for it, in all and since its last acknowledgement. */
  readonly #redeliveries = new Map<string, { all: number; recent: number }>();
  /** The consumer that gets everything, if the subscription has such a one. */
  #active: string | undefined;
  /** Deliveries of messages whose receipt is still on its way. */
  readonly #early: Delivery[] = [];
  #sending = false;

  constructor(type: SubscriptionType, rules: Rules) {
    this.rules = rules;
    this.#type = type;
  }

  /** One consumer gets everything, in order. */
  get singleActive(): boolean {
    return this.#type === "Exclusive" || this.#type === "Failover";
  }

  get heldLabels(): readonly number[] {
    return [...this.#held.keys()].sort((a, b) => a - b);
  }

  holderOf(label: number): string | undefined {
    return this.#held.get(label);
  }

  /** Messages that a consumer has to get, in the order of the topic. */
  get owed(): readonly Stored[] {
    return this.log.filter(({ label }) => !this.#acknowledged.has(label) && !this.#held.has(label));
  }

  /** Owed messages that nothing holds back. */
  get due(): readonly Stored[] {
    if (this.consumers.length === 0) return [];
    const isWaiting = this.#beforeJoin.some(({ label }) => !this.#acknowledged.has(label));
    if (isWaiting && this.consumers.length > 1) return [];
    const blocked = this.#keysHeldBefore;
    return this.owed.filter(({ key }) => !blocked.has(key));
  }

  /**
   * Key_Shared: keys of which a consumer has messages since before another one came or left. If the key belongs to another
   * consumer now, its next messages wait.
   */
  get #keysHeldBefore(): ReadonlySet<string> {
    const held = this.log.filter(({ label }) => this.#heldBefore.has(label) && this.#held.has(label));
    return new Set(held.map(({ key }) => key));
  }

  /** Some messages of a batch are acknowledged and some are not. */
  get hasPartlyAcknowledgedEntry(): boolean {
    return this.#partlyAcknowledged.length > 0;
  }

  get #partlyAcknowledged(): readonly string[] {
    const open = new Set(this.log.filter(({ label }) => !this.#acknowledged.has(label)).map(entryOf));
    return this.log.flatMap((one) => (this.#acknowledged.has(one.label) && open.has(entryOf(one)) ? entryOf(one) : []));
  }

  /** Notes that the broker forgets the acknowledgements of partly acknowledged batches, if its rules allow that. */
  forgetBatches(): void {
    if (this.rules.repeatsBatches) for (const entry of this.#partlyAcknowledged) this.#forgotten.add(entry);
  }

  /** Returns whether a message is acknowledged, but may arrive again. */
  mayRepeat(label: number): boolean {
    return this.#acknowledged.has(label) && this.#forgotten.has(entryOf(this.#stored(label)));
  }

  /** Returns whether an entry of these messages also has other ones. */
  sharesEntry(labels: readonly number[]): boolean {
    const entries = new Set(labels.map((label) => entryOf(this.#stored(label))));
    return this.log.some((stored) => entries.has(entryOf(stored)) && !labels.includes(stored.label));
  }

  /** Messages of the same entry that come later and are acknowledged. */
  hasAcknowledgedBehind(label: number): boolean {
    const place = this.log.findIndex((stored) => stored.label === label);
    const entry = entryOf(this.log[place] as Stored);
    return this.log
      .slice(place + 1)
      .some((stored) => entryOf(stored) === entry && this.#acknowledged.has(stored.label));
  }

  onSending(): void {
    this.#sending = true;
  }

  /** Adds confirmed messages and checks the deliveries that came before their receipts. */
  onConfirmed(messages: readonly Stored[]): string[] {
    this.#sending = false;
    const lost = messages.filter(({ id }) => id.ledgerId < 0);
    if (lost.length > 0) return [`${lost.map(({ label }) => label)} were confirmed and not stored`];
    this.log.push(...messages);
    this.log.sort((a, b) => a.id.compareTo(b.id));
    return this.#early.splice(0).flatMap((delivery) => this.onDelivered(delivery));
  }

  /** Returns what is wrong with a delivery, if anything. */
  onDelivered(delivery: Delivery): string[] {
    const { label, consumer } = delivery;
    const stored = this.log.find((one) => one.label === label);
    if (stored === undefined) {
      if (!this.#sending) return [`${consumer} got ${label}, which is not in the topic`];
      this.#early.push(delivery);
      return [];
    }
    if (this.singleActive) this.activate(consumer);
    const problem = this.#problemWith(delivery, this.#redeliveries.get(entryOf(stored)) ?? { all: 0, recent: 0 });
    this.#held.set(label, consumer);
    return problem === undefined ? [] : [problem];
  }

  #problemWith(
    { label, consumer, redeliveryCount }: Delivery,
    { all, recent }: { all: number; recent: number },
  ): string | undefined {
    if (this.#acknowledged.has(label)) return `${consumer} got ${label}, which was acknowledged`;
    if (this.#held.has(label)) return `${consumer} got ${label}, which ${this.#held.get(label)} still has`;
    const first = this.owed[0]?.label;
    if (this.singleActive && first !== label) return `${consumer} got ${label} before ${first}`;
    // Pulsar counts from 0 again when a message of the same batch is acknowledged
    if (redeliveryCount === all || redeliveryCount === recent) return undefined;
    return `${consumer} got ${label} with redelivery count ${redeliveryCount}, not ${all}`;
  }

  get active(): string | undefined {
    return this.#active;
  }

  /** A consumer is the active one. If it was not, it starts with the first unacknowledged message. */
  activate(consumer: string | undefined): void {
    if (consumer === this.#active) return;
    this.#active = consumer;
    this.#held.clear();
  }

  acknowledge(labels: readonly number[]): void {
    for (const label of labels) {
      const redeliveries = this.#redeliveries.get(entryOf(this.#stored(label)));
      if (redeliveries !== undefined) redeliveries.recent = 0;
      this.#acknowledged.add(label);
      this.#held.delete(label);
    }
    if (!this.rules.keepsBatchIndexes) this.forgetBatches();
  }

  acknowledgeUpTo(label: number): void {
    const place = this.log.findIndex((stored) => stored.label === label);
    this.acknowledge(this.log.slice(0, place + 1).map((stored) => stored.label));
  }

  /** Shared subscriptions redeliver single entries. The others start again with the first unacknowledged message. */
  redeliver(labels: readonly number[]): void {
    if (this.singleActive) {
      this.#held.clear();
      return;
    }
    const entries = new Set(this.log.filter(({ label }) => labels.includes(label)).map(entryOf));
    for (const entry of entries) {
      const { all, recent } = this.#redeliveries.get(entry) ?? { all: 0, recent: 0 };
      this.#redeliveries.set(entry, { all: all + 1, recent: recent + 1 });
    }
    for (const stored of this.log) if (entries.has(entryOf(stored))) this.#held.delete(stored.label);
  }

  heldBy(consumer: string): readonly number[] {
    return this.heldLabels.filter((label) => this.#held.get(label) === consumer);
  }

  /** All consumers are disconnected. Redeliveries are counted from 0 again. */
  disconnectAll(): void {
    this.#held.clear();
    this.#active = undefined;
    this.#redeliveries.clear();
  }

  open(consumer: string): void {
    if (this.#type === "Key_Shared" && !this.rules.drainsKeys && this.consumers.length > 0) {
      this.#beforeJoin = [...this.log];
    }
    this.consumers.push(consumer);
    this.#keysMayMove();
  }

  close(consumer: string): void {
    this.consumers.splice(this.consumers.indexOf(consumer), 1);
    if (this.rules.version === "2.10.2" && !this.singleActive) this.redeliver(this.heldBy(consumer));
    for (const label of this.heldBy(consumer)) this.#held.delete(label);
    if (this.consumers.length === 0) this.disconnectAll();
    this.#keysMayMove();
  }

  #keysMayMove(): void {
    if (this.#type === "Key_Shared" && this.rules.drainsKeys) this.#heldBefore = new Set(this.#held.keys());
  }

  /** The subscription continues at a message. Acknowledgements from there on are forgotten. */
  moveTo(target: Target): void {
    const start = this.#placeOf(target);
    this.hasMoved = true;
    this.disconnectAll();
    this.#acknowledged.clear();
    for (const { label } of this.log.slice(0, start)) this.#acknowledged.add(label);
    this.#forgotten.clear();
    if (!this.rules.keepsBatchIndexes) this.forgetBatches();
  }

  #placeOf(target: Target): number {
    if (target === "earliest") return 0;
    if (target === "latest") return this.log.length;
    if (target === "last message") return Math.max(0, this.log.length - 1);
    return this.log.findIndex(({ label }) => label === target);
  }

  #stored(label: number): Stored {
    return this.log.find((stored) => stored.label === label) as Stored;
  }
}
