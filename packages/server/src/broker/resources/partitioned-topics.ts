import { decodeName, type TopicDomain, type TopicName } from "@pulsewire/protocol";
import type { MetadataStore } from "../../metadata/metadata-store.ts";
import { JsonResource } from "./json-resource.ts";
import { paths } from "./names.ts";
import { ResourceError } from "./resource-error.ts";

interface PartitionedTopicMetadata {
  partitions: number;
  properties?: Readonly<Record<string, string>>;
  /** Set while the partitions are being deleted. */
  deleted?: true | undefined;
}

/** Default for the maximum number of partitions. Each partition uses about 35 KB of the broker's memory. */
const PARTITIONS_MAX = 10_000;

/**
 * The number of partitions of each partitioned topic, stored in `/admin/partitioned-topics/…`. All methods reject with
 * a `ResourceError`.
 */
export class PartitionedTopics {
  readonly #json: JsonResource<PartitionedTopicMetadata>;
  readonly #max: () => number;

  /** @param max Returns the setting `maxNumPartitionsPerPartitionedTopic`. 0 means 10,000. */
  constructor(store: MetadataStore, max: () => number) {
    this.#json = new JsonResource(store);
    this.#max = max;
  }

  /** Maximum number of partitions of a topic. */
  get max(): number {
    return this.#max() || PARTITIONS_MAX;
  }

  /**
   * Returns the number of partitions, or 0 for a topic without partitions. Rejects with `Invalid` if the topic has more
   * partitions than `max`.
   */
  async partitions(topic: TopicName): Promise<number> {
    const partitions = (await this.#json.get(paths.partitionedTopic(topic)))?.partitions ?? 0;
    const max = Math.max(PARTITIONS_MAX, this.max);
    if (partitions <= max) return partitions;
    const advice = "Delete the topic, or increase maxNumPartitionsPerPartitionedTopic";
    throw new ResourceError("Invalid", `${topic} has ${partitions} partitions, and the maximum is ${max}. ${advice}`);
  }

  /** Returns the number of partitions even if it exceeds `max`. */
  async storedPartitions(topic: TopicName): Promise<number> {
    return (await this.#json.get(paths.partitionedTopic(topic)))?.partitions ?? 0;
  }

  exists(topic: TopicName): Promise<boolean> {
    return this.#json.exists(paths.partitionedTopic(topic));
  }

  /** Returns `undefined` if the topic has never had properties. */
  async storedProperties(topic: TopicName): Promise<Readonly<Record<string, string>> | undefined> {
    return (await this.#json.get(paths.partitionedTopic(topic)))?.properties;
  }

  async properties(topic: TopicName): Promise<Readonly<Record<string, string>>> {
    return (await this.storedProperties(topic)) ?? {};
  }

  /** Returns the full names of a namespace's partitioned topics. */
  async list(namespace: string, domain: TopicDomain = "persistent"): Promise<string[]> {
    const names = await this.#json.children(paths.partitionedTopics(namespace, domain));
    return names.map((name) => `${domain}://${namespace}/${decodeName(name)}`);
  }

  /**
   * Creates a partitioned topic. Rejects with `AlreadyExists` if the topic exists, and with `Invalid` if `topic` is the
   * name of a partition.
   */
  async create(topic: TopicName, partitions: number, properties?: Readonly<Record<string, string>>): Promise<void> {
    if (topic.partitionIndex >= 0) throw new ResourceError("Invalid", `${topic} is the name of a partition`);
    if (!Number.isInteger(partitions) || partitions < 1) {
      throw new ResourceError("Invalid", `a partitioned topic needs at least 1 partition, not ${partitions}`);
    }
    this.#checkMax(partitions);
    await this.#json.create(paths.partitionedTopic(topic), properties ? { partitions, properties } : { partitions });
  }

  /**
   * Increases the number of partitions. Rejects with `Invalid` if `partitions` is not larger than the current number.
   */
  async grow(topic: TopicName, partitions: number): Promise<void> {
    await this.#json.update(paths.partitionedTopic(topic), (before) => {
      if (!Number.isInteger(partitions) || partitions <= before.partitions) {
        throw new ResourceError(
          "Invalid",
          `${topic} has ${before.partitions} partitions, and their number can only increase`,
        );
      }
      this.#checkMax(partitions);
      return { ...before, partitions };
    });
  }

  async setProperties(topic: TopicName, properties: Readonly<Record<string, string>>): Promise<void> {
    await this.#json.update(paths.partitionedTopic(topic), (before) => ({ ...before, properties }));
  }

  /** Marks a topic as being deleted, or removes the mark. Brokers do not create the partitions of a marked topic. */
  async markDeleted(topic: TopicName, isDeleted: boolean): Promise<void> {
    await this.#json.update(paths.partitionedTopic(topic), (before) => ({
      ...before,
      deleted: isDeleted || undefined,
    }));
  }

  async isMarkedDeleted(topic: TopicName): Promise<boolean> {
    return (await this.#json.get(paths.partitionedTopic(topic)))?.deleted === true;
  }

  delete(topic: TopicName): Promise<void> {
    return this.#json.delete(paths.partitionedTopic(topic));
  }

  /** Calls `listener` with the full name of each partitioned topic that is created, changed or deleted. */
  watch(listener: (topic: string) => void): Disposable {
    const prefix = `${paths.allPartitionedTopics}/`;
    return this.#json.watch(prefix, ({ key }) => {
      const parts = key.slice(prefix.length).split("/");
      const [domain, name] = parts.splice(-2) as [string, string];
      listener(`${domain}://${parts.join("/")}/${decodeName(name)}`);
    });
  }

  #checkMax(partitions: number): void {
    if (partitions <= this.max) return;
    throw new ResourceError("Invalid", `Number of partitions should be less than or equal to ${this.max}`);
  }
}
