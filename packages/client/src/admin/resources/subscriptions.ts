import { partitionIndexOf } from "@pulsewire/protocol";
import { isDate } from "@pulsewire/runtime";
import { InvalidConfigurationError } from "../../errors/errors.ts";
import { MessageId } from "../../messages/message-id.ts";
import { duration, wholeNumber } from "../../options/check-options.ts";
import { type AdminHttp, type AdminRequest, flagged, optionsOf, type RequestOptions } from "../http/admin-http.ts";
import { scalablePath, segment, subscriptionPath, subscriptionSegment, topicPath } from "../http/paths.ts";
import type { SubscriptionPolicy, SubscriptionPolicyValues } from "../policies/policies.ts";
import { type PolicyOptions, PolicyRequests } from "../policies/policy-requests.ts";
import { messageIdJson } from "./message-id-json.ts";
import type { ScalableTopicStats } from "./stats.ts";
import { type StoredMessage, storedMessages, TEXTS_IN_BODY } from "./stored-message.ts";
import { timeOf } from "./topics.ts";

/** A position of a subscription: the start or the end of the topic, or a message. */
export type SubscriptionPosition = "earliest" | "latest" | MessageId;

/** Options of `subscriptions.delete`. */
export interface DeleteSubscriptionOptions extends RequestOptions {
  /** Deletes the subscription even if consumers are connected. Default false. */
  force?: boolean;
}

/**
 * Subscriptions of topics, and the messages stored for them. Calls for a partitioned topic apply to all its partitions.
 */
export class Subscriptions {
  readonly #http: AdminHttp;
  readonly #policies: PolicyRequests;

  /** @internal */
  constructor(http: AdminHttp) {
    this.#http = http;
    this.#policies = new PolicyRequests(http, "subscription");
  }

  /** Resolves with the names of a topic's subscriptions, including those of connected readers. */
  async list(topic: string, options?: RequestOptions): Promise<string[]> {
    const scalable = scalablePath(topic);
    if (scalable === undefined) return this.#http.json("GET", `/admin/v2/${topicPath(topic)}/subscriptions`, options);
    return Object.keys((await this.#http.json<ScalableTopicStats>("GET", `${scalable}/stats`, options)).subscriptions);
  }

  /** Creates a subscription. Rejects with status 409 if the subscription exists. */
  async create(
    topic: string,
    subscription: string,
    position: SubscriptionPosition = "latest",
    options?: RequestOptions,
  ): Promise<void> {
    return this.#http.done("PUT", pathOf(topic, subscription), { ...optionsOf(options), body: positionJson(position) });
  }

  /** Resolves with a policy of a subscription, or with `undefined` if it is not set. The topic's policy then applies. */
  async getPolicy<P extends SubscriptionPolicy>(
    topic: string,
    subscription: string,
    policy: P,
    options?: PolicyOptions,
  ): Promise<SubscriptionPolicyValues[P] | undefined> {
    return this.#policies.get(policiesPath(topic, subscription), policy, options);
  }

  /** Sets a policy of a subscription. Rejects an unknown field or value, because brokers ignore it. */
  async setPolicy<P extends SubscriptionPolicy>(
    topic: string,
    subscription: string,
    policy: P,
    value: SubscriptionPolicyValues[P],
    options?: PolicyOptions,
  ): Promise<void> {
    return this.#policies.set(policiesPath(topic, subscription), policy, value, options);
  }

  /** Removes a policy of a subscription, so that the policy of the topic applies. */
  async removePolicy(
    topic: string,
    subscription: string,
    policy: SubscriptionPolicy,
    options?: PolicyOptions,
  ): Promise<void> {
    return this.#policies.remove(policiesPath(topic, subscription), policy, options);
  }

  /** Deletes a subscription. */
  async delete(topic: string, subscription: string, options?: DeleteSubscriptionOptions): Promise<void> {
    return this.#http.done(
      "DELETE",
      onScalable(topic, subscription) ?? pathOf(topic, subscription),
      flagged("delete", options, { force: undefined }),
    );
  }

  /** Acknowledges the next `count` messages. */
  async skip(topic: string, subscription: string, count: number, options?: RequestOptions): Promise<void> {
    const path = `${pathOf(topic, subscription)}/skip/${wholeNumber("count", count, 0, 1)}`;
    return this.#http.done("POST", path, options);
  }

  /** Acknowledges all messages. */
  async skipAll(topic: string, subscription: string, options?: RequestOptions): Promise<void> {
    const scalable = onScalable(topic, subscription);
    return this.#http.done(
      "POST",
      scalable === undefined ? `${pathOf(topic, subscription)}/skip_all` : `${scalable}/skip-all`,
      options,
    );
  }

  /**
   * Moves a subscription to a message, or to the first message published at or after a time. The time is a `Date` or in
   * ms since 1970.
   */
  async resetCursor(
    topic: string,
    subscription: string,
    to: SubscriptionPosition | Date | number,
    options?: RequestOptions,
  ): Promise<void> {
    const path = `${pathOf(topic, subscription)}/resetcursor`;
    if (typeof to === "number" || isDate(to)) {
      return this.#http.done("POST", `${path}/${wholeNumber("time", timeOf(to), 0)}`, options);
    }
    return this.#http.done("POST", path, { ...optionsOf(options), body: positionJson(to) });
  }

  /** Acknowledges all messages that are older than `seconds`. */
  async expireMessages(topic: string, subscription: string, seconds: number, options?: RequestOptions): Promise<void> {
    const path = `${pathOf(topic, subscription)}/expireMessages/${duration("seconds", seconds, 0, 1)}`;
    return this.#http.done("POST", path, options);
  }

  /** Acknowledges all messages that are older than `seconds`, on all subscriptions of the topic. */
  async expireMessagesOfAll(topic: string, seconds: number, options?: RequestOptions): Promise<void> {
    const count = duration("seconds", seconds, 0, 1);
    const path = `/admin/v2/${topicPath(topic)}/all_subscription/expireMessages/${count}`;
    return this.#http.done("POST", path, options);
  }

  /**
   * Resolves with the messages of the `nth` unacknowledged entry, counted from 1, without receiving them. A batch is
   * one entry. Creates a missing subscription at the earliest message. Rejects with status 404 if the entry does not
   * exist.
   */
  async peek(topic: string, subscription: string, nth: number = 1, options?: RequestOptions): Promise<StoredMessage[]> {
    const path = `${pathOf(topic, subscription)}/position/${wholeNumber("nth", nth, 1, 1)}`;
    return this.#messages(topic, path, options);
  }

  /** Resolves with the messages of one entry. */
  async messagesAt(
    topic: string,
    ledgerId: number,
    entryId: number,
    options?: RequestOptions,
  ): Promise<StoredMessage[]> {
    const place = `${wholeNumber("ledgerId", ledgerId, 0)}/entry/${wholeNumber("entryId", entryId, 0)}`;
    return this.#messages(topic, `/admin/v2/${topicPath(topic)}/ledger/${place}`, options);
  }

  /** Resolves with the messages of the `nth` entry, counted from 1, from the start or the end of the topic. */
  async examine(
    topic: string,
    from: "earliest" | "latest",
    nth: number = 1,
    options?: RequestOptions,
  ): Promise<StoredMessage[]> {
    const query = { initialPosition: from, messagePosition: wholeNumber("nth", nth, 1, 1) };
    const path = `/admin/v2/${topicPath(topic)}/examinemessage`;
    return this.#messages(topic, path, { ...optionsOf(options), query });
  }

  async #messages(topic: string, path: string, request: AdminRequest | undefined): Promise<StoredMessage[]> {
    return storedMessages(
      await this.#http.send("GET", path, { ...request, query: { ...request?.query, ...TEXTS_IN_BODY } }),
      partitionIndexOf(topic),
    );
  }
}

function pathOf(topic: string, subscription: string): string {
  return `/admin/v2/${subscriptionPath(topic, subscription)}`;
}

function onScalable(topic: string, subscription: string): string | undefined {
  const path = scalablePath(topic);
  return path && `${path}/subscriptions/${segment("subscription", subscription)}`;
}

function positionJson(position: SubscriptionPosition): unknown {
  if (position === "earliest" || position === MessageId.earliest) return { ledgerId: -1, entryId: -1 };
  // Use the largest number that JavaScript can represent exactly. Pulsar's own number for this position is larger, and
  // brokers do not accept a rounded one.
  if (position === "latest" || position === MessageId.latest) {
    return { ledgerId: Number.MAX_SAFE_INTEGER, entryId: Number.MAX_SAFE_INTEGER };
  }
  // Use the first chunk as the position, because the id contains the position of the last one.
  if (position instanceof MessageId) return { ...messageIdJson(position), ...position.chunks?.[0] };
  throw new InvalidConfigurationError('a position must be "earliest", "latest" or a MessageId');
}

function policiesPath(topic: string, subscription: string): string {
  return `/admin/v2/${topicPath(topic)}/${subscriptionSegment(subscription)}`;
}
