import {
  CommandSubscribeSubType,
  encodeBatch,
  encodeEntry,
  KeySharedMode,
  type MessageMetadata,
  murmur3Hash,
} from "@pulsewire/protocol";
import type { ManualClock } from "@pulsewire/runtime";
import type { ManagedLedger, ManagedLedgerOptions, Position } from "../../managed-ledger/index.ts";
import { CompactedSource } from "../../managed-ledger/index.ts";
import { StorageFixture } from "../../managed-ledger/storage-fixture.ts";
import type {
  BrokerConsumer,
  ConsumerOptions,
  ConsumerSession,
  Delivery,
  Subscription,
  SubscriptionContext,
} from "./contracts.ts";
import { createSubscription } from "./subscription.ts";

const utf8 = new TextEncoder();

/** A delivery as a client sees it. */
export interface Received {
  text: string;
  position: Position;
  redeliveryCount: number;
  ackSet: Delivery["ackSet"];
}

/** A session that records all calls. */
export class RecordingSession implements ConsumerSession {
  readonly remoteAddress: string = "memory:1";
  readonly clientVersion: string = "test";
  writable = true;
  readonly got: Received[] = [];
  readonly events: string[] = [];
  /** The number of entries in each call of `deliver`. */
  readonly groups: number[] = [];
  /** The consumer epoch of the last delivery. */
  epoch: number | undefined;

  deliver(_consumerId: number, deliveries: readonly Delivery[], consumerEpoch: number | undefined): void {
    this.groups.push(deliveries.length);
    this.epoch = consumerEpoch;
    for (const { entry, redeliveryCount, ackSet } of deliveries) {
      const position = { ledgerId: entry.ledgerId, entryId: entry.entryId };
      this.got.push({ text: entry.metadata.uuid ?? "", position, redeliveryCount, ackSet });
    }
  }

  activeConsumerChanged(_consumerId: number, active: boolean): void {
    this.events.push(active ? "active" : "inactive");
  }

  reachedEndOfTopic(): void {
    this.events.push("end");
  }

  closeConsumer(): void {
    this.events.push("closed");
  }

  checkAlive(): Promise<boolean> {
    return Promise.resolve(true);
  }

  get texts(): string[] {
    return this.got.map((g) => g.text);
  }

  /** Returns the deliveries since the last call. */
  take(): Received[] {
    return this.got.splice(0);
  }
}

export interface Attached {
  session: RecordingSession;
  consumer: BrokerConsumer;
}

export interface FixtureOptions {
  perConsumer?: number;
  perSubscription?: number;
  isMoving?: boolean;
  /** With 0, each read goes to storage and is pending until the clock settles. */
  cacheBytesMax?: number;
  context?: Partial<SubscriptionContext>;
  ledger?: ManagedLedgerOptions;
}

/** A subscription on a managed ledger in memory, with a clock that tests can move ahead. */
export class SubscriptionFixture {
  readonly clock: ManualClock;
  readonly ledger: ManagedLedger;
  readonly subscription: Subscription;
  /** Tests can change it, as a topic does when its policies change. */
  readonly context: SubscriptionContext;
  #nextId = 1;
  #sequenceId = 0;

  private constructor(clock: ManualClock, context: SubscriptionContext, subscription: Subscription) {
    this.clock = clock;
    this.ledger = context.ledger;
    this.context = context;
    this.subscription = subscription;
  }

  static async start(limits: FixtureOptions = {}): Promise<SubscriptionFixture> {
    const storage = await StorageFixture.start(1);
    const { clock } = storage;
    const options = { ensembleSize: 1, writeQuorum: 1, ackQuorum: 1, ...limits.ledger };
    const ledger = await storage.node(limits.cacheBytesMax).factory.open("public/default/persistent/t", options);
    const cursor = await ledger.openCursor("s");
    const context = {
      clock,
      ledger,
      topicName: "persistent://public/default/t",
      maxUnackedMessagesPerConsumer: limits.perConsumer ?? 50_000,
      maxUnackedMessagesPerSubscription: limits.perSubscription ?? 200_000,
      failoverDelayMs: 1000,
      compactedSource: () => new CompactedSource(cursor, ledger.compacted),
      isMoving: limits.isMoving ?? false,
      ...limits.context,
    };
    const subscription = createSubscription(context, "s", cursor);
    ledger.onAdvance(() => subscription.notify());
    return new SubscriptionFixture(clock, context, subscription);
  }

  join(type: keyof typeof CommandSubscribeSubType, permits = 1000, more: Partial<ConsumerOptions> = {}): Attached {
    const session = new RecordingSession();
    const consumerId = this.#nextId++;
    const consumer = this.subscription.addConsumer({
      consumerId,
      consumerName: `c${consumerId}`,
      type: CommandSubscribeSubType[type],
      priorityLevel: 0,
      metadata: {},
      readCompacted: false,
      keySharedMeta: undefined,
      startMessageId: undefined,
      schema: undefined,
      consumerEpoch: undefined,
      session,
      ...more,
    });
    if (permits > 0) consumer.flow(permits);
    return { session, consumer };
  }

  /** Publishes a message. The sessions record its text. */
  async publish(text: string, more: Partial<MessageMetadata> = {}): Promise<Position> {
    const position = this.#append(text, more);
    await this.clock.settle();
    return position;
  }

  #append(text: string, more: Partial<MessageMetadata>): Promise<Position> {
    const metadata = { producerName: "p", sequenceId: this.#sequenceId++, publishTime: this.clock.now(), uuid: text };
    const data = encodeEntry({ ...metadata, ...more }, utf8.encode(text));
    const { promise, resolve, reject } = Promise.withResolvers<Position>();
    this.ledger.append(data, { onAppended: resolve, onAppendFailed: reject });
    return promise;
  }

  async publishAll(from: number, to: number, key?: (i: number) => string): Promise<Position[]> {
    const positions: Position[] = [];
    for (let i = from; i < to; i++) {
      positions.push(await this.publish(String(i), key === undefined ? {} : { partitionKey: key(i) }));
    }
    return positions;
  }

  /** Publishes messages that become readable at the same time. The text of each is its index in the topic. */
  async publishTogether(messages: number | readonly Partial<MessageMetadata>[]): Promise<Position[]> {
    const all = typeof messages === "number" ? Array.from({ length: messages }, () => ({})) : messages;
    const last = this.ledger.lastConfirmed;
    this.subscription.cursor.limitReads(() => last);
    const positions = Promise.all(all.map((more) => this.#append(String(this.#sequenceId), more)));
    await this.clock.settle();
    await positions;
    this.subscription.cursor.limitReads(() => this.ledger.lastConfirmed);
    this.subscription.notify();
    await this.clock.settle();
    return positions;
  }

  /** Publishes an entry with several messages. */
  publishBatch(text: string, count: number): Promise<Position> {
    const payload = utf8.encode("m");
    const batch = encodeBatch(Array.from({ length: count }, () => ({ metadata: { payloadSize: 1 }, payload })));
    return this.publish(text, { numMessagesInBatch: count, uncompressedSize: batch.length });
  }
}

export function ack({ consumer }: Attached, ...positions: Position[]): void {
  consumer.acknowledge(positions.map((position) => ({ position, ackSet: undefined })));
}

export function range(from: number, to: number): string[] {
  return Array.from({ length: to - from }, (_, i) => String(from + i));
}

/** Returns the options of a consumer that requests exactly the hashes of some keys. */
export function withKeys(...keys: string[]): Partial<ConsumerOptions> {
  const hashRanges = keys.map((key) => murmur3Hash(key) % 65536).map((hash) => ({ start: hash, end: hash }));
  return { keySharedMeta: { keySharedMode: KeySharedMode.STICKY, hashRanges } };
}

/** Returns the metadata of one message for each key. */
export function keyed(...keys: string[]): Partial<MessageMetadata>[] {
  return keys.map((partitionKey) => ({ partitionKey }));
}
