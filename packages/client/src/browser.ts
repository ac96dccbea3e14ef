import { createWebRuntime } from "@pulsewire/runtime/web";
import { FullClient } from "./client.ts";
import type { PulsarClientOptions } from "./core/client-options.ts";
import { createQueue, type QueueDefinition } from "./queue/queue-definition.ts";
import type { QueueOptions } from "./queue/queue-options.ts";

export * from "./public-names.ts";

/**
 * A client of a Pulsar cluster.
 *
 * @example
 * await using client = new PulsarClient({ serviceUrl: "ws://localhost:8080" });
 * await using producer = await client.createProducer({ topic: "greetings" });
 * await producer.send("hello");
 */
export class PulsarClient extends FullClient {
  /** Creates a client, which connects on first use. Throws a `PulsarError` for an invalid option. */
  constructor(options: PulsarClientOptions) {
    super(options, options?.runtime ?? createWebRuntime());
  }
}

/** Creates a client. Same as `new PulsarClient(options)`. */
export function createClient(options: PulsarClientOptions): PulsarClient {
  return new PulsarClient(options);
}

/** Defines a queue of jobs. A page can send to a queue with `schedules`, but cannot be its worker. */
export function defineQueue<T = Uint8Array, R = T>(
  name: string,
  options: QueueOptions<T, R> = {},
): QueueDefinition<T, R> {
  return createQueue(name, options);
}
