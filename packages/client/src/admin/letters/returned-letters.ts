import { CONSOLE_SUBSCRIPTION, RETURNED } from "@pulsewire/protocol/letters";
import { subscriptionAdminPath } from "@pulsewire/protocol/rest-paths";
import type { Consumer } from "../../consuming/options/consumer.ts";
import type { MessageId } from "../../messages/message-id.ts";
import type { Cluster } from "../inspection/cluster.ts";
import { keyOf, type Position } from "../inspection/positions.ts";
import { created } from "../inspection/requests.ts";
import { settablePropertiesOf } from "../inspection/subscriptions.ts";
import { UsageError } from "../inspection/usage-error.ts";
import { acknowledgeEntries, type Timers } from "./acknowledging.ts";

/**
 * The returned messages of batches that also have open ones: a hexadecimal mask for each entry. They are properties of
 * the subscription, because no broker reports acknowledgements within a batch, and some forget them.
 */
export type ReturnedParts = Readonly<Record<string, string>>;

/** Maximum number of partly returned batches, which keeps the properties within the limits of metadata stores. */
const PARTS_MAX = 2000;

type Properties = Readonly<Record<string, string>>;

/** Resolves with the properties of a subscription of a topic or partition. A missing subscription has none. */
export async function propertiesOf({ admin }: Cluster, name: string, subscription: string): Promise<Properties> {
  const { subscriptions } = await admin.topics.stats(name);
  return settablePropertiesOf(subscriptions[subscription]);
}

const isPart = ([entry, mask]: [string, string]): boolean => /^\d+:\d+$/.test(entry) && /^[\da-f]+$/.test(mask);

/** Returns the partly returned batches in the properties of a subscription. */
export function partsIn(properties: Properties): ReturnedParts {
  return Object.fromEntries(Object.entries(properties).filter(isPart));
}

const maskOf = (parts: ReturnedParts, id: Position): bigint => BigInt(`0x${parts[keyOf(id)] ?? 0}`);

/** Returns whether a message of a partly returned batch is returned. */
export function isReturnedPart(parts: ReturnedParts, id: Position & { readonly batchIndex: number }): boolean {
  return id.batchIndex >= 0 && ((maskOf(parts, id) >> BigInt(id.batchIndex)) & 1n) === 1n;
}

/** A topic or partition, and the subscription that closes its letters. */
interface Place {
  readonly name: string;
  readonly subscription: string;
}

/**
 * The subscription that remembers which letters of a topic or partition are returned. It is exclusive, so that two
 * users cannot return the same letter at the same time.
 */
export class ReturnedLetters implements AsyncDisposable {
  readonly #cluster: Cluster;
  readonly #place: Place;
  readonly #consumer: Consumer;
  #properties: Properties;

  private constructor(cluster: Cluster, place: Place, consumer: Consumer, properties: Properties) {
    this.#cluster = cluster;
    this.#place = place;
    this.#consumer = consumer;
    this.#properties = properties;
  }

  /** Creates our own subscription if it is missing. Rejects with a `UsageError` if the subscription is in use. */
  static async open(cluster: Cluster, place: Place): Promise<ReturnedLetters> {
    const { name, subscription } = place;
    const { subscriptions } = cluster.admin;
    const isOwn = subscription === RETURNED;
    const exists = (await subscriptions.list(name)).includes(subscription);
    if (!exists && !isOwn) throw new UsageError(`${name} no longer has the subscription ${subscription}`);
    const client = await cluster.client();
    // The admin API creates a subscription at the end, and then moves it back. If an unload came between both, all letters
    // would count as returned. So that API serves only where a consumer may create no subscription.
    const subscribe = (): Promise<Consumer> =>
      client.subscribe({
        topic: name,
        subscription,
        type: "Exclusive",
        initialPosition: isOwn ? "Earliest" : "Latest",
        consumerName: CONSOLE_SUBSCRIPTION,
        receiverQueueSize: 0,
        ackReceiptEnabled: true,
      });
    const consumer = await subscribe()
      .catch(async (error: { code?: string }) => {
        if (exists || error.code !== "SubscriptionNotFound") throw error;
        await created(subscriptions.create(name, subscription, "earliest")).catch(async (failure: unknown) => {
          await Promise.allSettled([subscriptions.delete(name, subscription)]);
          throw failure;
        });
        return subscribe();
      })
      .catch((error: { code?: string }) => {
        if (error.code !== "ConsumerBusy") throw error;
        if (!isOwn) throw new UsageError(`A consumer of ${subscription} is reading ${name}, so the letters stay there`);
        throw new UsageError(
          `Another console or command is returning the letters of ${name}. Wait until it has ended`,
          { cause: error },
        );
      });
    try {
      return new ReturnedLetters(cluster, place, consumer, await propertiesOf(cluster, name, subscription));
    } catch (error) {
      await consumer.close();
      throw error;
    }
  }

  get properties(): Properties {
    return this.#properties;
  }

  /** Throws a `UsageError` if the subscription cannot remember these letters. */
  requireRoom(ids: readonly MessageId[]): void {
    if (Object.keys(withLetters(partsIn(this.#properties), ids).parts).length <= PARTS_MAX) return;
    throw new UsageError(
      `At most ${PARTS_MAX} batches of ${this.#place.name} can be returned in part. Include their other letters`,
    );
  }

  /** Resolves once the broker has confirmed that it remembers the letters. Rejects if it does not answer in time. */
  async add(ids: readonly MessageId[], clock: Timers): Promise<void> {
    const { parts, whole } = withLetters(partsIn(this.#properties), ids);
    await acknowledgeEntries(this.#consumer, whole, clock);
    const others = Object.entries(this.#properties).filter((property) => !isPart(property));
    if (JSON.stringify(parts) !== JSON.stringify(partsIn(this.#properties))) {
      await this.store({ ...Object.fromEntries(others), ...parts });
    }
  }

  /** Replaces the properties of the subscription. */
  async store(properties: Properties): Promise<void> {
    const { name, subscription } = this.#place;
    const path = `${subscriptionAdminPath(name, subscription)}/properties`;
    await this.#cluster.admin.request("PUT", path, { body: properties });
    this.#properties = properties;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#consumer.close();
  }
}

/** Returns the partly returned batches after more letters, and one id of each entry that is then returned whole. */
function withLetters(before: ReturnedParts, ids: readonly MessageId[]): { parts: ReturnedParts; whole: MessageId[] } {
  const parts = { ...before };
  const whole = ids.filter((id) => {
    if (id.batchIndex < 0) return true;
    const mask = maskOf(parts, id) | (1n << BigInt(id.batchIndex));
    const isWhole = mask === (1n << BigInt(id.batchSize)) - 1n;
    if (isWhole) delete parts[keyOf(id)];
    else parts[keyOf(id)] = mask.toString(16);
    return isWhole;
  });
  return { parts, whole };
}
