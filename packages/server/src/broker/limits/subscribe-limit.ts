import { ServerError } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import { BrokerError } from "../broker-error.ts";
import type { SubscribeRate } from "../policies/rates.ts";
import { TokenBucket } from "./token-bucket.ts";

/** Limits how often each consumer can subscribe to a topic. Its allowance returns gradually, as in Pulsar. */
export class SubscribeLimit {
  readonly #clock: Clock;
  readonly #buckets = new Map<string, TokenBucket>();
  #rate = { tokens: 0, periodMs: 0 };
  #prunedMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Counts a request. Throws `NotAllowedError` above the limit.
   * @param consumer Identifies the consumer: its address, name and id.
   */
  check({ subscribeThrottlingRatePerConsumer: tokens, ratePeriodInSecond }: SubscribeRate, consumer: string): void {
    const periodMs = Math.max(1, ratePeriodInSecond) * 1000;
    if (tokens !== this.#rate.tokens || periodMs !== this.#rate.periodMs) {
      this.#rate = { tokens, periodMs };
      this.#buckets.clear();
    }
    if (tokens <= 0) return;
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#prunedMs >= periodMs) this.#forgetFullBuckets(nowMs);
    const bucket = this.#buckets.get(consumer) ?? new TokenBucket(this.#rate, nowMs);
    if (bucket.waitMs(nowMs) > 0) {
      throw new BrokerError(ServerError.NotAllowedError, "Subscribe limited by subscribe rate limit per consumer.");
    }
    bucket.take(1);
    this.#buckets.set(consumer, bucket);
  }

  #forgetFullBuckets(nowMs: number): void {
    this.#prunedMs = nowMs;
    for (const [consumer, bucket] of this.#buckets) {
      if (bucket.available(nowMs) >= this.#rate.tokens) this.#buckets.delete(consumer);
    }
  }
}
