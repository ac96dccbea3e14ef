import { QUEUE_SUBSCRIPTION, type QueuePart, queueTopics } from "@pulsewire/protocol/queues";
import { adminPath } from "@pulsewire/protocol/rest-paths";
import { InvalidConfigurationError, PulsarError } from "../../errors/errors.ts";
import type { Message } from "../../messages/message.ts";
import type { Admin } from "../inspection/cluster.ts";
import { partitionsOf } from "../inspection/contents.ts";
import type { Undecoded } from "../inspection/read-message.ts";
import { ifExists } from "../inspection/requests.ts";
import { parseTopic, type TopicRef } from "../inspection/topic-name.ts";
import type { Timers } from "../letters/acknowledging.ts";
import type { Letter } from "../letters/letter.ts";
import type { LetterAccess } from "../letters/letter-access.ts";
import { lettersIn, type MeasuredStretch, type Stretch, stretchesOf } from "../letters/stretches.ts";
import type { SubscriptionStats, TopicStats } from "../resources/stats.ts";
import type { JobState } from "./job-states.ts";
import type { QueueAdminOptions } from "./queue-admin-options.ts";
import { StoredJob } from "./stored-job.ts";

/** A cluster, and how to read and copy jobs there. `QueueAdmin` uses a definition, and the tools the registered schema. */
export interface QueueCluster extends Pick<LetterAccess, "admin" | "openReader" | "send"> {
  readonly clock: Timers & { now(): number };
  client(): Promise<QueueAdminOptions["client"]>;
}

/** The topics of one queue in a cluster. No method creates a topic or a subscription. */
export class QueueAccess implements LetterAccess<StoredJob> {
  readonly admin: Admin;
  readonly topic: TopicRef;
  /** The full names of its topics. */
  readonly topics: Readonly<Record<QueuePart, string>>;
  readonly clock: QueueCluster["clock"];
  readonly client: QueueCluster["client"];
  readonly openReader: QueueCluster["openReader"];
  readonly send: QueueCluster["send"];

  constructor(name: string, cluster: QueueCluster) {
    const topic = parseTopic(name);
    if (topic === undefined) throw new InvalidConfigurationError(`${name} is not the name of a queue`);
    this.admin = cluster.admin;
    this.topic = topic;
    this.topics = queueTopics(topic.name);
    this.clock = cluster.clock;
    this.client = cluster.client.bind(cluster);
    this.openReader = cluster.openReader.bind(cluster);
    this.send = cluster.send.bind(cluster);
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
  async stretchesOf(state: JobState): Promise<MeasuredStretch[]> {
    const name = this.topics[state];
    if (state === "failed") return (await this.statsOf(name)) ? stretchesOf(this, [name]) : [];
    return (await this.subscriptionIn(state)) ? stretchesOf(this, [name], QUEUE_SUBSCRIPTION) : [];
  }

  /** Reads the jobs of stretches. Whatever origin a letter names, the topic that stores it makes it a job of this queue. */
  jobsIn(stretches: readonly Stretch[]): AsyncGenerator<Letter<StoredJob>> {
    return lettersIn(this, stretches, () => this.topic);
  }

  see(message: Message<Undecoded>): StoredJob {
    return new StoredJob(message);
  }
}

export function missingTopic(name: string): PulsarError {
  return new PulsarError("TopicNotFound", `${name} does not exist; run pulsewire apply with the queue's definition`);
}

export function missingSubscription(name: string): PulsarError {
  const detail = `${name} has no subscription ${QUEUE_SUBSCRIPTION}; run pulsewire apply with the queue's definition`;
  return new PulsarError("SubscriptionNotFound", detail);
}
