import { TopicName } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import { scalableName } from "../resources/scalable-name.ts";
import type { ScalableTopic, ScalableTopics } from "../resources/scalable-topics.ts";
import { TimeSlices } from "../turns/time-slices.ts";

/**
 * Called with the name of a changed topic, such as `topic://public/default/orders`. `topic` resolves to undefined if the
 * topic is missing. Must not reject.
 */
export type TopicChangeListener = (name: string, topic: Promise<ScalableTopic | undefined>) => Promise<void>;

/**
 * Reports the changes of scalable topics to many listeners. Reads a topic once for all of them, because it can have a
 * thousand segments.
 */
export class ScalableTopicChanges {
  readonly #clock: Clock;
  readonly #scalableTopics: Pick<ScalableTopics, "get" | "watch">;
  readonly #listeners = new Map<string, Set<TopicChangeListener>>();
  readonly #changed = new Set<string>();
  /** Watches all topics while there are listeners. */
  #watch: Disposable | undefined;
  #reporting = false;

  constructor(clock: Clock, scalableTopics: Pick<ScalableTopics, "get" | "watch">) {
    this.#clock = clock;
    this.#scalableTopics = scalableTopics;
  }

  /** Calls a listener after each change of a topic in the namespace, until the result is disposed. */
  watch(namespace: string, listener: TopicChangeListener): Disposable {
    const listeners = this.#listeners.getOrInsert(namespace, new Set()).add(listener);
    this.#watch ??= this.#scalableTopics.watch((name) => {
      if (!this.#listeners.has(TopicName.parse(name).namespace)) return;
      this.#changed.add(name);
      void this.#report();
    });
    return { [Symbol.dispose]: () => this.#release(namespace, listeners, listener) };
  }

  async #report(): Promise<void> {
    if (this.#reporting) return;
    this.#reporting = true;
    const slices = new TimeSlices(this.#clock);
    // The loop includes topics that change in the meantime.
    for (const name of this.#changed) {
      this.#changed.delete(name);
      const topic = TopicName.parse(name);
      const reading = this.#scalableTopics.get(topic);
      // The listeners handle the error. They may have left, however.
      await reading.catch(() => undefined);
      for (const listener of [...(this.#listeners.get(topic.namespace) ?? [])]) {
        await listener(scalableName(topic), reading);
        if (slices.over) await slices.pause();
      }
    }
    this.#reporting = false;
  }

  #release(namespace: string, listeners: Set<TopicChangeListener>, listener: TopicChangeListener): void {
    if (!listeners.delete(listener) || listeners.size > 0) return;
    this.#listeners.delete(namespace);
    if (this.#listeners.size > 0) return;
    this.#watch?.[Symbol.dispose]();
    this.#watch = undefined;
  }
}
