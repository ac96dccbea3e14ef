import { deadLetterTopic, retryLetterTopic } from "@pulsewire/protocol/letters";
import { DELAYED_SUFFIX, QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import { adminPath } from "@pulsewire/protocol/rest-paths";
import type { ClientRuntime, Clock } from "@pulsewire/runtime";
import { InvalidConfigurationError, PulsarError } from "../../errors/errors.ts";
import type { Message } from "../../messages/message.ts";
import { MessageId } from "../../messages/message-id.ts";
import type { TopicDefinition } from "../../producing/options/topic-definition.ts";
import type { Reader } from "../../reading/reader.ts";
import { readerFor } from "../../schema/negotiator.ts";
import type { Schema } from "../../schema/schema.ts";
import type { SchemaInfo } from "../../schema/schema-info.ts";
import type { Admin } from "../inspection/cluster.ts";
import { partitionsOf } from "../inspection/contents.ts";
import { type OutgoingMessage, producerMessageOf } from "../inspection/outgoing.ts";
import type { Position } from "../inspection/positions.ts";
import { type Undecoded, withWriter } from "../inspection/read-message.ts";
import { ifExists } from "../inspection/requests.ts";
import { parseTopic, type TopicRef } from "../inspection/topic-name.ts";
import type { Letter } from "../letters/letter.ts";
import type { LetterAccess } from "../letters/letter-access.ts";
import { lettersIn, type Stretch, stretchesOf } from "../letters/stretches.ts";
import type { SubscriptionStats, TopicStats } from "../resources/stats.ts";
import type { JobState } from "./job-states.ts";
import type { QueueAdminOptions } from "./queue-admin-options.ts";
import { StoredJob } from "./stored-job.ts";

/** A copy above this size in bytes is compressed, because its job may have fitted into a message only that way. */
const UNCOMPRESSED_BYTES_MAX = 64 * 1024;

/** What has to be known of a queue. A name is enough, and `options` only matter for encryption and compression. */
export type KnownQueue = { readonly name: string } & Partial<
  Pick<TopicDefinition<never, unknown>, "schema" | "options">
>;

/** The topics of one queue in a cluster. No method creates a topic or a subscription. */
export class QueueAccess implements LetterAccess<StoredJob> {
  readonly admin: Admin;
  readonly topic: TopicRef;
  /** The full name of the topic of each state. */
  readonly topics: Readonly<Record<JobState, string>>;
  /** The clock of the client, which a test cluster can move. */
  readonly clock: Clock;
  readonly #client: QueueAdminOptions["client"];
  readonly #schema: Schema<never, Undecoded>;
  readonly #options: NonNullable<KnownQueue["options"]>;

  constructor({ name, schema, options = {} }: KnownQueue, { client, admin }: QueueAdminOptions) {
    const topic = parseTopic(name);
    if (topic === undefined) throw new InvalidConfigurationError(`${name} is not the name of a queue`);
    this.admin = admin;
    this.topic = topic;
    this.topics = {
      waiting: topic.name,
      delayed: topic.name + DELAYED_SUFFIX,
      retrying: retryLetterTopic(topic.name, QUEUE_SUBSCRIPTION),
      failed: deadLetterTopic(topic.name, QUEUE_SUBSCRIPTION),
    };
    this.clock = (Reflect.get(client, "runtime") as ClientRuntime).clock;
    this.#client = client;
    this.#schema = withWriter({ ...verbatim(), ...(schema && { readerFor: (writer) => readerFor(schema, writer) }) });
    this.#options = options;
  }

  async client(): Promise<QueueAdminOptions["client"]> {
    return this.#client;
  }

  /** Resolves with the statistics of one of the queue's topics, or with `undefined` if it is missing. */
  async statsOf(name: string): Promise<TopicStats | undefined> {
    const query = { getPreciseBacklog: true, subscriptionBacklogSize: false, excludePublishers: true };
    const stats = await ifExists(this.admin.request<TopicStats>("GET", `${adminPath(name)}/stats`, { query }));
    if (stats !== undefined || !(await partitionsOf(this.admin, name))) return stats;
    throw new InvalidConfigurationError(`a queue needs topics without partitions, but ${name} has some`);
  }

  /** Resolves with the subscription of the workers on the topic of a state, if both exist. */
  async subscriptionIn(state: Exclude<JobState, "failed">): Promise<SubscriptionStats | undefined> {
    return (await this.statsOf(this.topics[state]))?.subscriptions[QUEUE_SUBSCRIPTION];
  }

  /** Resolves with the subscription on the queue's own topic. Rejects if the queue is missing. */
  async requireQueue(): Promise<SubscriptionStats> {
    const { name } = this.topic;
    const stats = await this.statsOf(name);
    if (stats === undefined) throw missingTopic(name);
    const subscription = stats.subscriptions[QUEUE_SUBSCRIPTION];
    if (subscription === undefined) throw missingSubscription(name);
    return subscription;
  }

  /** Resolves with the part of a state's topic that has jobs, if there is one. */
  async stretchesOf(state: JobState): Promise<Stretch[]> {
    const name = this.topics[state];
    if (state === "failed") return (await this.statsOf(name)) ? stretchesOf(this, [name]) : [];
    return (await this.subscriptionIn(state)) ? stretchesOf(this, [name], QUEUE_SUBSCRIPTION) : [];
  }

  /** Reads the jobs of stretches. Whatever origin a letter names, the topic that stores it makes it a job of this queue. */
  jobsIn(stretches: readonly Stretch[]): AsyncGenerator<Letter<StoredJob>> {
    return lettersIn(this, stretches, () => this.topic);
  }

  openReader(topic: string, first: Position, receiverQueueSize: number): Promise<Reader<Undecoded>> {
    const { cryptoKeyReader, encryptionKeys } = this.#options;
    return this.#client.createReader({
      topic,
      schema: this.#schema,
      startMessageId: MessageId.of(first),
      startMessageIdInclusive: true,
      receiverQueueSize,
      // Jobs can finish, and be deleted, while they are read.
      onGap: () => undefined,
      cryptoFailureAction: "CONSUME",
      // A job that it has decrypted must not be copied without encryption.
      ...(cryptoKeyReader && encryptionKeys && { cryptoKeyReader }),
    });
  }

  see(message: Message<Undecoded>): StoredJob {
    return new StoredJob(message);
  }

  async send(
    topic: TopicRef,
    copies: readonly OutgoingMessage[],
    onSent: (copy: OutgoingMessage) => void,
  ): Promise<void> {
    const { compressionType, cryptoKeyReader, encryptionKeys } = this.#options;
    for (const [info, alike] of Map.groupBy(copies, ({ schema }) => schema ?? undefined)) {
      const hasLargeJob = alike.some(({ data }) => (data?.length ?? 0) > UNCOMPRESSED_BYTES_MAX);
      await using producer = await this.#client.createProducer({
        topic: topic.name,
        schema: verbatim(info),
        blockIfQueueFull: true,
        batchingEnabled: false,
        compressionType: compressionType ?? (hasLargeJob ? "ZLIB" : "NONE"),
        ...(cryptoKeyReader && encryptionKeys && { cryptoKeyReader, encryptionKeys }),
      });
      const sending = alike.map(async (copy) => {
        await producer.send(producerMessageOf(copy));
        onSent(copy);
      });
      await Promise.allSettled(sending);
      await Promise.all(sending);
    }
  }
}

export function missingTopic(name: string): PulsarError {
  return new PulsarError("TopicNotFound", `${name} does not exist; run pulsewire apply with the queue's definition`);
}

export function missingSubscription(name: string): PulsarError {
  const detail = `${name} has no subscription ${QUEUE_SUBSCRIPTION}; run pulsewire apply with the queue's definition`;
  return new PulsarError("SubscriptionNotFound", detail);
}

/** Returns a schema that leaves payloads as they are. */
function verbatim(info?: SchemaInfo): Schema<Uint8Array> {
  return { info, encode: (data) => data, decode: (data) => data };
}
