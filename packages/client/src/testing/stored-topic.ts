import { CommandSubscribeInitialPosition, CommandType, type MessageMetadata, ServerError } from "@pulsewire/protocol";
import { compareEntries } from "../consuming/partition/entries/places.ts";
import type { ChunkPlace } from "../messages/message-id.ts";
import type { BodyOf, FakeBroker, FakeConnection } from "./fake-broker.ts";

type Subscribe = BodyOf<typeof CommandType.SUBSCRIBE>;

/** What a topic has. Ids are written as `ledger:entry`, and each message has its id as its text. */
export interface TopicContent {
  /** The number of entries of each ledger. */
  ledgers: Record<number, number>;
  /** The last entry that the broker remembers to have written. Default: the last one of the last ledger. */
  end?: string;
  /** What the broker names as the last message. Default: the last one that it delivers. */
  last?: string;
  /** The size of the batch that the broker names as the last one. */
  lastBatchSize?: number;
  /** The entries that the broker does not deliver. */
  hidden?: readonly string[];
  /** The messages of deleted ledgers that a compaction has kept. */
  compacted?: readonly string[];
  metadata?: Partial<MessageMetadata>;
  isDamaged?: boolean;
  /** Whether the broker leaves out the position of a subscription, as old versions do. */
  hidesPositions?: boolean;
  /** Returns the error with which the broker rejects a subscription, if any. */
  refuses?(subscribe: Subscribe): keyof typeof ServerError | false;
  /** Returns whether a subscription gets no entries for now. */
  throttles?(subscribe: Subscribe): boolean;
}

interface Subscription {
  readonly command: Subscribe;
  readonly connection: FakeConnection;
  markDelete: ChunkPlace;
  delivered: ChunkPlace;
  permits: number;
}

export function placeAt(id: string): ChunkPlace {
  const [ledgerId, entryId] = id.split(":").map(Number) as [number, number];
  return { ledgerId, entryId };
}

export const isCheck = ({ subscription }: Subscribe): boolean => subscription.includes("-check-");

export function metadataAt(id: string): MessageMetadata {
  const { ledgerId, entryId } = placeAt(id);
  return { producerName: "p", sequenceId: 100 * ledgerId + entryId, publishTime: 5, partitionKey: id };
}

/** Gives all topics of a fake broker the same stored entries. A subscription ends with its consumer. */
export class StoredTopic {
  content: TopicContent;
  readonly #broker: FakeBroker;
  readonly #subscriptions = new Map<number, Subscription>();

  constructor(broker: FakeBroker, content: TopicContent) {
    this.#broker = broker;
    this.content = content;
    broker.hidesChecks = false;
    broker.on(CommandType.SUBSCRIBE, (command, connection) => this.#subscribe(command, connection));
    broker.on(CommandType.CLOSE_CONSUMER, ({ consumerId }) => {
      this.#subscriptions.delete(Number(consumerId));
      return false;
    });
    broker.on(CommandType.FLOW, ({ consumerId, messagePermits }) => {
      const subscription = this.#subscriptions.get(Number(consumerId));
      if (subscription !== undefined) subscription.permits += messagePermits;
      this.#dispatch();
      return true;
    });
    broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ consumerId, requestId }, connection) => {
      const subscription = this.#subscriptions.get(Number(consumerId));
      if (subscription === undefined) return false;
      const { command, markDelete } = subscription;
      const { last = this.#visibleTo(command).at(-1) ?? "-1:-1", lastBatchSize = 0, hidesPositions } = this.content;
      const lastMessageId = { batchIndex: lastBatchSize - 1, ...placeAt(last) };
      const body = { requestId, lastMessageId, consumerMarkDeletePosition: hidesPositions ? undefined : markDelete };
      connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body });
      return true;
    });
  }

  /** The number of temporary subscriptions that clients have asked for. */
  get looks(): number {
    return this.#broker.of(CommandType.SUBSCRIBE).filter(isCheck).length;
  }

  /** The number of temporary subscriptions that are still open. */
  get openLooks(): number {
    return [...this.#subscriptions.values()].filter(({ command }) => isCheck(command)).length;
  }

  /** Changes the topic while its consumers stay attached. With `skipsTo`, the broker also acknowledges up to that entry. */
  change(content: TopicContent, skipsTo?: string): void {
    this.content = content;
    for (const subscription of skipsTo === undefined ? [] : this.#subscriptions.values()) {
      subscription.markDelete = placeAt(skipsTo as string);
      subscription.delivered = subscription.markDelete;
    }
    this.#dispatch();
  }

  /** Ends all consumers, by closing them or their connection, and changes the topic before they return. */
  interrupt(how: "unload" | "drop", content: TopicContent = this.content): void {
    for (const [consumerId, { connection }] of this.#subscriptions) {
      if (how === "drop") connection.drop();
      else connection.send({ type: CommandType.CLOSE_CONSUMER, body: { consumerId, requestId: 0 } });
    }
    this.#subscriptions.clear();
    this.content = content;
  }

  #subscribe(command: Subscribe, connection: FakeConnection): boolean {
    const refusal = this.content.refuses?.(command);
    if (refusal) {
      const body = { requestId: command.requestId, error: ServerError[refusal], message: "on purpose" };
      connection.send({ type: CommandType.ERROR, body });
      return true;
    }
    const markDelete = this.#before(command);
    const delivered = command.readCompacted && markDelete.entryId < 0 ? placeAt("-1:-1") : markDelete;
    this.#subscriptions.set(Number(command.consumerId), { command, connection, markDelete, delivered, permits: 0 });
    return false;
  }

  /** Returns the position before the first entry of a new subscription. */
  #before({ startMessageId: start, initialPosition }: Subscribe): ChunkPlace {
    const { ledgers } = this.content;
    const ids = Object.keys(ledgers).map(Number);
    const lastId = ids.at(-1) as number;
    const end = placeAt(this.content.end ?? `${lastId}:${(ledgers[lastId] as number) - 1}`);
    const head = { ledgerId: ids[0] as number, entryId: -1 };
    const ledgerId = start && ids.find((id) => id >= start.ledgerId);
    if (start === undefined || ledgerId === undefined)
      return initialPosition === CommandSubscribeInitialPosition.Earliest ? head : end;
    const entryId = ledgerId === start.ledgerId ? Math.min(start.entryId, ledgers[ledgerId] as number) : 0;
    return { ledgerId, entryId: Math.max(0, entryId) - 1 };
  }

  #visibleTo({ readCompacted }: Subscribe): string[] {
    const { ledgers, hidden = [], compacted = [] } = this.content;
    const stored = Object.entries(ledgers).flatMap(([id, length]) => Array.from({ length }, (_, at) => `${id}:${at}`));
    return [...(readCompacted ? compacted : []), ...stored.filter((id) => !hidden.includes(id))];
  }

  #dispatch(): void {
    const { metadata, isDamaged = false, throttles } = this.content;
    for (const [consumerId, subscription] of this.#subscriptions) {
      for (const id of throttles?.(subscription.command) ? [] : this.#visibleTo(subscription.command)) {
        const place = placeAt(id);
        if (subscription.permits === 0 || compareEntries(place, subscription.delivered) <= 0) continue;
        subscription.permits--;
        subscription.delivered = place;
        const own = { ...metadataAt(id), ...metadata };
        this.#broker.deliver({ consumerId, texts: [id], metadata: own, corrupt: isDamaged, ...place });
      }
    }
  }
}
