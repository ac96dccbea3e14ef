import { javaStringHash, murmur3, segmentName, TopicName } from "@pulsewire/protocol";
import type { AdminContext } from "../../admin/admin-context.ts";
import { partitionsOf, topicExists } from "../../admin/targets/existing-topic.ts";
import { deletePartitionedTopic, deleteTopic } from "../../admin/topics/delete-topic.ts";
import { createPartitionedTopic } from "../../admin/topics/partitions.ts";
import { isScalableName, parseAnyName, scalableName } from "../../broker/resources/scalable-name.ts";

/** A regular or scalable topic that a seed fills. */
export interface SeedTarget {
  readonly fullName: string;
  /** The name under which the topic's schemas are stored. */
  readonly name: TopicName;
  exists(): Promise<boolean>;
  /** Creates the topic if it is missing. Rejects with a `TypeError` if it cannot have this number of partitions. */
  create(partitions: number | undefined): Promise<void>;
  delete(): Promise<void>;
  parts(): Promise<TargetParts>;
}

/** The partitions or segments of a topic. */
interface TargetParts {
  readonly all: readonly TopicName[];
  /** Those that accept messages. */
  readonly writable: readonly TopicName[];
  /** Returns the index of the writable part to which clients send a key. */
  indexOf(key: string): number;
}

/** Returns the topic with this name. Throws if the name is invalid, or if the topic cannot store messages. */
export function seedTarget(admin: AdminContext, given: string): SeedTarget {
  // Clients trim the name too, and could not reach the topic otherwise.
  const topic = given.trim();
  const name = parseAnyName(topic);
  if (!name.persistent) throw new TypeError(`${name} is not persistent, so it cannot store messages`);
  return isScalableName(topic) ? scalableTarget(admin, name) : regularTarget(admin, name);
}

function regularTarget(admin: AdminContext, name: TopicName): SeedTarget {
  const { partitionedTopics } = admin.resources;
  return {
    fullName: name.toString(),
    name,
    exists: () => topicExists(admin, name),
    async create(partitions) {
      if (!(await topicExists(admin, name))) {
        if (partitions === undefined) await admin.topic(name, true);
        else await createPartitionedTopic(admin, name, partitions);
        return;
      }
      const found = await partitionedTopics.partitions(name);
      if (partitions !== undefined && partitions !== found) {
        throw new TypeError(`${name} exists with ${found} partitions, not ${partitions}`);
      }
    },
    delete: async () =>
      ((await partitionedTopics.exists(name)) ? deletePartitionedTopic : deleteTopic)(admin, name, true),
    async parts() {
      const all = await partitionsOf(admin, name);
      return { all, writable: all, indexOf: (key) => javaStringHash(key) % all.length };
    },
  };
}

function scalableTarget(admin: AdminContext, name: TopicName): SeedTarget {
  const { scalableTopics } = admin.resources;
  const fullName = scalableName(name);
  const exists = async (): Promise<boolean> => (await scalableTopics.get(name)) !== undefined;
  return {
    fullName,
    name,
    exists,
    async create(partitions) {
      if (!admin.settings.scalableTopicsEnabled)
        throw new TypeError(`${fullName} needs the setting scalableTopicsEnabled`);
      if (partitions !== undefined) throw new TypeError(`${fullName} is scalable, so it has no partitions`);
      if (await exists()) return;
      if (await topicExists(admin, name)) throw new TypeError(`${fullName} would hide the regular topic ${name}`);
      await admin.scalable.lifecycle.create(name);
    },
    delete: () => admin.scalable.lifecycle.delete(name),
    async parts() {
      const segments = Object.values((await scalableTopics.get(name))?.segments ?? {});
      const active = segments.filter(({ state }) => state === "ACTIVE");
      const namesOf = (some: typeof segments): TopicName[] =>
        some.map((one) => TopicName.parse(segmentName(name, one)));
      return {
        all: namesOf(segments),
        writable: namesOf(active),
        indexOf(key) {
          const hash = murmur3(new TextEncoder().encode(key)) >>> 16;
          return active.findIndex(({ hashRange }) => hashRange.start <= hash && hash <= hashRange.end);
        },
      };
    },
  };
}
