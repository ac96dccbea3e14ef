import { isSystemTopic, SchemaType, TopicName } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import { CHANGE_EVENTS } from "../../broker/policies/system-topics.ts";
import type { PolicyChange, PolicyListener } from "../../broker/resources/topic-policies.ts";
import {
  encodeSchemaVersion,
  isIdentical,
  type SchemaVersion,
  schemaInfoOf,
} from "../../broker/schemas/schema-info.ts";
import type { Topic } from "../../broker/topic/topic.ts";
import { TopicWriter } from "../seed/topic-writer.ts";
import { POLICY_EVENT_SCHEMA } from "./event-schema.ts";
import { policyEventsOf } from "./policy-event.ts";

const SCHEMA = {
  name: CHANGE_EVENTS,
  schemaData: new TextEncoder().encode(JSON.stringify(POLICY_EVENT_SCHEMA)),
  type: SchemaType.Avro,
  properties: [
    { key: "__alwaysAllowNull", value: "true" },
    { key: "__jsr310ConversionEnabled", value: "false" },
  ],
};

export interface PolicyEventLogOptions {
  clusterName: string;
  clock: Clock;
  /** Loads a topic on the broker that owns it, and creates the topic if necessary. */
  load(topic: TopicName): Promise<Topic>;
  /** Returns the number of partitions of a topic, or 0. */
  partitionsOf(topic: TopicName): Promise<number>;
  /** Returns the versions of a topic's schema. */
  schemasOf(topic: TopicName): Promise<SchemaVersion[]>;
  /** Called when an event could not be written. It is written together with the next one. */
  onError(error: unknown): void;
}

/** The changes in a namespace. A namespace whose log cannot be written does not affect the others. */
interface NamespaceLog {
  /** The changes that are not written yet, by topic. */
  readonly waiting: Map<string, PolicyChange>;
  writing: Promise<void>;
}

/**
 * Writes each change of a topic's policies to the topic `__change_events` of its namespace, in Pulsar's format. So clients
 * can follow the policies, and other clusters get the global ones. The brokers read policies from the metadata store.
 */
export class PolicyEventLog {
  readonly #options: PolicyEventLogOptions;
  /** The logs with changes that are not written yet, by namespace. */
  readonly #logs = new Map<string, NamespaceLog>();

  constructor(options: PolicyEventLogOptions) {
    this.#options = options;
  }

  /** Writes the current policies of a topic. Resolves when they are stored, or when that has failed. */
  readonly changed: PolicyListener = (change) => {
    const name = change.topic.toString();
    if (isSystemTopic(name)) return Promise.resolve();
    const { namespace } = change.topic;
    const log = this.#logs.getOrInsertComputed(namespace, () => ({ waiting: new Map(), writing: Promise.resolve() }));
    log.waiting.set(name, log.waiting.get(name)?.changesGlobal ? { ...change, changesGlobal: true } : change);
    // Write one after the other, and read the policies only then. So the last event always has the latest policies.
    log.writing = log.writing
      .then(() => this.#write(log.waiting))
      .then(() => {
        if (log.waiting.size === 0) this.#logs.delete(namespace);
      })
      .catch(this.#options.onError);
    return log.writing;
  };

  async #write(waiting: Map<string, PolicyChange>): Promise<void> {
    for (const [name, change] of [...waiting]) {
      const log = await this.#logOf(change.topic.namespace);
      // Start with all policies that were set before the log existed, for example by an earlier version.
      const earlier = log.stats().storageSize === 0 ? await change.others() : [];
      const writer = await this.#attach(log);
      for (const one of earlier) if (!waiting.has(one.topic.toString())) await this.#writeOne(writer, one);
      await this.#writeOne(writer, change);
      await writer.close();
      if (waiting.get(name) === change) waiting.delete(name);
    }
  }

  /** Returns the topic of a namespace's events. If it is partitioned, the first partition keeps them in order. */
  async #logOf(namespace: string): Promise<Topic> {
    const { load, partitionsOf } = this.#options;
    const name = TopicName.parse(`persistent://${namespace}/${CHANGE_EVENTS}`);
    return load((await partitionsOf(name)) === 0 ? name : TopicName.parse(name.partition(0)));
  }

  /** Attaches a writer. Offers the schema only if the log lacks it, because the check of an offer costs more than an event. */
  async #attach(log: Topic): Promise<TopicWriter> {
    const schema = schemaInfoOf(SCHEMA);
    const known = (await this.#options.schemasOf(log.name)).find((version) => isIdentical(version, schema));
    if (known === undefined) return TopicWriter.attach(log, SCHEMA);
    const writer = await TopicWriter.attach(log);
    writer.schemaVersion = encodeSchemaVersion(known.version);
    return writer;
  }

  async #writeOne(writer: TopicWriter, change: PolicyChange): Promise<void> {
    const { clusterName, clock } = this.#options;
    for (const { key, value, replicateTo } of policyEventsOf(change, await change.read(), clusterName)) {
      const metadata = {
        publishTime: clock.now(),
        partitionKey: key,
        replicateTo,
        schemaVersion: writer.schemaVersion,
      };
      if (value === undefined) await writer.write({ ...metadata, nullValue: true }, new Uint8Array(0));
      else await writer.write(metadata, value);
    }
  }
}
