import { type MessageMetadata, SchemaType, type TopicName } from "@pulsewire/protocol";
import { fromAnyBase64 } from "@pulsewire/runtime";
import type { Encoded, ValueCodec } from "@pulsewire/workbench/messages/value-codec";
import type { AdminContext, AdminTopic } from "../../admin/admin-context.ts";
import { givenPolicies } from "../../admin/namespaces/given-policies.ts";
import { setTopicPolicies } from "../../admin/policies/topic-policy-store.ts";
import { addSchema } from "../../admin/schemas/schemas.ts";
import { newPolicies } from "../../broker/resources/resources.ts";
import { encodeSchemaVersion, type SchemaVersion } from "../../broker/schemas/schema-info.ts";
import { inTurns } from "../../broker/turns/time-slices.ts";
import { topicMessages } from "../../stored-messages/topic-messages.ts";
import { checkMessage, checkRecord, FIELDS_OF_CLUSTER } from "./check-record.ts";
import { type ExportedMessage, type ExportedRecord, LINE, OWN_SCHEMA } from "./exported-lines.ts";
import { isText, loadSchemaCodec, textPayload, typedPayload } from "./payload.ts";
import type { ParsedSeed } from "./read-seed.ts";
import { SeedError, type SeedErrorCode } from "./seed-error.ts";
import { type HeapMeter, UNCHECKED_BYTES } from "./seed-heap.ts";
import type {
  SeedMessage,
  SeedNamespace,
  SeedRecord,
  SeedSchema,
  SeedSubscriptionOptions,
  SeedTenant,
  SeedTopic,
} from "./seed-record.ts";
import { type SeedTarget, seedTarget } from "./seed-target.ts";
import { TopicWriter } from "./topic-writer.ts";
import { exactJson } from "./written-number.ts";

/** Options of `cluster.seed`. */
export interface SeedOptions {
  /**
   * Skips existing topics, but completes those of an interrupted seed. If the seed fails, deletes the topics that it has
   * created, so that a corrected seed fills them. Default false: adds subscriptions and messages to existing topics.
   */
  skipExisting?: boolean;
}

/** The producer of a seed that skips existing topics. Its sequence ids show how far an interrupted seed has come. */
const PRODUCER_NAME = "pulsewire-seed";

/** The heap that a loaded topic or partition takes, and each of its subscriptions. Measured, and rounded down. */
const TOPIC_BYTES = 24 * 1024;
const SUBSCRIPTION_BYTES = 4 * 1024;

/** The number of records, subscriptions and messages between two checks of the heap. */
const CHECK_INTERVAL = 8;
/** The number of records, subscriptions and messages before the first check, so that a small seed is never stopped. */
const UNCHECKED_STEPS = 2000;

const HEAP_ADVICE = "raise Node's --max-old-space-size, or seed less";

/** What a seed that skips existing topics does with a topic. */
type TopicState = "created" | "resumed" | "skipped";

type Subscription = SeedSubscriptionOptions & { readonly name: string };

/** Stops a seed that has been applied in part. */
class HeapFull extends Error {
  constructor({ skipExisting }: SeedOptions) {
    const applied =
      skipExisting === true
        ? "The topics that it has created are deleted"
        : "The earlier records have been applied, and possibly a part of this one";
    super(`the seed does not fit into the heap; ${HEAP_ADVICE}. ${applied}`);
  }
}

/**
 * Fills a cluster with the records of a seed. If it skips existing topics, its own topics are marked as unfinished until
 * all messages are stored. The next seed resumes a marked topic after the last message that is stored.
 */
export class Seeder {
  readonly #admin: AdminContext;
  readonly #options: SeedOptions;
  readonly #heapLeftBytes: HeapMeter;
  #steps = 0;
  /** Empty unless existing topics are skipped. */
  readonly #states = new Map<string, TopicState>();
  /** For each topic, the latest version of the schema that the records so far have given it. */
  readonly #schemaVersions = new Map<string, number>();
  /** For each topic, the versions that its exported schemas have now, by their `version` in the seed. */
  readonly #renumbered = new Map<string, Map<number, number>>();
  readonly #ownSchemas = new Map<SeedSchema, { topic: string; versions: readonly SchemaVersion[] }>();
  readonly #writers = new Map<string, Promise<TopicWriter>>();
  /** The codecs by the topic and the version of their schema. */
  readonly #codecs = new Map<string, ValueCodec>();
  /** The tenants that this seed has created for a namespace. A later record can still give them their roles. */
  readonly #impliedTenants = new Set<string>();
  /** Creates the subscriptions that start after all messages of the seed. */
  readonly #atEnd: (() => Promise<void>)[] = [];
  /** Number of messages without a key, which go to the partitions in turn. */
  #spread = 0;
  /** The message that is being checked or written, for the line in an error. */
  #message: unknown;

  constructor(admin: AdminContext, options: SeedOptions, heapLeftBytes: HeapMeter) {
    this.#heapLeftBytes = heapLeftBytes;
    this.#admin = admin;
    this.#options = options;
  }

  /**
   * Checks the records of all seeds, then applies them in order. Resolves with the full names of the topics that it has
   * skipped. Rejects with a `SeedError` that names the record.
   */
  async add(seeds: readonly ParsedSeed[]): Promise<string[]> {
    for (const seed of seeds) this.#check(seed);
    if (!(await this.#haveRoom(seeds.flatMap(({ records }) => records as readonly SeedRecord[])))) {
      const problem = "the topics of the seed do not fit into the heap";
      throw new SeedError("Unreadable", `${problem}; ${HEAP_ADVICE}. Nothing has been applied`);
    }
    try {
      for (const seed of seeds) {
        for (const [i, record] of (seed.records as readonly SeedRecord[]).entries()) {
          this.#message = undefined;
          await this.#apply(record).catch((cause) => {
            throw this.#errorAt(cause instanceof HeapFull ? "Unreadable" : "Rejected", seed, i, cause);
          });
        }
      }
      await this.#close();
      for (const subscribe of this.#atEnd) {
        await subscribe().catch((cause: Error) => {
          throw new SeedError("Rejected", `a subscription could not be created: ${cause.message}`, { cause });
        });
      }
    } catch (error) {
      await this.#close().catch(() => undefined);
      await this.#deleteCreated();
      throw error;
    }
    for (const [topic, state] of this.#states) {
      if (state !== "skipped") await this.#admin.resources.unfinishedSeeds.delete(topic);
    }
    return [...this.#states].flatMap(([topic, state]) => (state === "skipped" ? [topic] : []));
  }

  #check(seed: ParsedSeed): void {
    for (const [i, record] of seed.records.entries()) {
      try {
        this.#message = undefined;
        checkRecord(record);
        for (const message of (record as SeedTopic).messages ?? []) {
          this.#message = message;
          checkMessage(message);
        }
      } catch (cause) {
        throw this.#errorAt("Invalid", seed, i, cause);
      }
    }
  }

  #errorAt(code: SeedErrorCode, { placeOf }: ParsedSeed, index: number, cause: unknown): SeedError {
    const place = placeOf === undefined ? "" : `${placeOf(index, this.#message)}, `;
    return new SeedError(code, `${place}record ${index + 1}: ${(cause as Error).message}`, { cause });
  }

  /** Returns whether the heap has room for the new topics among the records. */
  async #haveRoom(records: readonly SeedRecord[]): Promise<boolean> {
    const sizes = new Map<string, number>();
    let needed = 0;
    for (const record of records) {
      if (!("topic" in record) || sizes.has(record.topic)) continue;
      const { topic, partitions = 1, subscriptions = [] } = record;
      // Too many partitions have an error of their own.
      if (partitions > this.#admin.resources.partitionedTopics.max) continue;
      const bytes = partitions * (TOPIC_BYTES + subscriptions.length * SUBSCRIPTION_BYTES);
      sizes.set(topic, bytes);
      needed += bytes;
    }
    if (needed < UNCHECKED_BYTES) return true;
    let left = this.#heapLeftBytes(needed);
    if (left > needed) return true;
    for (const [topic, bytes] of sizes) {
      // An invalid name is reported when its record is applied.
      const exists = await (async () => seedTarget(this.#admin, topic).exists())().catch(() => true);
      if (exists) continue;
      left -= bytes;
      if (left < 0) return false;
    }
    return true;
  }

  /** Counts a record, a subscription or a message. Throws if the heap is full. */
  #step(): void {
    if (++this.#steps <= UNCHECKED_STEPS) return;
    if (this.#steps % CHECK_INTERVAL === 0 && this.#heapLeftBytes(0) <= 0) throw new HeapFull(this.#options);
  }

  async #apply(record: SeedRecord): Promise<void> {
    this.#step();
    if ("tenant" in record) await this.#tenant(record);
    else if ("namespace" in record) await this.#namespace(record);
    else await this.#topic(record);
  }

  async #tenant({ tenant, adminRoles = [] }: SeedTenant, isImplied = false): Promise<void> {
    const { tenants } = this.#admin.resources;
    const info = { adminRoles: [...adminRoles], allowedClusters: [this.#admin.clusterName] };
    if (!(await tenants.exists(tenant))) {
      await tenants.create(tenant, info);
      if (isImplied) this.#impliedTenants.add(tenant);
    } else if (!isImplied && this.#impliedTenants.delete(tenant)) await tenants.update(tenant, info);
  }

  async #namespace({ namespace, policies = {} }: SeedNamespace): Promise<void> {
    const { clusterName, settings, resources } = this.#admin;
    await this.#tenant({ tenant: namespace.slice(0, namespace.indexOf("/")) }, true);
    if (!(await resources.namespaces.exists(namespace))) {
      await resources.namespaces.create(namespace, newPolicies(clusterName, settings.defaultNumberOfNamespaceBundles));
    }
    if (Object.keys(policies).length === 0) return;
    const given = Object.entries(policies).filter(([name]) => !FIELDS_OF_CLUSTER.includes(name));
    const own = await givenPolicies({ context: this.#admin, namespace }, Object.fromEntries(given));
    await resources.namespaces.update(namespace, (before) => ({ ...before, ...own }));
  }

  async #topic(record: ExportedRecord): Promise<void> {
    const target = seedTarget(this.#admin, record.topic);
    const { name } = target;
    const { policies = {}, schema, subscriptions = [], subscriptionOptions = {}, messages = [] } = record;
    const state = this.#options.skipExisting === true ? await this.#stateOf(target) : undefined;
    if (state === "skipped") {
      // A resumed topic needs the same partition for each message as in the interrupted seed.
      for (const message of messages) this.#partitionOf(message, 1, () => 0);
      return;
    }
    // All partitions are created in one step.
    if (record.partitions !== undefined && !(await this.#haveRoom([record]))) throw new HeapFull(this.#options);
    await this.#namespace({ namespace: name.namespace });
    await target.create(record.partitions);
    // Create the partitions that an interruption has left out.
    if (state === "resumed" && record.partitions !== undefined) await this.#subscribe(target, []);
    if (Object.keys(policies).length > 0) {
      if (target.fullName !== name.toString())
        throw new TypeError(`${target.fullName} is scalable, so it has no policies`);
      await setTopicPolicies({ context: this.#admin, topic: name }, JSON.parse(exactJson(policies)));
    }
    if (record[OWN_SCHEMA] === true) return this.#write(target, messages, await this.#ownSchema(name, schema));
    if (schema !== undefined) {
      const definition = typeof schema.schema === "string" ? schema.schema : exactJson(schema.schema);
      const renumbered = this.#renumbered.getOrInsert(name.toString(), new Map());
      const strategy = schema.version !== undefined && renumbered.size > 0 ? "ALWAYS_COMPATIBLE" : undefined;
      const version = await addSchema(this.#admin, name, { ...schema, schema: definition }, strategy);
      if (schema.version !== undefined) renumbered.set(schema.version, version);
      this.#schemaVersions.set(name.toString(), Math.max(version, this.#schemaVersions.get(name.toString()) ?? -1));
    }
    const options = new Map(Object.entries(subscriptionOptions));
    const all = subscriptions.map((one) => ({ name: one, ...options.get(one) }));
    const late = all.filter(({ initialPosition }) => initialPosition === "Latest");
    const early = all.filter(({ initialPosition }) => initialPosition !== "Latest");
    if (early.length > 0) await this.#subscribe(target, early);
    if (late.length > 0) this.#atEnd.push(() => this.#subscribe(target, late));
    if (messages.length > 0) await this.#write(target, messages);
  }

  /** Adds the schema of exported messages, which their topic has accepted before. Returns it as the only version. */
  async #ownSchema(name: TopicName, schema: SeedSchema | undefined): Promise<readonly SchemaVersion[]> {
    if (schema === undefined) return [];
    const known = this.#ownSchemas.get(schema);
    if (known?.topic === name.toString()) return known.versions;
    const added = await addSchema(this.#admin, name, { ...schema }, "ALWAYS_COMPATIBLE");
    const versions = (await this.#admin.resources.schemas.versions(name)).filter(({ version }) => version === added);
    this.#ownSchemas.set(schema, { topic: name.toString(), versions });
    return versions;
  }

  /** Decides what happens to a topic if existing topics are skipped. Marks a new one before it is created. */
  async #stateOf(target: SeedTarget): Promise<TopicState> {
    const topic = target.fullName;
    let state = this.#states.get(topic);
    if (state !== undefined) return state;
    const { unfinishedSeeds } = this.#admin.resources;
    if (await target.exists()) state = (await unfinishedSeeds.get(topic)) ? "resumed" : "skipped";
    else {
      await unfinishedSeeds.put(topic, true);
      state = "created";
    }
    this.#states.set(topic, state);
    return state;
  }

  /** Deletes the topics that this seed has created. A resumed topic stays, because a client may have used it. */
  async #deleteCreated(): Promise<void> {
    const { unfinishedSeeds } = this.#admin.resources;
    for (const [topic, state] of this.#states) {
      if (state !== "created") continue;
      const target = seedTarget(this.#admin, topic);
      if (await target.exists()) await target.delete();
      await unfinishedSeeds.delete(topic);
    }
  }

  /** Creates the missing partitions or segments of a topic, and the missing subscriptions in each. */
  async #subscribe(target: SeedTarget, subscriptions: readonly Subscription[]): Promise<void> {
    const { all, writable } = await target.parts();
    const creatable = new Set(writable.map(String));
    await inTurns(this.#admin.clock, all, async (part) => {
      this.#step();
      const topic = await this.#admin.topic(part, creatable.has(part.toString()));
      for (const { name, initialPosition, properties } of subscriptions) {
        this.#step();
        if (topic?.subscriptions.has(name) !== false) continue;
        await topic.createSubscription(name, initialPosition === "Latest" ? "latest" : "earliest", properties);
      }
    });
  }

  async #write(target: SeedTarget, messages: readonly SeedMessage[], own?: readonly SchemaVersion[]): Promise<void> {
    const { name, fullName } = target;
    const { writable, indexOf } = await target.parts();
    const isResumed = this.#states.get(fullName) === "resumed";
    // A resumed topic can already have the schemas of later records.
    const versionMax = isResumed ? (this.#schemaVersions.get(name.toString()) ?? -1) : Number.POSITIVE_INFINITY;
    const schemas =
      own ?? (await this.#admin.resources.schemas.versions(name)).filter(({ version }) => version <= versionMax);
    for (const given of messages) {
      this.#message = given;
      this.#step();
      const schema = schemaOf(name, given, schemas, this.#renumbered.get(name.toString()));
      const isExported = given.publishTime !== undefined && (own !== undefined || given.schemaVersion !== undefined);
      const { data, key } = await this.#encode(fullName, given, schema, isExported);
      const message = key === undefined ? given : withKey(given, key, isExported);
      const partition = writable[this.#partitionOf(message, writable.length, indexOf)];
      if (partition === undefined) throw new TypeError(`${fullName} has no partition ${message.partition}`);
      const writer = await this.#writerOf(partition, isResumed);
      await writer.write(
        this.#metadataOf(message, schema, data === null),
        data ?? new Uint8Array(0),
        this.#admin.settings.maxMessageSize,
      );
    }
  }

  async #encode(
    topic: string,
    message: ExportedMessage,
    schema: SchemaVersion | undefined,
    isExported: boolean,
  ): Promise<Encoded> {
    const { value, base64 } = message;
    if (base64 !== undefined && (message[LINE] === undefined || isText(schema))) return { data: fromAnyBase64(base64) };
    if (value === null) return { data: null };
    // Brokers do not check JSON, so an export can have values that do not fit.
    if (schema === undefined || isText(schema) || (isExported && schema.type === SchemaType.Json)) {
      return { data: textPayload(value, schema) };
    }
    const name = `${schema.version} ${topic}`;
    const codec = this.#codecs.get(name) ?? (await loadSchemaCodec(schema));
    this.#codecs.set(name, codec);
    return typedPayload(message, schema, codec);
  }

  #partitionOf(
    { partition, key, keyBase64 }: SeedMessage,
    partitions: number,
    indexOf: (key: string) => number,
  ): number {
    if (partition !== undefined) return partition;
    const text = key ?? keyBase64;
    return text === undefined ? this.#spread++ % partitions : indexOf(text);
  }

  #writerOf(partition: TopicName, isResumed: boolean): Promise<TopicWriter> {
    const name = partition.toString();
    return this.#writers.getOrInsertComputed(name, () => this.#attach(partition, isResumed));
  }

  async #attach(partition: TopicName, isResumed: boolean): Promise<TopicWriter> {
    const topic = (await this.#admin.topic(partition, true)) as AdminTopic;
    if (this.#options.skipExisting !== true) return TopicWriter.attach(topic);
    let stored = 0;
    for await (const { producerName, sequenceId } of isResumed ? topicMessages(this.#admin, partition) : []) {
      if (producerName === PRODUCER_NAME) stored = sequenceId + 1;
    }
    return TopicWriter.attach(topic, undefined, { producerName: PRODUCER_NAME, stored });
  }

  #metadataOf(
    message: SeedMessage,
    schema: SchemaVersion | undefined,
    isNull: boolean,
  ): Omit<MessageMetadata, "producerName" | "sequenceId"> {
    const now = this.#admin.clock.now();
    const { key, keyBase64, orderingKey, properties = {}, eventTime, publishTime = now, deliverAfterMs } = message;
    return {
      publishTime,
      properties: Object.entries(properties).map(([name, value]) => ({ key: name, value })),
      eventTime,
      deliverAtTime: message.deliverAt ?? (deliverAfterMs === undefined ? undefined : now + deliverAfterMs),
      partitionKey: key ?? keyBase64,
      partitionKeyB64Encoded: keyBase64 === undefined ? undefined : true,
      orderingKey: orderingKey === undefined ? undefined : fromAnyBase64(orderingKey),
      schemaVersion: schema && encodeSchemaVersion(schema.version),
      nullValue: isNull ? true : undefined,
    };
  }

  async #close(): Promise<void> {
    const writers = await Promise.allSettled(this.#writers.values());
    this.#writers.clear();
    const closing = writers.flatMap((writer) => (writer.status === "fulfilled" ? [writer.value.close()] : []));
    for (const result of await Promise.allSettled(closing)) {
      if (result.status === "fulfilled") continue;
      const cause = result.reason as Error;
      throw new SeedError("Rejected", `a message could not be stored: ${cause.message}`, { cause });
    }
  }
}

/** Returns a message with the key that its schema has taken from its value. An export also has that key beside it. */
function withKey(message: SeedMessage, key: Uint8Array, isExported: boolean): SeedMessage {
  const { key: text, keyBase64, ...rest } = message;
  if (isExported || (text ?? keyBase64) === undefined) return { ...rest, keyBase64: key.toBase64() };
  throw new TypeError("the schema takes the key of a message from its value; remove key");
}

function schemaOf(
  name: TopicName,
  { schemaVersion }: SeedMessage,
  schemas: readonly SchemaVersion[],
  renumbered: ReadonlyMap<number, number> | undefined,
): SchemaVersion | undefined {
  if (schemaVersion === undefined) return schemas.at(-1);
  if (schemaVersion === null) return undefined;
  const wanted = renumbered?.get(schemaVersion) ?? schemaVersion;
  const found = schemas.find(({ version }) => version === wanted);
  if (found === undefined) throw new TypeError(`${name} has no version ${schemaVersion} of its schema`);
  return found;
}
