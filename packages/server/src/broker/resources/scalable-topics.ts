import { decodeName, ServerError, segmentName, type TopicName } from "@pulsewire/protocol";
import type { MetadataStore } from "../../metadata/metadata-store.ts";
import { BrokerError } from "../broker-error.ts";
import { JsonResource } from "./json-resource.ts";
import { paths } from "./names.ts";
import { requireScalableName, scalableName, scalableTopicOf } from "./scalable-name.ts";

/** A range of hashes between 0 and 65535, including both bounds. */
export interface SegmentRange {
  readonly start: number;
  readonly end: number;
}

/** A part of a scalable topic. It stores the messages whose keys have a hash in its range. */
export interface Segment {
  readonly segmentId: number;
  readonly hashRange: SegmentRange;
  /** Only active segments accept messages. */
  readonly state: "ACTIVE" | "SEALED";
  /** The segments that this one has replaced, unless they were deleted. */
  readonly parentIds: readonly number[];
  readonly childIds: readonly number[];
  readonly createdAtEpoch: number;
  /** -1 for an active segment. */
  readonly sealedAtEpoch: number;
  readonly createdAtMs: number;
  /** -1 for an active segment. */
  readonly sealedAtMs: number;
  /** The first hash of each entry bucket except for the first one. Consumers can share a segment by its buckets. */
  readonly entryBucketSplits: readonly number[];
  /** The topic that contains the messages, if the segment was a regular topic before. */
  readonly legacyTopicName?: string;
}

/** The segments of a scalable topic. */
export interface Layout {
  /** Incremented with each change. */
  readonly epoch: number;
  readonly nextSegmentId: number;
  readonly segments: Readonly<Record<string, Segment>>;
}

/** A change that replaces segments with new ones. */
export type LayoutChange =
  | { readonly operation: "split"; readonly segmentIds: readonly [number] }
  | { readonly operation: "merge"; readonly segmentIds: readonly [number, number] }
  | { readonly operation: "rebucket"; readonly segmentIds: readonly [number]; readonly buckets: number }
  /** Makes a regular topic scalable. `legacyTopics` are its partitions, or the topic itself. */
  | { readonly operation: "migrate"; readonly segmentIds: readonly []; readonly legacyTopics: readonly string[] };

/** A scalable topic as the metadata store contains it. */
export interface ScalableTopic extends Layout {
  readonly properties: Readonly<Record<string, string>>;
  readonly autoScalePolicy?: Readonly<Record<string, boolean | number>> | undefined;
  /** Whether the topic is being deleted. */
  readonly deleted: boolean;
  /** The change that is being made. Another broker completes it if this one stops. */
  readonly pendingChange?: LayoutChange | undefined;
}

/**
 * The scalable topics, stored in `/topics/…`. Topics can be named by their regular name or by a segment. The name of a
 * partition does not stand for its topic. Methods reject with a `ResourceError`.
 */
export class ScalableTopics {
  readonly #json: JsonResource<ScalableTopic>;

  constructor(store: MetadataStore) {
    this.#json = new JsonResource(store);
  }

  /** Returns a topic, or undefined if it is missing, being deleted or being migrated. */
  async get(topic: TopicName): Promise<ScalableTopic | undefined> {
    const found = await this.stored(topic);
    return found !== undefined && isReady(found) ? found : undefined;
  }

  /** Returns a topic even if it is being deleted or migrated. */
  async stored(topic: TopicName): Promise<ScalableTopic | undefined> {
    const named = scalableTopicOf(topic);
    return named && this.#json.get(paths.scalableTopic(named));
  }

  /**
   * Returns whether a segment exists and accepts messages. Compares its whole name, because a topic that was deleted and
   * recreated can have a segment with the same id and other hashes.
   */
  async hasActive(segment: TopicName): Promise<boolean> {
    const name = segment.toString();
    const found = (await this.get(segment))?.segments[name.slice(name.lastIndexOf("-") + 1)];
    return found?.state === "ACTIVE" && segmentName(segment, found) === name;
  }

  /** Returns the names of a namespace's scalable topics, such as `topic://public/default/orders`. */
  async list(namespace: string): Promise<string[]> {
    const folder = paths.scalableTopics(namespace);
    const names: string[] = [];
    for (const name of await this.#json.children(folder)) {
      // A folder without a value belongs to a topic that was just deleted.
      if ((await this.#json.get(`${folder}/${name}`)) !== undefined) names.push(decodeName(name));
    }
    return names.map((name) => `topic://${namespace}/${name}`);
  }

  /**
   * Creates a topic. Rejects with `AlreadyExists` if it exists, also if it is being deleted, and with a `BrokerError`
   * `InvalidTopicName` for a partition or a V1 name.
   */
  async create(topic: TopicName, value: ScalableTopic): Promise<void> {
    requireScalableName(topic);
    return this.#json.create(paths.scalableTopic(topic.whole), value);
  }

  /**
   * Replaces a topic with the result of `change`, which can be called more than once. Returns the new value. Rejects with
   * a `BrokerError` `TopicNotFound` if the topic is missing or being deleted.
   */
  async update(topic: TopicName, change: (value: ScalableTopic) => ScalableTopic): Promise<ScalableTopic> {
    if ((await this.stored(topic)) === undefined) throw scalableNotFound(topic);
    return this.#json.update(paths.scalableTopic(topic.whole), (value) => {
      if (value.deleted) throw scalableNotFound(topic);
      return change(value);
    });
  }

  /** Deletes a topic and everything that is stored below it. Does nothing if the topic is missing. */
  async delete(topic: TopicName): Promise<void> {
    const named = scalableTopicOf(topic);
    if (named !== undefined) await this.#json.deleteTree(paths.scalableTopic(named));
  }

  /** Calls `listener` with the regular name of each topic that is created, changed or deleted, or whose controller changes. */
  watch(listener: (topic: string) => void): Disposable {
    const prefix = `${paths.allScalableTopics}/`;
    return this.#json.watch(prefix, ({ key }) => {
      const [tenant, namespace, name = "", below, ...rest] = key.slice(prefix.length).split("/");
      if (name === "" || rest.length > 0 || (below !== undefined && below !== "controller")) return;
      listener(`persistent://${tenant}/${namespace}/${decodeName(name)}`);
    });
  }
}

/** Returns whether a topic can be used. A topic without segments is still being migrated. */
function isReady({ deleted, segments }: ScalableTopic): boolean {
  return !deleted && Object.keys(segments).length > 0;
}

export function scalableNotFound(topic: TopicName): BrokerError {
  return new BrokerError(ServerError.TopicNotFound, `Scalable topic not found: ${scalableName(topic)}`);
}
