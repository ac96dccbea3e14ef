import { type MessageIdData, withoutPartition } from "@pulsewire/protocol";
import type { Clock, UnsettledMessage } from "@pulsewire/runtime";
import { positionText } from "../../control/stillness.ts";
import type { Decisions } from "./decisions.ts";
import { labelOfEntry, nameOf, type Subject, topicText } from "./subject.ts";

/** The longest time that a client may need to attach again, in ms. */
const RETURN_MS = 5000;

export interface SceneOptions {
  readonly decisions: Decisions;
  /** The clock of the cluster and its clients. */
  readonly clock: Clock;
  /** Announces that something will happen within `ms`. Calling the result says that it has. */
  expect(ms: number): () => void;
  /** Called for each command that is part of the application's work. */
  onTraffic(): void;
  /** Called for each entry that a producer sends. */
  onSend(): void;
  /** Calls back once the application has finished its work, or has had a fair chance to. */
  afterWork(callback: () => void): void;
  /** Calls back once everything that can overtake a slow step has done so. */
  afterOthers(callback: () => void): void;
  /** Moves a topic to another broker, or loads it again. */
  unload(topic: string): Promise<void>;
  /** Returns the time that a new active Failover consumer waits for its first message, in ms. */
  failoverDelayMs(): number;
}

/** What the connections of one run share. */
export class Scene {
  readonly decisions: Decisions;
  readonly options: SceneOptions;
  /** The subscriptions on which transactions acknowledge, by their topics. */
  readonly transactional: Map<string, Set<string>> = new Map();
  /** The first message that each transaction has acknowledged or sent. */
  readonly transactions: Map<string, Subject> = new Map();
  /** The number of entries that consumers have got. */
  deliveries = 0;
  /** These entries, by their topics and positions. */
  readonly #entries = new Map<string, Uint8Array>();
  /** How often each subscription has got each of them. */
  readonly #counts = new Map<string, Map<string, number>>();
  /** The number of consumers of each subscription. */
  readonly #consumers = new Map<string, number>();
  /** The producers and consumers that are about to attach again. */
  readonly #away = new Map<string, () => void>();
  /** The number of entries that were sent to each topic or delivered from it. */
  readonly #traffic = new Map<string, number>();
  #moves = 0;

  constructor(options: SceneOptions) {
    this.options = options;
    this.decisions = options.decisions;
  }

  get isMoving(): boolean {
    return this.#moves > 0;
  }

  /** Calls back after some time, which `settle` waits for. */
  after(ms: number, callback: () => void): void {
    const happened = this.options.expect(ms + 1);
    this.options.clock.setTimer(ms, () => {
      happened();
      callback();
    });
  }

  delivered(topic: string, subscription: string, { ledgerId, entryId }: MessageIdData, entry: Uint8Array): void {
    const name = `${withoutPartition(topic)} ${subscription}`;
    const counts = this.#counts.get(name) ?? new Map<string, number>();
    const position = `${topic} ${ledgerId}:${entryId}`;
    this.#counts.set(name, counts.set(position, (counts.get(position) ?? 0) + 1));
    this.deliveries++;
    this.countEntry(topic);
    this.#entries.set(position, entry);
  }

  countEntry(topic: string): void {
    this.#traffic.set(topic, (this.#traffic.get(topic) ?? 0) + 1);
  }

  /** Returns the end of a sentence that names the busiest topic. Empty if there was no message. */
  busiestText(): string {
    const [busiest] = [...this.#traffic].sort((a, b) => b[1] - a[1]);
    return busiest === undefined ? "" : `, and ${topicText(busiest[0])} had ${busiest[1]} sends and deliveries`;
  }

  /** Returns how often a subscription has got the entry that it has got most often. */
  mostDeliveries(topic: string, subscription: string): number {
    return [...(this.#counts.get(`${topic} ${subscription}`)?.values() ?? [])].reduce((a, b) => Math.max(a, b), 0);
  }

  /** Names a message that a consumer has got. */
  nameOf(message: UnsettledMessage): string {
    const { topic, ledgerId, entryId, batchIndex } = message;
    const entry = this.#entries.get(`${topic} ${ledgerId}:${entryId}`);
    const label = entry && labelOfEntry(entry, Math.max(0, batchIndex));
    return label === undefined ? positionText(message) : nameOf({ topic, label });
  }

  /** Changes the number of consumers of a subscription, and returns it. */
  countConsumers(topic: string, subscription: string, change = 0): number {
    const key = `${topic} ${subscription}`;
    const count = (this.#consumers.get(key) ?? 0) + change;
    this.#consumers.set(key, count);
    return count;
  }

  /** Called when a producer or consumer has been disconnected. It can return on another connection. */
  left(who: string, awayMs = 0): void {
    this.returned(who);
    this.#away.set(who, this.options.expect(awayMs + RETURN_MS));
  }

  returned(who: string): void {
    this.#away.get(who)?.();
    this.#away.delete(who);
  }

  move(topic: string): void {
    const happened = this.options.expect(RETURN_MS);
    const end = (): void => {
      this.#moves--;
      happened();
    };
    this.#moves++;
    // The unload only fails if the test has deleted the topic or stopped its broker.
    this.options.unload(topic).then(end, end);
  }
}
