import { warnAloud } from "@pulsewire/runtime";
import type { ClientContext } from "../../context/client-context.ts";
import { type PulsarError, toPulsarError } from "../../errors/errors.ts";
import type { ClientLogger } from "../../kit/client-logger.ts";
import { ErrorReport } from "../../kit/error-report.ts";
import { chainOf, type InterceptorChain } from "../../kit/interceptor-chain.ts";
import { type Message, orderKeyOf } from "../../messages/message.ts";
import { MessageId } from "../../messages/message-id.ts";
import { isSegment, wholeTopic } from "../../messages/parse-topic.ts";
import type { Consumer } from "../options/consumer.ts";
import type { ConsumerInterceptor } from "../options/consumer-interceptor.ts";
import type { ResolvedConsumerOptions } from "../options/consumer-options.ts";
import type { Gap } from "../options/gap.ts";
import type { AckPlace } from "../partition/entries/places.ts";
import { ReceivedMessage } from "../partition/entries/received-message.ts";
import type { ConsumedPartition } from "../partition/wire/partition-scope.ts";

/** The first so many batches are checked for mixed keys, and then one in `SAMPLED_BATCHES`. */
const CHECKED_BATCHES = 1000;
const SAMPLED_BATCHES = 64;

/** Calls the application's callbacks and interceptors for a consumer. Logs the errors they throw. */
export class ConsumerHooks {
  readonly #consumer: Consumer<unknown>;
  readonly #options: ResolvedConsumerOptions;
  readonly #logger: ClientLogger;
  /** Runs a function in the async context in which the consumer was created. */
  readonly #inContext: (run: () => void) => void;
  readonly #interceptors: InterceptorChain<ConsumerInterceptor> | undefined;
  #watchesKeys: boolean;
  #batches = 0;
  #hasDoubted = false;

  constructor(consumer: Consumer<unknown>, options: ResolvedConsumerOptions, { logger, runtime }: ClientContext) {
    this.#inContext = runtime.captureContext?.() ?? ((run) => run());
    this.#consumer = consumer;
    this.#options = options;
    this.#logger = logger;
    this.#watchesKeys = options.type === "Key_Shared";
    this.#interceptors = chainOf(options.interceptors, logger);
  }

  /** Passes messages from the broker to the interceptors. */
  arrived(messages: readonly ReceivedMessage[]): void {
    if (this.#watchesKeys && messages.length > 1) this.#checkKeys(messages);
    const chain = this.#interceptors;
    if (chain === undefined) return;
    for (const message of messages) {
      message.keepsIdentity = true;
      message.exposeData();
      chain.notify("onArrival", (i) => i.onArrival?.(this.#consumer, message));
    }
  }

  /** Warns once of a batch with several keys. Later batches are only sampled, because a check decodes all their keys. */
  #checkKeys(messages: readonly ReceivedMessage[]): void {
    if (++this.#batches > CHECKED_BATCHES && this.#batches % SAMPLED_BATCHES !== 0) return;
    const first = messages[0] as ReceivedMessage;
    const key = orderKeyOf(first);
    // A scalable topic distributes groups of keys, and its batches follow these groups.
    if (messages.every((message) => orderKeyOf(message) === key) || isSegment(first.topic)) return;
    this.#watchesKeys = false;
    warnAloud(
      this.#logger,
      `${first.topic}: the Key_Shared subscription ${this.#options.subscription} has received a batch with several keys ` +
        `from the producer ${JSON.stringify(first.producerName)}. Several consumers ` +
        `can then process the same key. Set batchingType: "KeyBased" in the producer`,
    );
  }

  /** Passes a message through the interceptors. Returns the message that the application receives. */
  consumed(message: ReceivedMessage): ReceivedMessage {
    const chain = this.#interceptors;
    if (chain === undefined) return message;
    const given = chain.pass<Message<unknown>>("beforeConsume", message, this.#beforeConsume);
    return given instanceof ReceivedMessage ? given : message;
  }

  /** A closure in `consumed` would allocate for each message, even without interceptors. */
  readonly #beforeConsume = (i: ConsumerInterceptor, m: Message<unknown>): Message<unknown> | undefined =>
    i.beforeConsume?.(this.#consumer, m);

  /** Reports an acknowledgement once it has finished. Returns its promise unchanged. */
  acknowledged(
    hook: "onAcknowledge" | "onAcknowledgeCumulative",
    target: Message<unknown> | MessageId,
    done: Promise<void>,
  ): Promise<void> {
    const chain = this.#interceptors;
    if (chain === undefined) return done;
    const id = target instanceof MessageId ? target : target.messageId;
    const report = (error?: PulsarError): void => chain.notify(hook, (i) => i[hook]?.(this.#consumer, id, error));
    done.then(
      () => report(),
      (error) => report(toPulsarError(error)),
    );
    return done;
  }

  activeChanged(partition: ConsumedPartition, active: boolean): void {
    const { onActiveConsumerChange, consumerEventListener } = this.#options;
    this.#call(() => onActiveConsumerChange?.(partition.topic, active));
    if (consumerEventListener === undefined) return;
    const become = active ? "becameActive" : "becameInactive";
    this.#call(() => consumerEventListener[become](this.#consumer as Consumer, partition.partition));
  }

  gap(gap: Gap): void {
    const { onGap } = this.#options;
    if (onGap !== undefined) this.#call(() => onGap(gap));
    else if (gap.isCertain) this.#logger.error(gap.message);
    else warnAloud(this.#logger, gap.message);
  }

  /** Logs only the first warning, because the limit or permission behind it applies to each partition and reconnection. */
  doubt(warning: string): void {
    if (!this.#hasDoubted) this.#logger.warn(warning);
    this.#hasDoubted = true;
  }

  endOfTopic(topic: string): void {
    this.#call(() => this.#options.onReachedEndOfTopic?.(topic));
  }

  /** Notifies the interceptors before the client requests redelivery of messages. */
  redelivering(
    hook: "onNegativeAcksSend" | "onAckTimeoutSend",
    { partition, topic }: ConsumedPartition,
    places: readonly AckPlace[],
  ): void {
    const ids = places.map((p) => new MessageId(p.ledgerId, p.entryId, partition, p.batchIndex, p.batchSize, topic));
    if (ids.length > 0) this.#interceptors?.notify(hook, (i) => i[hook]?.(this.#consumer, ids));
  }

  /**
   * Notifies the interceptors that the consumer has subscribed to more partitions. `topics` contains all its topics and
   * partitions.
   */
  opened(opened: readonly ConsumedPartition[], topics: readonly string[]): void {
    const chain = this.#interceptors;
    if (chain === undefined) return;
    const bases = new Set(opened.filter((p) => p.partition >= 0).map((p) => wholeTopic(p.topic)));
    for (const base of bases) {
      const count = topics.filter((topic) => wholeTopic(topic) === base).length;
      chain.notify("onPartitionsChange", (i) => i.onPartitionsChange?.(base, count));
    }
  }

  closed(): void {
    this.#interceptors?.notify("close", (i) => i.close?.());
  }

  /** Calls a callback and logs any error, so that it does not affect the connection. */
  #call(callback: () => unknown): void {
    const log = (error: unknown): void =>
      this.#logger.error(`a callback of the application threw: ${new ErrorReport(error, this.#logger.redaction)}`);
    try {
      this.#inContext(() => void Promise.resolve(callback()).catch(log));
    } catch (error) {
      log(error);
    }
  }
}
