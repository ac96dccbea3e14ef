import assert from "node:assert";
import {
  autoConsumeSchema,
  type BatchHandler,
  type ClientHealth,
  type Consumer,
  type ConsumerOptions,
  FinalError,
  type GenericRecord,
  type Message,
  multiplierRedeliveryBackoff,
  PulsarClient,
  PulsarError,
  type TopicToRead,
  type TransactionContext,
} from "@pulsewire/client";
import { acknowledging, type Delivery, messages$ } from "@pulsewire/client/rxjs";
import { type Observable, retry, type Subscription } from "rxjs";
import { sleep } from "../producing.ts";
import { databaseProbe } from "./database-probe.ts";
import type { Results, Task } from "./job-handler.ts";
import { definitionOf } from "./job-source.ts";
import { SUBSCRIBE_AGAIN_MS, Worker } from "./worker.ts";
import { NEVER } from "./worker-history.ts";
import {
  DEAD_TOPIC,
  DRAIN_MS_MAX,
  delayMsMax,
  delayMsMin,
  RESULT_TOPIC,
  RETRY_TOPIC,
  SUBSCRIPTION,
  TOPIC,
  TRANSACTION_MS,
} from "./worker-plan.ts";
import type { WorkerWorld } from "./worker-world.ts";

/** A worker that uses `PulsarClient`. */
export class ClientWorker extends Worker {
  protected readonly client: PulsarClient = this.#createClient();
  #stream: Subscription | undefined;
  /** `undefined` until the worker has subscribed, and if `messages$` owns the consumer. */
  consumer: Consumer | undefined;

  get health(): ClientHealth {
    return this.client.health();
  }

  /** Records what `health()` returns now. */
  sample(): void {
    const { nowMs, epochMs } = this.world;
    if (nowMs >= this.record.stoppedMs) return;
    const { stalls = [], disconnected } = this.health;
    this.record.samples.push({
      atMs: nowMs,
      stalls: stalls.map(({ kind, since }) => ({ kind, sinceMs: since - epochMs })),
      isConnected: disconnected.length === 0,
    });
  }

  protected async consume(): Promise<void> {
    const { way } = this.record;
    const { plan } = this.world;
    const options = consumerOptionsOf(this.world);
    if (plan.encrypted) options.cryptoKeyReader = this.trouble.keyStore();
    if (way === "RxJS with own consumer") return this.#pipeOwn(options);
    if (way === "listener") {
      options.messageListener = (message, consumer) => this.handler.handle(this.taskOf(message, consumer));
      Object.assign(options, this.#breaker);
      // Except on Shared, this option also turns on the order by key.
      if (plan.type === "Shared" ? plan.concurrency > 1 : plan.ordered)
        options.messageListenerConcurrency = plan.concurrency;
    }
    this.consumer = await this.join(() => this.client.subscribe(options));
    await this.#process(this.consumer);
  }

  protected async drain(): Promise<void> {
    const { world, record } = this;
    const drain = { fromMs: world.nowMs, untilMs: NEVER, wasConnected: this.client.health().ready, drained: false };
    record.drain = drain;
    // A queue derives the limit from that of its jobs.
    const limit = world.plan.queue ? {} : { timeoutMs: DRAIN_MS_MAX };
    const unsubscribes = record.way === "RxJS with own consumer" && this.runtime.random.float() < 0.7;
    await world.during(
      `${record.name} ${unsubscribes ? "unsubscribes from its stream" : "drains"}`,
      "handover",
      async () => {
        if (unsubscribes) {
          this.#stream?.unsubscribe();
          do await sleep(this.runtime.clock, 1_000);
          while (this.handler.isRunning);
        }
        const { drained } = await this.client.close({ drain: true, ...limit });
        drain.drained = drained;
      },
    );
    drain.untilMs = world.nowMs;
    if (!drain.drained) world.note(`${record.name} has not drained`, "none");
  }

  protected close(): Promise<void> {
    return this.world.during(`${this.record.name} closes`, "disruption", () => this.client.close());
  }

  get #breaker(): Pick<Options, "circuitBreaker"> {
    const { world, record, runtime, trouble } = this;
    return record.hasProbe ? { circuitBreaker: databaseProbe(world, record, runtime.clock, trouble) } : {};
  }

  async #process(consumer: Consumer): Promise<void> {
    const { concurrency, ordered, onError, transactional, maxMessages, maxWaitMs } = this.world.plan;
    const options = {
      concurrency,
      orderedByKey: ordered,
      ...this.#breaker,
      ...(onError === undefined
        ? {}
        : { onError: (error: unknown) => (error instanceof FinalError ? undefined : onError) }),
      ...(transactional ? { transaction: { timeoutMs: TRANSACTION_MS } } : {}),
    };
    switch (this.record.way) {
      case "run":
        return this.#restarting(() =>
          consumer.run(
            (message, context) => this.handler.handle(this.taskOf(message), this.#resultsOf(context)),
            options,
          ),
        );
      case "runBatches": {
        const handle: BatchHandler = (messages, context) => {
          const tasks = messages.map((message) => this.taskOf(message));
          const fail = (task: Task, error: unknown): void =>
            context.fail(messages[tasks.indexOf(task)] as Message, error);
          return this.handler.handleBatch(tasks, { fail, results: this.#resultsOf(context) });
        };
        return this.#restarting(() => consumer.runBatches(handle, { ...options, maxMessages, maxWaitMs }));
      }
      case "RxJS":
        return this.#pipe(messages$(consumer));
      case "receive":
        return this.loop(async () => [this.taskOf(await consumer.receive({ timeoutMs: 5_000 }))]);
      case "batchReceive":
        return this.loop(async () => {
          const messages = await consumer.batchReceive({ maxNumMessages: concurrency, timeoutMs: 500 });
          return messages.map((message) => this.taskOf(message));
        });
      case "for await":
        for await (const message of consumer) await this.handleOrReject(this.taskOf(message));
    }
  }

  /** Starts a run again if it cannot reach a transaction coordinator at its start. */
  async #restarting(run: () => Promise<void>): Promise<void> {
    for (;;) {
      try {
        return await run();
      } catch (error) {
        if (!this.world.plan.transactional || !(error instanceof PulsarError && error.retryable)) throw error;
        this.record.restartsMs.push(this.world.nowMs);
      }
    }
  }

  #resultsOf(context: { readonly signal: AbortSignal }): Results | undefined {
    const { transaction } = context as Partial<TransactionContext>;
    if (transaction === undefined) return undefined;
    const send: Results["send"] = ({ id }) => this.client.send(RESULT_TOPIC, String(id), { transaction });
    return { transaction, signal: context.signal, send };
  }

  #pipeOwn(options: Options): Promise<void> {
    this.world.note(`${this.record.name} joins with ${this.record.way}`, "handover");
    const delay = async (error: unknown): Promise<void> => {
      // Retry only until the first message, so that a worker has a single consumer.
      if (this.state !== "open" || this.record.copies.size > 0) throw error;
      await sleep(this.runtime.clock, SUBSCRIBE_AGAIN_MS);
    };
    return this.#pipe(messages$(this.client, options).pipe(retry({ delay })));
  }

  #pipe(deliveries: Observable<Delivery>): Promise<void> {
    const { concurrency, ordered } = this.world.plan;
    const handle = (message: Message): Promise<void> => this.handler.handle(this.taskOf(message));
    return new Promise((complete, error) => {
      this.#stream = deliveries
        .pipe(acknowledging(handle, { concurrency, order: ordered ? "key" : "none", ...this.#breaker }))
        .subscribe({ complete, error });
    });
  }

  protected taskOf(message: Message, given: Consumer | undefined = this.consumer): Task {
    this.record.queuedMessagesMax = Math.max(this.record.queuedMessagesMax, given?.queuedMessages ?? 0);
    const consumer = (): Consumer => given ?? assert.fail("the stream owns the consumer");
    const hasSchema = this.world.plan.trouble === "registry";
    return {
      // The handler gets the error of a value that cannot be decoded.
      get text() {
        return hasSchema ? String((message.value as unknown as GenericRecord).nativeValue) : message.text();
      },
      messageId: message.messageId,
      properties: message.properties,
      acknowledge: (options) => consumer().acknowledge(message, options),
      negativeAcknowledge: () => consumer().negativeAcknowledge(message),
      newTransaction: (timeoutMs) => this.client.newTransaction({ timeoutMs }),
    };
  }

  #createClient(): PulsarClient {
    const { memoryLimitBytes } = this.world.plan;
    const log = (text: string): void => this.log(text);
    const warn = (text: string): void => {
      this.record.warnings.add(text);
      log(text);
    };
    return new PulsarClient({
      serviceUrl: this.world.simulated.cluster.serviceUrl,
      runtime: this.runtime,
      logger: { debug: log, info: log, warn, error: this.world.plan.queue ? warn : log },
      ...(memoryLimitBytes === undefined ? {} : { memoryLimitBytes }),
    });
  }
}

type Options = ConsumerOptions<Uint8Array, TopicToRead<Uint8Array>>;

function consumerOptionsOf(world: WorkerWorld): Options {
  const { plan } = world;
  const { type, receiverQueueSize, ackTimeoutMs, delayMs, maxRedeliverCount, retryEnable } = plan;
  const options: Options = {
    topic: plan.defined ? definitionOf(world) : TOPIC,
    subscription: SUBSCRIPTION,
    type,
    retryEnable,
  };
  // This schema needs the registry.
  if (plan.trouble === "registry") Object.assign(options, { schema: autoConsumeSchema() });
  if (receiverQueueSize !== undefined) options.receiverQueueSize = receiverQueueSize;
  if (ackTimeoutMs !== undefined) options.ackTimeoutMs = ackTimeoutMs;
  if (plan.backsOff) {
    const delays = { minDelayMs: delayMsMin(plan), maxDelayMs: delayMsMax(plan) };
    options.negativeAckRedeliveryBackoff = multiplierRedeliveryBackoff(delays);
  } else if (delayMs !== undefined) options.negativeAckRedeliveryDelayMs = delayMs;
  if (maxRedeliverCount !== undefined) {
    const retries = retryEnable ? { retryLetterTopic: RETRY_TOPIC } : {};
    options.deadLetterPolicy = { maxRedeliverCount, deadLetterTopic: DEAD_TOPIC, ...retries };
  }
  return options;
}
