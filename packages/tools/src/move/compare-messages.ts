import type { InternalStats } from "@pulsewire/client/admin";
import { encodeEntryHead, type ParsedEntry, SOURCE_POSITION, withoutPartition } from "@pulsewire/protocol";
import { RETURNED } from "@pulsewire/workbench/topics/own-subscriptions";
import { comparePositions, keyOf, type Position } from "@pulsewire/workbench/topics/positions";
import { appliedValue, hasRetention, topicOwner } from "../policies/policy-values.ts";
import { entriesOf, type Placed } from "./entries.ts";
import { ResentEntries } from "./resent-entries.ts";
import type { Sides } from "./sides.ts";
import { acknowledgedBy, type SourceTopic } from "./source-topic.ts";
import { Tally } from "./tally.ts";

/** Number of missing entries that can still turn up. Replication sends a rejected entry again, behind later ones. */
const AWAITED_MAX = 10_000;

interface Digest extends Placed {
  /** The metadata that replication keeps, and a checksum of the payload. */
  readonly content: Uint8Array;
  readonly messages: number;
  readonly publishTime: number;
  /** Whether it names the clusters to replicate to, or has come from another one. */
  readonly isRestricted: boolean;
  readonly isReplaced: boolean;
}

/**
 * Reads the logs of both sides side by side, and describes how their messages and the backlogs of their subscriptions
 * differ.
 * @param resent Gets the entries that the target has twice. The result is exact only if it has known them before.
 * @param withBatches Gets the subscriptions that have a batch in their backlog.
 */
export async function compareMessages(
  sides: Sides,
  original: SourceTopic,
  resent: ResentEntries = new ResentEntries(),
  withBatches: Set<string> = new Set(),
): Promise<string[]> {
  const { name: topic, replicated } = original;
  const { cursors } = await sides.target.topics.internalStats(topic);
  const comparison = new LogComparison(original, cursors, await keepingOf(sides, topic));
  const copies = oneByOne(
    entriesOf(sides, "target", { topic }, (place, entry) => {
      resent.note(place);
      return digestOf(place, entry, resent.isReplaced(place));
    }),
  );
  try {
    let copy = await copies.next();
    for await (const entry of oneByOne(entriesOf(sides, "source", { topic }, digestOf))) {
      if (comparePositions(entry.position, replicated) > 0) break;
      for (; !copy.done && orderOf(copy.value, entry) < 0; copy = await copies.next())
        comparison.onlyInTarget(copy.value);
      if (copy.done || orderOf(copy.value, entry) > 0) {
        comparison.onlyInSource(entry);
      } else {
        comparison.inBoth(entry, copy.value);
        copy = await copies.next();
      }
    }
    for (; !copy.done; copy = await copies.next()) comparison.onlyInTarget(copy.value);
  } finally {
    await copies.return(undefined);
  }
  for (const name of comparison.withBatches) withBatches.add(name);
  return comparison.differences();
}

function orderOf({ origin, isReplaced }: Digest, { position }: Digest): number {
  return origin === undefined || isReplaced ? -1 : comparePositions(origin, position);
}

async function* oneByOne<T>(groups: AsyncIterable<T[]>): AsyncGenerator<T> {
  for await (const group of groups) for (const item of group) yield item;
}

function digestOf({ position, origin }: Placed, { metadata, payload }: ParsedEntry, isReplaced = false): Digest {
  const { numMessagesInBatch: messages = 1, publishTime, replicateTo, replicatedFrom } = metadata;
  // Replication changes these fields.
  Object.assign(metadata, {
    properties: metadata.properties.filter(({ key }) => key !== SOURCE_POSITION),
    replicatedFrom: undefined,
    schemaVersion: undefined,
    txnidLeastBits: undefined,
    txnidMostBits: undefined,
  });
  const isRestricted = replicateTo.length > 0 || replicatedFrom !== undefined;
  return {
    position,
    origin,
    content: encodeEntryHead(metadata, payload),
    messages,
    publishTime,
    isRestricted,
    isReplaced,
  };
}

/** How long the source keeps messages. */
interface Keeping {
  readonly hasRetention: boolean;
  hasExpired(entry: Digest): boolean;
}

async function keepingOf({ source, clock }: Sides, topic: string): Promise<Keeping> {
  const whole = withoutPartition(topic);
  const ttlMs = Number((await appliedValue(source, topicOwner(whole), "messageTTL")) ?? 0) * 1000;
  return {
    hasRetention: await hasRetention(source, whole),
    hasExpired: ({ publishTime }) => ttlMs > 0 && publishTime + ttlMs < clock.now(),
  };
}

interface ComparedSubscription {
  readonly name: string;
  readonly inSource: (position: Position) => boolean;
  /** Undefined if the target lacks the subscription. */
  readonly inTarget: ((position: Position) => boolean) | undefined;
}

class LogComparison {
  readonly withBatches = new Set<string>();
  readonly #subscriptions: readonly ComparedSubscription[];
  readonly #keeping: Keeping;
  readonly #awaited = new Map<string, Digest>();
  readonly #tally = new Tally("message");

  constructor({ subscriptions }: SourceTopic, copies: InternalStats["cursors"], keeping: Keeping) {
    this.#keeping = keeping;
    this.#subscriptions = subscriptions.map(({ name, cursor }) => {
      const copy = copies[name];
      return { name, inSource: acknowledgedBy(cursor), inTarget: copy && acknowledgedBy(copy) };
    });
  }

  inBoth(entry: Digest, copy: Digest): void {
    if (Buffer.compare(entry.content, copy.content) !== 0) this.#note("the target has another content in", entry);
    for (const { name, inSource, inTarget } of this.#subscriptions) {
      const isAcknowledged = inSource(entry.position);
      if (!isAcknowledged && entry.messages > 1 && name !== RETURNED) this.withBatches.add(name);
      if (inTarget === undefined || inTarget(copy.position) === isAcknowledged || this.#keeping.hasExpired(entry))
        continue;
      this.#note(`in the target, the subscription ${name} would ${isAcknowledged ? "repeat" : "miss"}`, entry);
    }
  }

  onlyInSource(entry: Digest): void {
    const { hasRetention, hasExpired } = this.#keeping;
    const subscriptions = this.#subscriptions;
    const isConsumed = subscriptions.length > 0 && subscriptions.every(({ inSource }) => inSource(entry.position));
    // The source itself can delete such a message at any time.
    if (!hasRetention && (isConsumed || hasExpired(entry))) return;
    if (this.#awaited.size < AWAITED_MAX) this.#awaited.set(keyOf(entry.position), entry);
    else this.#noteMissing(entry);
  }

  onlyInTarget(copy: Digest): void {
    if (copy.isReplaced) {
      const open = this.#subscriptions.filter(({ inTarget }) => inTarget?.(copy.position) === false);
      for (const { name } of open) this.#note(`in the target, the subscription ${name} would repeat`, copy);
      return;
    }
    if (copy.origin === undefined) this.#note("only the target has", copy);
    const entry = copy.origin && this.#awaited.get(keyOf(copy.origin));
    if (entry === undefined) return;
    this.#awaited.delete(keyOf(entry.position));
    this.#note("the target has another order for", entry);
    this.inBoth(entry, copy);
  }

  differences(): string[] {
    for (const entry of this.#awaited.values()) this.#noteMissing(entry);
    const missing = this.#subscriptions.filter(({ inTarget }) => inTarget === undefined);
    return [...missing.map(({ name }) => `the target lacks the subscription ${name}`), ...this.#tally.lines()];
  }

  #noteMissing(entry: Digest): void {
    if (entry.isRestricted) this.#note("replication excludes", entry);
    else
      this.#note(
        this.#keeping.hasExpired(entry) ? "because of the messageTTL, the target lacks" : "the target lacks",
        entry,
      );
  }

  #note(kind: string, { position, messages }: Digest): void {
    this.#tally.add(kind, keyOf(position), messages);
  }
}
