import type { Timer } from "@pulsewire/runtime";
import type { ClientContext } from "../../../context/client-context.ts";
import { isMissingTopic, type PulsarError, textOf, toPulsarError } from "../../../errors/errors.ts";
import { loaded } from "../../../kit/loaded.ts";
import type { StallReport } from "../../../observability/stalls.ts";
import type { ResolvedConsumerOptions } from "../../options/consumer-options.ts";
import { negativeAckDelayMs } from "../../options/redelivery-backoff.ts";
import type { Obstacle } from "./letter-check.ts";
import { keeperAdvice } from "./letter-topic.ts";

/** Time in ms until a check: at the start, so that messages go first; after an obstacle; and while the topic is missing. */
const CHECK_MS = { first: 1000, again: 60_000, missing: 20_000 };
/** Time in ms without a further failure after which no letter seems to wait any more, besides the retry delay. */
const QUIET_MS = 120_000;

/** Says when one retry or dead-letter topic takes no letters: at the start of its consumer, and when a letter fails. */
export class LetterWatch {
  readonly #context: ClientContext;
  readonly #options: ResolvedConsumerOptions;
  readonly #topic: string;
  readonly #isRetry: boolean;
  /** Set until the checks have ended. A real letter says more than they do. */
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(context: ClientContext, options: ResolvedConsumerOptions, topic: string) {
    this.#context = context;
    this.#options = options;
    this.#topic = topic;
    this.#isRetry = topic === options.retryPolicy?.retryLetterTopic;
  }

  start(delayMs: number = CHECK_MS.first): void {
    this.#checkIn(delayMs, () => this.#check());
  }

  /** Settles like the sending of a letter. */
  async watch(sending: Promise<void>): Promise<void> {
    const { stalls, runtime } = this.#context;
    this.#stopChecks();
    try {
      await sending;
      stalls.resolve(this);
    } catch (error) {
      const failure = toPulsarError(error);
      const untilMs = runtime.clock.monotonicMs() + QUIET_MS + negativeAckDelayMs(this.#options, 0);
      const lasts = (): boolean => runtime.clock.monotonicMs() < untilMs;
      if (failure.code !== "AlreadyClosed")
        this.#report({ reason: `failed messages wait${this.#adviceFor(failure)}`, error, lasts });
      if (isMissingTopic(failure)) this.#awaitTopic(lasts);
      throw error;
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#stopChecks();
    this.#context.stalls.forget(this);
  }

  /** The subscription that the producer asks the broker to create. */
  get #keeper(): string | undefined {
    return this.#isRetry ? undefined : this.#options.deadLetterPolicy?.initialSubscriptionName;
  }

  #adviceFor(failure: PulsarError): string {
    const keeper = this.#keeper;
    if (isMissingTopic(failure)) return "; create the topic with a subscription, so that it is not deleted as inactive";
    // Brokers do not say which of the two permissions is missing.
    if (failure.code === "AuthorizationError") {
      return `; the role needs the permission to produce there${keeper ? `, and to consume, for ${keeperAdvice(keeper, failure)}` : ""}`;
    }
    return keeper && /initial subscription/.test(failure.message) ? `; create ${keeperAdvice(keeper, failure)}` : "";
  }

  #stopChecks(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #checkIn(delayMs: number, check: () => Promise<void>): void {
    this.#stopChecks();
    if (this.#isClosed) return;
    this.#timer = this.#context.runtime.clock.setTimer(delayMs, () => void check(), { recurring: true });
  }

  /** Ends the stall once a missing topic exists. Another consumer can get the message, so that no letter follows here. */
  #awaitTopic(lasts: () => boolean): void {
    this.#checkIn(CHECK_MS.missing, async () => {
      const timer = this.#timer;
      const result = await this.#ask();
      if (this.#timer !== timer) return;
      if (result === "usable") this.#context.stalls.resolve(this);
      else if (lasts()) this.#awaitTopic(lasts);
    });
  }

  /** Resolves with `undefined` if the cluster gives no answer. */
  async #ask(): Promise<Obstacle | "missing" | "usable" | undefined> {
    try {
      const { checkLetterTopic } = await loaded(this.#context.runtime, import("./letter-check.ts"));
      return await checkLetterTopic(this.#context, this.#topic, this.#keeper);
    } catch (error) {
      this.#context.logger.debug(`${this.#topic}: cannot check whether it takes letters: ${textOf(error)}`);
      return undefined;
    }
  }

  async #check(): Promise<void> {
    const { logger, stalls } = this.#context;
    const { subscription } = this.#options;
    const timer = this.#timer;
    const result = await this.#ask();
    if (this.#timer !== timer) return;
    if (typeof result === "string") stalls.resolve(this);
    else this.start(CHECK_MS.again);
    if (typeof result === "object") this.#report(result);
    if (result !== "missing" || this.#isRetry) return;
    logger.warn(
      `${this.#topic}: the dead-letter topic of ${subscription} was not found; create it, unless the cluster creates topics automatically`,
    );
  }

  #report({ reason, ...rest }: Pick<StallReport, "reason" | "error" | "lasts">): void {
    const { subscription } = this.#options;
    this.#context.stalls.report(this, {
      kind: this.#isRetry ? "retryTopic" : "deadLetterTopic",
      topic: this.#topic,
      subscription,
      reason: `the consumer of ${subscription} cannot store ${this.#isRetry ? "retries" : "dead letters"} here: ${reason}`,
      ...rest,
    });
  }
}
