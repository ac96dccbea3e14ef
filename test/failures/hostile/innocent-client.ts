import { setTimeout } from "node:timers/promises";
import { type Consumer, type Producer, PulsarClient } from "@pulsewire/client";
import { processorWaitMs } from "./processor-wait.ts";

/** Time after which a message counts as lost, in ms. It only detects a server that has stalled. */
const LOST_MS = 5000;

/**
 * Time between two messages, in ms. It is short enough to notice every pause, and leaves the server time for other
 * work.
 */
const INTERVAL_MS = 5;

export interface ServerAddress {
  serviceUrl: string;
  /** Process id of the server. Time in which it waited for a processor does not count as latency. */
  pid: number;
}

/** A running measurement. */
export interface LatencyMeasurement {
  /** Maximum time from sending a message to receiving it, in ms. */
  readonly worstMs: number;
  /** Waits for the pending message, which is included, and ends the measurement. Rejects if a message was lost. */
  stop(): Promise<void>;
}

/** A client that sends messages to itself while others attack the server. */
export class InnocentClient implements AsyncDisposable {
  readonly #client: PulsarClient;
  readonly #producer: Producer;
  readonly #consumer: Consumer;
  readonly #serverPid: number;

  private constructor(serverPid: number, client: PulsarClient, producer: Producer, consumer: Consumer) {
    this.#serverPid = serverPid;
    this.#client = client;
    this.#producer = producer;
    this.#consumer = consumer;
  }

  static async connect({ serviceUrl, pid }: ServerAddress): Promise<InnocentClient> {
    const topic = "innocent";
    const client = new PulsarClient({ serviceUrl });
    const producer = await client.createProducer({ topic, batchingEnabled: false, sendTimeoutMs: LOST_MS });
    const consumer = await client.subscribe({ topic, subscription: "innocent" });
    const innocent = new InnocentClient(pid, client, producer, consumer);
    // The first messages are slower, because connections are opened and code is compiled.
    for (let i = 0; i < 20; i++) await innocent.roundTrip();
    return innocent;
  }

  /** Sends a message and receives it. Returns the duration in ms, without the time in which other programs ran. */
  async roundTrip(): Promise<number> {
    const startMs = this.#nowMs();
    await this.#producer.send("still here");
    await this.#consumer.acknowledge(await this.#consumer.receive(LOST_MS));
    return this.#nowMs() - startMs;
  }

  #nowMs(): number {
    return performance.now() - processorWaitMs("own") - processorWaitMs(this.#serverPid);
  }

  /** Sends messages, one after the other, until the measurement is stopped. */
  measure(): LatencyMeasurement {
    let worstMs = 0;
    let running = true;
    const loop = async (): Promise<void> => {
      while (running) {
        worstMs = Math.max(worstMs, await this.roundTrip());
        await setTimeout(INTERVAL_MS);
      }
    };
    const done = loop();
    done.catch(() => undefined); // `stop` reports it
    return {
      get worstMs() {
        return worstMs;
      },
      stop: () => {
        running = false;
        return done;
      },
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
  }
}
