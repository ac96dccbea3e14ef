import {
  CommandAckAckType,
  CommandSubscribeInitialPosition,
  CommandSubscribeSubType,
  EARLIEST,
} from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import { anySchema } from "../../../connection/broker-abilities.ts";
import type { Connection } from "../../../connection/connection.ts";
import type { ConsumerHandler } from "../../../connection/handlers.ts";
import type { ClientContext } from "../../../context/client-context.ts";
import { toPulsarError } from "../../../errors/errors.ts";
import type { InitialPosition } from "../../options/consumer-options.ts";
import { isShared, type SubscriptionType } from "../../options/subscription-type.ts";
import { ConsumerWire, type LastMessage } from "./consumer-wire.ts";
import type { EntryConsumer, EntryConsumerOptions, EntryPosition } from "./entry-consumer.ts";

/** The types that deliver every entry in order. */
export const ORDERED_TYPES: readonly SubscriptionType[] = ["Exclusive", "Failover"];
/** The last two hold delayed messages back, and cannot read compacted ones. */
export const ALL_TYPES: readonly SubscriptionType[] = [...ORDERED_TYPES, "Shared", "Key_Shared"];

export interface RawOptions extends Pick<EntryConsumerOptions, "topic" | "subscription" | "onEndOfTopic"> {
  /** Default false. */
  readonly durable?: boolean;
  /** The types to try, because a policy can forbid some. */
  readonly types: readonly SubscriptionType[];
  /** The first entry of a subscription that is not durable, `LATEST`, or the default `EARLIEST`. */
  readonly start?: EntryPosition;
  /** Where the subscription starts if `start` is beyond the end, as `LATEST` is. Default `Earliest`. */
  readonly beyondEnd?: InitialPosition;
  /** Skips the entries that were published longer ago. */
  readonly rollbackMs?: number | undefined;
  readonly readCompacted?: boolean | undefined;
  /** Whether the broker may create a missing topic. Default false. */
  readonly createsTopic?: boolean;
  readonly onEntry?: EntryConsumerOptions["onEntry"];
  readonly onClosed?: EntryConsumerOptions["onClosed"];
}

/** A subscription that receives stored entries over one connection. It neither decodes them nor reconnects. */
export class RawSubscription implements EntryConsumer {
  /** Whether the subscription has a type that holds delayed messages back. */
  readonly isShared: boolean;
  readonly #connection: Connection;
  readonly #wire: ConsumerWire;
  readonly #consumerId: number;

  private constructor(connection: Connection, wire: ConsumerWire, consumerId: number, type: SubscriptionType) {
    this.isShared = isShared(type);
    this.#connection = connection;
    this.#wire = wire;
    this.#consumerId = consumerId;
  }

  /** Subscribes over a connection to the topic's broker. Rejects with a `PulsarError`. */
  static async open(connection: Connection, consumerId: number, options: RawOptions): Promise<RawSubscription> {
    const { topic, subscription, types, durable = false, start = EARLIEST, rollbackMs } = options;
    const handler: ConsumerHandler = {
      onMessage: ({ messageId: { ledgerId, entryId } }, entry) => options.onEntry?.({ ledgerId, entryId }, entry),
      onActiveChange: () => undefined,
      onEndOfTopic: () => options.onEndOfTopic?.(),
      onDetached: ({ error }) => options.onClosed?.(error),
    };
    const wire = new ConsumerWire({ topic, partition: -1, subscription, consumerId });
    let refusal: unknown;
    for (const type of types) {
      try {
        await wire.subscribe(connection, handler, (requestId) => ({
          topic,
          subscription,
          subType: CommandSubscribeSubType[type],
          consumerId,
          requestId,
          durable,
          readCompacted: options.readCompacted,
          schema: anySchema(connection),
          // Brokers limit the rate of attempts for each name.
          consumerName: types.length > 1 ? `${subscription}-${requestId}` : undefined,
          forceTopicCreation: options.createsTopic ?? false,
          initialPosition: CommandSubscribeInitialPosition[options.beyondEnd ?? "Earliest"],
          startMessageId: durable ? undefined : start,
          startMessageRollbackDurationSec: rollbackMs === undefined ? undefined : Math.ceil(rollbackMs / 1000),
        }));
      } catch (error) {
        if (toPulsarError(error).code !== "NotAllowedError") throw error;
        refusal ??= error;
        continue;
      }
      wire.throwIfClosedMeanwhile(connection);
      wire.use(connection);
      return new RawSubscription(connection, wire, consumerId, type);
    }
    throw refusal;
  }

  request(messagePermits: number): void {
    this.#wire.flow(messagePermits);
  }

  async acknowledge(positions: readonly EntryPosition[]): Promise<void> {
    await this.#wire.request("acknowledging on", (requestId) => ({
      type: CommandType.ACK,
      body: {
        consumerId: this.#consumerId,
        ackType: CommandAckAckType.Individual,
        messageId: positions.map(({ ledgerId, entryId }) => ({ ledgerId, entryId })),
        requestId,
      },
    }));
  }

  /** Acknowledges the entries that have arrived, without a receipt. Unless `isShared`, the last one is enough. */
  release(positions: readonly EntryPosition[]): void {
    const ackType = this.isShared ? CommandAckAckType.Individual : CommandAckAckType.Cumulative;
    const messageId = positions.slice(this.isShared ? 0 : -1);
    this.#connection.send({ type: CommandType.ACK, body: { consumerId: this.#consumerId, ackType, messageId } });
  }

  async last(): Promise<EntryPosition | undefined> {
    const { ledgerId, entryId } = (await this.lastMessageId()).last;
    return entryId < 0 ? undefined : { ledgerId, entryId };
  }

  lastMessageId(): Promise<LastMessage> {
    return this.#wire.lastMessageId();
  }

  async close(): Promise<void> {
    if (this.#connection.hasConsumer(this.#consumerId)) await this.#wire.close(this.#connection);
  }
}

/** Returns the start of a subscription that begins after an entry, or at the first one. */
export function startAfter(entry: EntryPosition | undefined): EntryPosition {
  return entry === undefined || entry.ledgerId < 0
    ? EARLIEST
    : { ledgerId: entry.ledgerId, entryId: entry.entryId + 1 };
}

/** Returns a new name that starts with a consumer's own, because a broker can require the role as its prefix. */
export function temporaryName({ runtime }: ClientContext, subscription: string, purpose: string): string {
  return `${subscription}-${purpose}-${runtime.random.bytes(5).join("")}`;
}
