import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { resolveBatchPolicy } from "../consuming/options/batch-receive-policy.ts";
import { resolveReconsume } from "../consuming/options/reconsume-options.ts";
import { resolveConsumerOptions } from "../consuming/options/resolve-consumer-options.ts";
import { resolveTransactionTimeout } from "../coordinators/transaction-checks.ts";
import { resolveClientOptions } from "../core/client-options.ts";
import { resolveProducerOptions } from "../producing/options/producer-options.ts";
import { outcome, startFixture } from "../testing/fixture.ts";

const ofClient = (o) => resolveClientOptions({ serviceUrl: "pulsar://broker", ...o });
const ofProducer = (o) => resolveProducerOptions({ topic: "t", ...o }, new Set(["NONE"]));
const ofConsumer = (o) => resolveConsumerOptions({ topic: "t", subscription: "s", ...o });
const ofTransaction = (o) => ({ timeoutMs: resolveTransactionTimeout(o, "transaction") });

const LIMITS = [
  ["operationTimeoutMs", ofClient],
  ["connectionTimeoutMs", ofClient],
  ["keepAliveIntervalMs", ofClient],
  ["producerIdleTimeoutMs", ofClient],
  ["sendTimeoutMs", ofProducer],
  ["queueFullGraceMs", ofProducer],
  ["autoUpdatePartitionsIntervalMs", ofProducer],
  ["acknowledgmentGroupTimeMs", ofConsumer],
  ["patternAutoDiscoveryPeriodMs", ofConsumer],
  ["expireTimeOfIncompleteChunkedMessageMs", ofConsumer],
  ["timeoutMs", resolveBatchPolicy],
  ["timeoutMs", ofTransaction],
];
const DELAYS = [
  ["delayMs", resolveReconsume],
  ["negativeAckRedeliveryDelayMs", ofConsumer],
  ["batchingMaxPublishDelayMs", ofProducer],
];

describe("a duration", () => {
  it.each([...LIMITS, ...DELAYS])("is rounded up, and must be finite: %s", (name, resolve) => {
    expect([0.001, 246.1, 300].map((ms) => resolve({ [name]: ms })[name])).toEqual([1, 247, 300]);
    for (const ms of [Number.NaN, Number.POSITIVE_INFINITY, 2 ** 53, "5", null]) {
      expect(() => resolve({ [name]: ms })).toThrow(`${name} must be a finite number`);
    }
  });

  it.each(LIMITS)("cannot be negative: %s", (name, resolve) => {
    for (const ms of [-0.5, -1]) expect(() => resolve({ [name]: ms })).toThrow(`${name} must be`);
  });

  it.each(DELAYS)("is 0 for a negative delay: %s", (name, resolve) => {
    expect([-0.5, -20].map((ms) => resolve({ [name]: ms })[name])).toEqual([0, 0]);
  });

  it("sets the delivery time of a message", async () => {
    const { client, broker, clock } = await startFixture();
    const nowMs = clock.now();
    const times = [{ deliverAfterMs: 0.1 }, { deliverAfterMs: -20.5 }, { deliverAt: 5000.1 }];
    for (const time of times) await client.send("t", "a", time);
    expect(broker.sent.map(({ entry }) => entry.metadata.deliverAtTime)).toEqual([nowMs + 1, undefined, 5001]);
    const wrong = [{ deliverAfterMs: Number.NaN }, { deliverAt: -0.5 }, { sequenceId: 1.5 }];
    for (const option of wrong) expect(await outcome(client.send("t", "a", option))).toBe("InvalidConfiguration");
    expect(broker.of(CommandType.SEND)).toHaveLength(3);
  });
});
