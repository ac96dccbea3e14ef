import { LETTER } from "@pulsewire/protocol/letters";
import { QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import { readTopic } from "../inspection/contents.ts";
import { copyOf, type OutgoingMessage } from "../inspection/outgoing.ts";
import { ifAllowed } from "../inspection/requests.ts";
import { isCompacted, subscriptionsIn } from "../inspection/subscriptions.ts";
import { parseTopic, type TopicRef, wholeName } from "../inspection/topic-name.ts";
import { UsageError } from "../inspection/usage-error.ts";
import { type Letter, nameOf, originalPartition, originOf, ownPropertiesOf } from "./letter.ts";
import type { LetterAccess } from "./letter-access.ts";
import { LetterSchemas } from "./letter-schemas.ts";
import type { RetryWay, WayBack } from "./way-back.ts";

/** Sends the copies of letters. */
export class Copies {
  readonly #cluster: LetterAccess;
  readonly #correction: Partial<OutgoingMessage>;
  readonly #schemas: LetterSchemas;
  readonly #partitions = new Map<string, readonly string[]>();
  readonly #subscribed = new Set<string>();

  constructor(cluster: LetterAccess, correction: Partial<OutgoingMessage>) {
    this.#cluster = cluster;
    this.#correction = correction;
    this.#schemas = new LetterSchemas(cluster);
  }

  /** Adds each letter to `confirmed` once the broker has its copy. */
  send(way: WayBack, letters: readonly Letter[], confirmed: Letter[]): Promise<void> {
    return way.kind === "retry"
      ? this.#sendAsRetries(way, letters, confirmed)
      : this.#sendAsOriginals(way.topic, letters, confirmed);
  }

  async #sendAsRetries(way: RetryWay, letters: readonly Letter[], confirmed: Letter[]): Promise<void> {
    let unsent = new Map<OutgoingMessage, Letter>();
    for (const letter of letters) unsent.set(await this.#retryOf(letter, way), letter);
    const onSent = (copy: OutgoingMessage): void => {
      confirmed.push(unsent.get(copy) as Letter);
      unsent.delete(copy);
    };
    while (unsent.size > 0) {
      await this.#cluster.send(way.topic, [...unsent.keys()], onSent).catch(async (error: { code?: string }) => {
        // A retry topic misses the versions that no letter has had, so it can reject one that its source has accepted.
        const [first] = unsent.keys();
        if (error.code !== "IncompatibleSchema" || !first?.schema) throw error;
        const rest = new Map<OutgoingMessage, Letter>();
        for (const [copy, letter] of unsent) {
          const next = copy.schema === first.schema ? await this.#schemas.withNameOnly(copy, letter) : copy;
          if (next === undefined) throw error;
          rest.set(next, letter);
        }
        unsent = rest;
      });
    }
  }

  /** Returns a retry letter without a used attempt, which clients with retries read too. */
  async #retryOf(letter: Letter, { subscription }: RetryWay): Promise<OutgoingMessage> {
    const copy = this.#copyOf(letter);
    const originId = originOf(letter);
    const properties = {
      ...copy.properties,
      [LETTER.topic]: letter.source.name,
      [LETTER.subscription]: subscription,
      ...(originId !== undefined && { [LETTER.originId]: originId }),
      [LETTER.retries]: "0",
      [LETTER.returned]: nameOf(letter),
      ...(subscription === QUEUE_SUBSCRIPTION && { [LETTER.jobId]: letter.jobId }),
    };
    if (copy.data === null) return { ...copy, properties, schema: null };
    const written = copy.schema === null ? await this.#schemas.of(letter) : copy.schema;
    return { ...copy, properties, schema: written === undefined ? await this.#schemas.latestOf(letter) : written };
  }

  /** Sends letters as they were before they failed. */
  async #sendAsOriginals(topic: TopicRef, letters: readonly Letter[], confirmed: Letter[]): Promise<void> {
    const groups = new Map<string, { to: TopicRef; originals: Map<OutgoingMessage, Letter> }>();
    for (const letter of letters) {
      const to = wholeName(letter.source.name) === topic.name ? await this.#ownPartitionOf(letter) : topic;
      await this.#requireSubscription(to);
      const group = groups.getOrInsertComputed(to.name, () => ({ to, originals: new Map() }));
      const copy = this.#copyOf(letter);
      group.originals.set(copy.schema === null ? { ...copy, schema: await this.#schemas.of(letter) } : copy, letter);
    }
    for (const { to, originals } of groups.values()) {
      await this.#cluster.send(to, [...originals.keys()], (sent) => confirmed.push(originals.get(sent) as Letter));
    }
  }

  #copyOf(letter: Letter): OutgoingMessage {
    return { ...copyOf(letter), properties: ownPropertiesOf(letter), ...this.#correction };
  }

  /** The producer's hash or router is unknown, so the key cannot choose the partition. */
  async #ownPartitionOf(letter: Letter): Promise<TopicRef> {
    const { source } = letter;
    const index = originalPartition(letter);
    if (index === undefined) return source;
    // The lookup could create a missing topic.
    await this.#requireSubscription(source);
    const names =
      this.#partitions.get(source.name) ?? (await (await this.#cluster.client()).getPartitionsForTopic(source.name));
    this.#partitions.set(source.name, names);
    return parseTopic(names[index] ?? source.name) ?? source;
  }

  /** A topic without subscriptions would confirm a copy and drop it. A reader, such as `tail`, keeps nothing. */
  async #requireSubscription({ name }: TopicRef): Promise<void> {
    if (this.#subscribed.has(name)) return;
    // A role can be allowed to send to a topic, but not to inspect it.
    const parts = await ifAllowed(readTopic(this.#cluster.admin, name).then((contents) => contents?.parts ?? []));
    if (parts?.every(({ stats }) => subscriptionsIn(stats).size === 0 && !isCompacted(stats))) {
      throw new UsageError(`${name} has no subscription, so returned letters would be lost. Create one first`);
    }
    this.#subscribed.add(name);
  }
}
