import { withoutPartition } from "@pulsewire/protocol";
import type { ConnectionSubject } from "../connection/connection-change.ts";
import { UNCOUNTED } from "../lookup/lookup.ts";

/** A delay in ms below which each partition asks for itself. The partitions of an unloaded topic return one by one. */
const SHARED_MS_MIN = 500;

/** Ends the delay of a partition. */
type Retry = () => void;

/**
 * The partitions of a topic that a client produces to, or consumes under one subscription. While an overloaded cluster
 * refuses all of them, they take turns to ask. The first one that attaches ends the delays of the others.
 */
export class Siblings {
  /** The partitions that wait after a refusal, in the order of their attempts. */
  readonly refused: Set<Retry> = new Set();
  /** The partitions that their brokers know, unlike those that rest. Each one proves that the topic exists. */
  readonly registered: Set<Retry> = new Set();
  /** The count of a topic with a `setup`, until a partition is detached or refused. The first member has just counted. */
  count: Promise<number> | undefined = Promise.resolve(UNCOUNTED);
  readonly #attached = new Set<Retry>();
  readonly #forget: () => void;
  #members = 0;
  #askedMs = Number.NEGATIVE_INFINITY;

  private constructor(forget: () => void) {
    this.#forget = forget;
  }

  static join(all: Map<string, Siblings>, { topic, subscription }: ConnectionSubject): Siblings {
    const key = `${withoutPartition(topic)} ${subscription}`;
    const siblings = all.getOrInsertComputed(key, () => new Siblings(() => all.delete(key)));
    siblings.#members++;
    return siblings;
  }

  leave(member: Retry): void {
    this.refused.delete(member);
    this.onDetached(member);
    if (--this.#members === 0) this.#forget();
  }

  onAttached(member: Retry): void {
    if (this.#attached.add(member).size === 1) for (const retry of [...this.refused]) retry();
  }

  onDetached(member: Retry): void {
    this.#attached.delete(member);
    this.registered.delete(member);
    this.count = undefined;
  }

  /** Returns the partition that asks now that the delay of `member` has ended, unless one has asked recently. */
  nextToAsk(member: Retry, delayMs: number, nowMs: number): Retry | undefined {
    if (!this.refused.has(member) || this.#attached.size > 0 || delayMs < SHARED_MS_MIN) return member;
    if (nowMs - this.#askedMs < delayMs / 2) return undefined;
    this.#askedMs = nowMs;
    return this.refused.values().next().value;
  }
}
