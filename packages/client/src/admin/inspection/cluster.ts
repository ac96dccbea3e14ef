import type { Consumer } from "../../consuming/options/consumer.ts";
import type { ConsumerOptions } from "../../consuming/options/consumer-options.ts";
import type { AdminRequest, Method } from "../http/admin-http.ts";
import type { Schemas } from "../resources/schemas.ts";
import type { Subscriptions } from "../resources/subscriptions.ts";
import type { Topics } from "../resources/topics.ts";

/** The parts of a `PulsarAdmin` that inspect topics. */
export interface Admin {
  readonly topics: Topics;
  readonly subscriptions: Subscriptions;
  readonly schemas: Schemas;
  request<T = unknown>(method: Method, path: string, request?: AdminRequest): Promise<T>;
}

/** A Pulsar cluster, as `QueueAdmin`, the console and the command line reach it. */
export interface Cluster {
  readonly admin: Admin;
  client(): Promise<{
    subscribe(options: ConsumerOptions): Promise<Consumer>;
    getPartitionsForTopic(topic: string): Promise<string[]>;
  }>;
}
