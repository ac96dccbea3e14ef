import type { Consumer } from "../../consuming/options/consumer.ts";
import type { ConsumerOptions } from "../../consuming/options/consumer-options.ts";
import { InvalidConfigurationError } from "../../errors/errors.ts";
import { checkObject, knownOptions } from "../../options/check-options.ts";
import type { Producer } from "../../producing/options/producer.ts";
import type { ProducerOptions } from "../../producing/options/producer-options.ts";
import type { TopicToRead } from "../../producing/options/topic-definition.ts";
import type { Reader } from "../../reading/reader.ts";
import type { ReaderOptions } from "../../reading/reader-options.ts";
import type { TableView } from "../../table-view/table-view.ts";
import type { TableViewOptions } from "../../table-view/table-view-options.ts";
import type { AdminRequest, Method } from "../http/admin-http.ts";
import type { Schemas } from "../resources/schemas.ts";
import type { Subscriptions } from "../resources/subscriptions.ts";
import type { Topics } from "../resources/topics.ts";

/** The clients through which a `QueueAdmin` reaches the cluster of its queue. */
export interface QueueAdminOptions {
  /** A `PulsarClient`. Required. */
  readonly client: {
    /** See `PulsarClient.createProducer`. */
    createProducer(options: ProducerOptions): Promise<Producer>;
    /** See `PulsarClient.subscribe`. */
    subscribe(options: ConsumerOptions): Promise<Consumer>;
    /** See `PulsarClient.createReader`. */
    createReader<T>(options: ReaderOptions<T>): Promise<Reader<T>>;
    /** See `PulsarClient.createTableView`. */
    createTableView(options: TableViewOptions<Uint8Array, TopicToRead<Uint8Array>>): Promise<TableView>;
    /** See `PulsarClient.getPartitionsForTopic`. */
    getPartitionsForTopic(topic: string): Promise<string[]>;
  };
  /** A `PulsarAdmin` of the same cluster. Required. */
  readonly admin: {
    /** See `PulsarAdmin.topics`. */
    readonly topics: Topics;
    /** See `PulsarAdmin.subscriptions`. */
    readonly subscriptions: Subscriptions;
    /** See `PulsarAdmin.schemas`. */
    readonly schemas: Schemas;
    /** See `PulsarAdmin.request`. */
    request<T = unknown>(method: Method, path: string, request?: AdminRequest): Promise<T>;
  };
}

/** Throws `InvalidConfigurationError` unless the options have both clients. */
export function checkClients(options: QueueAdminOptions): void {
  checkObject(options, "QueueAdmin needs { client, admin } after the queue");
  knownOptions("QueueAdmin", options, { client: true, admin: true });
  const { client, admin } = options;
  if (typeof client?.createReader !== "function" || !("runtime" in client)) {
    throw new InvalidConfigurationError("the client of a QueueAdmin must be a PulsarClient");
  }
  if (typeof admin?.request !== "function") {
    throw new InvalidConfigurationError("the admin of a QueueAdmin must be a PulsarAdmin");
  }
}
