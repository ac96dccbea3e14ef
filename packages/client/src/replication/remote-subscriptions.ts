import { decodeName, SOURCE_POSITION } from "@pulsewire/protocol";
import { comparePositions, parsePosition } from "@pulsewire/protocol/position";
import type { ClientRuntime } from "@pulsewire/runtime";
import { AdminError } from "../admin/http/admin-error.ts";
import { AdminHttp } from "../admin/http/admin-http.ts";
import { type AdminOptions, resolveAdminOptions } from "../admin/http/admin-options.ts";
import { subscriptionPath, topicPath } from "../admin/http/paths.ts";
import type { InternalStats, TopicStats } from "../admin/resources/stats.ts";
import type { EntryPosition } from "../consuming/partition/wire/entry-consumer.ts";

/** Maximum number of entries without a source that `find` skips. Clusters exchange such entries as markers. */
const MARKERS_MAX = 16;
/** Maximum number of entries that `hasOnlyReplicated` examines. */
const EXAMINED_MAX = 1000;
const EARLIEST = { ledgerId: -1, entryId: -1 };

/** Moves the subscriptions of replicated topics in another cluster. Topics with partitions are moved one by one. */
export class RemoteSubscriptions {
  readonly #http: AdminHttp;

  /** Throws a `PulsarError` for an invalid option. */
  constructor(options: AdminOptions, runtime: ClientRuntime) {
    this.#http = new AdminHttp(runtime.network, resolveAdminOptions(options, runtime));
  }

  /** Resolves with the position of the last entry, or with `undefined` for an empty topic. Rejects with a `PulsarError`. */
  async last(topic: string): Promise<EntryPosition | undefined> {
    const last = await this.#http.json<EntryPosition>("GET", `${pathOf(topic)}/lastMessageId`);
    return last.entryId < 0 ? undefined : { ledgerId: last.ledgerId, entryId: last.entryId };
  }

  /**
   * Resolves with the position of the last entry that was replicated from `source` or from an earlier position. Resolves
   * with `undefined` if such an entry does not exist. Rejects with a `PulsarError`.
   */
  async find(topic: string, source: EntryPosition): Promise<EntryPosition | undefined> {
    const { numberOfEntries } = await this.#http.json<InternalStats>("GET", `${pathOf(topic)}/internalStats`);
    let found: EntryPosition | undefined;
    // The entries are replicated in order, so half of the rest is excluded each time.
    for (let [low, high] = [0, numberOfEntries]; low < high;) {
      const middle = Math.ceil((low + high) / 2);
      const entry = await this.#replicatedEntry(topic, middle, high);
      if (entry !== undefined && comparePositions(entry.source, source) <= 0) {
        low = entry.nth;
        found = entry.position;
      } else high = middle - 1;
    }
    return found;
  }

  /**
   * Lets a subscription continue after an entry, or with the first one if `position` is undefined. Creates the
   * subscription if it is missing. Has no effect if the subscription is already further. Resolves with false if it has
   * consumers: they already use it, so it is not moved. Rejects with a `PulsarError`.
   */
  async continueAfter(
    topic: string,
    subscription: string,
    position: EntryPosition | undefined,
    properties: Readonly<Record<string, string>> = {},
  ): Promise<boolean> {
    const before = await this.#prepare(topic, subscription, properties);
    if (before === "used") return false;
    if (position === undefined) return true;
    const current = before === "missing" ? undefined : await this.#positionOf(topic, subscription);
    if (current === undefined || comparePositions(current, position) < 0)
      await this.moveAfter(topic, subscription, position);
    return true;
  }

  /** Does the same as `continueAfter`, but also moves a subscription back. */
  async moveTo(
    topic: string,
    subscription: string,
    position: EntryPosition | undefined,
    properties: Readonly<Record<string, string>> = {},
  ): Promise<boolean> {
    const before = await this.#prepare(topic, subscription, properties);
    if (before === "used") return false;
    if (before === "unused" || position !== undefined) await this.moveAfter(topic, subscription, position);
    return true;
  }

  /**
   * Moves an existing subscription after an entry, or to the start of the topic if `position` is undefined. Disconnects
   * its consumers. Rejects with a `PulsarError`.
   */
  async moveAfter(topic: string, subscription: string, position: EntryPosition | undefined): Promise<void> {
    const path = `/admin/v2/${subscriptionPath(topic, subscription)}/resetcursor`;
    const body = { ...(position ?? EARLIEST), partitionIndex: -1, batchIndex: -1, excluded: position !== undefined };
    await this.#http.done("POST", path, { body });
  }

  /**
   * Resolves with whether all entries of a topic were replicated from another cluster. Resolves with false for a topic with
   * more than 1000 entries, because each of them takes a request. Rejects with a `PulsarError`.
   */
  async hasOnlyReplicated(topic: string): Promise<boolean> {
    const { numberOfEntries } = await this.#http.json<InternalStats>("GET", `${pathOf(topic)}/internalStats`);
    if (numberOfEntries > EXAMINED_MAX) return false;
    // Other entries are usually the last ones.
    for (let nth = numberOfEntries; nth > 0; nth--) {
      const headers = await this.#examine(topic, nth);
      const isReplicated = headers.has("x-pulsar-replicated-from") || headers.has("x-pulsar-marker-type");
      if (!isReplicated && sourceIn(headers) === null) return false;
    }
    return true;
  }

  /**
   * Creates a subscription that starts with the first message, if it is missing. Resolves with what was there before: a
   * subscription is used if it has consumers.
   */
  async #prepare(
    topic: string,
    subscription: string,
    properties: Readonly<Record<string, string>>,
  ): Promise<"missing" | "unused" | "used"> {
    const path = `/admin/v2/${subscriptionPath(topic, subscription)}`;
    try {
      await this.#http.done("PUT", path, { body: { ...EARLIEST, properties } });
      return "missing";
    } catch (error) {
      if (!(error instanceof AdminError) || error.status !== 409) throw error;
    }
    const { subscriptions } = await this.#http.json<TopicStats>("GET", `${pathOf(topic)}/stats`);
    return (subscriptions[subscription]?.consumers.length ?? 0) > 0 ? "used" : "unused";
  }

  async #positionOf(topic: string, subscription: string): Promise<EntryPosition | undefined> {
    const { cursors } = await this.#http.json<InternalStats>("GET", `${pathOf(topic)}/internalStats`);
    const own = Object.entries(cursors).find(([name]) => decodeName(name) === subscription)?.[1];
    return positionFrom(own?.markDeletePosition ?? null);
  }

  /** Resolves with the first replicated entry from the `nth` to the `last` one. */
  async #replicatedEntry(
    topic: string,
    nth: number,
    last: number,
  ): Promise<{ nth: number; source: EntryPosition; position: EntryPosition } | undefined> {
    for (let i = nth; i <= Math.min(last, nth + MARKERS_MAX); i++) {
      const headers = await this.#examine(topic, i);
      const position = positionFrom(headers.get("x-pulsar-message-id"));
      const source = positionFrom(sourceIn(headers));
      if (position !== undefined && source !== undefined) return { nth: i, source, position };
    }
    return undefined;
  }

  /** Resolves with the metadata of the `nth` entry. */
  async #examine(topic: string, nth: number): Promise<Headers> {
    const query = { initialPosition: "earliest", messagePosition: nth };
    const response = await this.#http.send("GET", `${pathOf(topic)}/examinemessage`, { query });
    await response.body?.cancel();
    return response.headers;
  }
}

function pathOf(topic: string): string {
  return `/admin/v2/${topicPath(topic)}`;
}

function sourceIn(headers: Headers): string | null {
  const all = headers.get("x-pulsar-property");
  if (all === null) return headers.get(`x-pulsar-property-${SOURCE_POSITION}`);
  return (JSON.parse(all) as Partial<Record<string, string>>)[SOURCE_POSITION] ?? null;
}

function positionFrom(text: string | null): EntryPosition | undefined {
  const position = parsePosition(text);
  return position !== undefined && position.ledgerId >= 0 ? position : undefined;
}
