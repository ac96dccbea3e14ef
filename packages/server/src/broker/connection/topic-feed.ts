import type { Clock } from "@pulsewire/runtime";
import { type TopicListEvent, topicsHash } from "../resources/topic-list.ts";
import { filterInTurns, inTurns } from "../turns/time-slices.ts";

/** Topics that were created and deleted since the last update, and the hash of all matching topics. */
export interface TopicListUpdate {
  newTopics: readonly string[];
  deletedTopics: readonly string[];
  topicsHash: string;
}

export interface TopicFeedOptions {
  clock: Clock;
  /** Returns the names of a namespace's persistent topics. */
  list(namespace: string): Promise<readonly string[]>;
  /** Calls `listener` for each created or deleted topic. */
  watch(namespace: string, listener: (event: TopicListEvent) => void): Disposable;
  onError(error: unknown): void;
}

/** The topics to watch. */
export interface TopicSelection {
  namespace: string;
  /** The text of the pattern. Watchers with the same pattern share a list. */
  pattern: string;
  matches(topic: string): boolean;
}

type Listener = (update: TopicListUpdate) => void;

interface WatchedNamespace {
  watch: Disposable;
  /** Events that have not been applied to the lists yet. */
  events: TopicListEvent[];
  applying: boolean;
  lists: Map<string, WatchedList>;
}

/**
 * Notifies watchers of created and deleted topics that match their patterns. Under load, combines several changes into
 * one update, and pauses regularly so that clients are served.
 */
export class TopicFeed {
  readonly #options: TopicFeedOptions;
  readonly #namespaces = new Map<string, WatchedNamespace>();

  constructor(options: TopicFeedOptions) {
    this.#options = options;
  }

  /** Returns the list of matching topics, and calls `listener` with each change until `release` is called. */
  async watch(selection: TopicSelection, listener: Listener): Promise<{ list: WatchedList; release: () => void }> {
    const { namespace, pattern } = selection;
    const watched = this.#namespaces.get(namespace) ?? this.#open(namespace);
    const list = watched.lists.getOrInsertComputed(pattern, () => new WatchedList(selection, this.#options));
    // Add the listener before the list loads, so that the list is not released in the meantime.
    list.listeners.add(listener);
    const release = (): void => this.#release(watched, selection, listener);
    try {
      await list.loaded;
    } catch (error) {
      release();
      throw error;
    }
    return { list, release };
  }

  #open(namespace: string): WatchedNamespace {
    const watched: WatchedNamespace = {
      watch: this.#options.watch(namespace, (event) => {
        watched.events.push(event);
        if (!watched.applying) this.#apply(watched).catch(this.#options.onError);
      }),
      events: [],
      applying: false,
      lists: new Map(),
    };
    this.#namespaces.set(namespace, watched);
    return watched;
  }

  async #apply(watched: WatchedNamespace): Promise<void> {
    watched.applying = true;
    try {
      while (watched.events.length > 0) {
        const events = watched.events.splice(0);
        await inTurns(this.#options.clock, [...watched.lists.values()], async (list) => list.apply(events));
      }
    } finally {
      watched.applying = false;
    }
  }

  #release(watched: WatchedNamespace, { namespace, pattern }: TopicSelection, listener: Listener): void {
    const list = watched.lists.get(pattern);
    if (list?.listeners.delete(listener) !== true || list.listeners.size > 0) return;
    watched.lists.delete(pattern);
    if (watched.lists.size > 0) return;
    watched.watch[Symbol.dispose]();
    this.#namespaces.delete(namespace);
  }
}

/** The topics that match a pattern. */
export class WatchedList {
  readonly listeners: Set<Listener> = new Set();
  /** Resolves when the list is loaded. */
  readonly loaded: Promise<void>;
  readonly #matches: (topic: string) => boolean;
  readonly #topics = new Set<string>();
  /** Topics that were deleted while the list was loading. The loaded list may still contain them. */
  #deletedWhileLoading: Set<string> | undefined = new Set();
  #hash: string | undefined;

  constructor({ namespace, matches }: TopicSelection, options: TopicFeedOptions) {
    this.#matches = matches;
    this.loaded = this.#load(namespace, options);
  }

  get topics(): string[] {
    return [...this.#topics].sort();
  }

  get topicsHash(): string {
    this.#hash ??= topicsHash([...this.#topics]);
    return this.#hash;
  }

  apply(events: readonly TopicListEvent[]): void {
    const before = new Map<string, boolean>();
    for (const { type, topic } of events) {
      if (!this.#matches(topic)) continue;
      if (!before.has(topic)) before.set(topic, this.#topics.has(topic));
      if (type === "created") this.#topics.add(topic);
      else this.#topics.delete(topic);
      if (type === "deleted") this.#deletedWhileLoading?.add(topic);
    }
    const changed = [...before].filter(([topic, was]) => this.#topics.has(topic) !== was);
    if (changed.length === 0) return;
    this.#hash = undefined;
    if (this.#deletedWhileLoading !== undefined) return;
    const newTopics = changed.flatMap(([topic, was]) => (was ? [] : [topic]));
    const deletedTopics = changed.flatMap(([topic, was]) => (was ? [topic] : []));
    for (const listener of this.listeners) listener({ newTopics, deletedTopics, topicsHash: this.topicsHash });
  }

  async #load(namespace: string, { clock, list }: TopicFeedOptions): Promise<void> {
    const found = await filterInTurns(clock, await list(namespace), this.#matches);
    for (const topic of found) if (this.#deletedWhileLoading?.has(topic) === false) this.#topics.add(topic);
    this.#deletedWhileLoading = undefined;
    this.#hash = undefined;
  }
}
