import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { start } from "../../../testing/consumer-fixture.ts";

const DEAD = "persistent://public/default/t-s-DLQ";
const POLICY = { type: "Shared", negativeAckRedeliveryDelayMs: 10, deadLetterPolicy: { maxRedeliverCount: 1 } };

/** Starts a consumer. Until `refusals.error` is removed, the broker refuses producers with it. */
async function refusing(error, options = {}) {
  const f = await start({ ...POLICY, ...options });
  const refusals = { error };
  f.broker.on(CommandType.PRODUCER, ({ requestId }, connection) => {
    if (refusals.error === undefined) return false;
    const body = { requestId, error: ServerError[refusals.error], message: "on purpose" };
    connection.send({ type: CommandType.ERROR, body });
    return true;
  });
  const pass = async (ms) => {
    await f.clock.advance(ms);
    await f.settle();
  };
  const failLast = async () => {
    f.broker.deliver({ entryId: 8, texts: ["a"], redeliveryCount: 1 });
    f.consumer.negativeAcknowledge(await f.consumer.receive());
    await pass(10);
  };
  const stalls = () => (f.client.health().stalls ?? []).map(({ kind, reason }) => `${kind}: ${reason}`);
  const producers = () => f.broker.of(CommandType.PRODUCER).map(({ topic }) => topic);
  return { ...f, refusals, pass, failLast, stalls, producers };
}

/** Makes the broker answer questions about the partitions of topics. */
function answerPartitions({ broker }, answer) {
  broker.on(CommandType.PARTITIONED_METADATA, ({ requestId }, connection) => {
    connection.send({ type: CommandType.PARTITIONED_METADATA_RESPONSE, body: { requestId, ...answer } });
    return true;
  });
}
const MISSING = { response: 1, error: ServerError.TopicNotFound, message: "missing" };

describe("the check of a letter topic", () => {
  it.each([
    [0, DEAD],
    [2, `${DEAD}-partition-0`],
  ])("opens and closes one producer after a second, with %d partitions", async (partitions, topic) => {
    const f = await refusing(undefined);
    answerPartitions(f, { response: 0, partitions });
    await f.pass(999);
    expect(f.producers()).toEqual([]);
    await f.pass(61_000);
    expect([f.producers(), f.broker.of(CommandType.CLOSE_PRODUCER).length]).toEqual([[topic], 1]);
    expect([f.stalls(), f.lines]).toEqual([[], []]);
  });

  it.each([
    ["AuthorizationError", "the permission to produce"],
    ["TopicTerminatedError", "the topic is terminated"],
  ])("reports %s until the next check passes", async (error, reason) => {
    const f = await refusing(error);
    await f.pass(1000);
    f.refusals.error = undefined;
    await f.pass(59_000);
    expect(f.stalls()).toEqual([expect.stringMatching(`^deadLetterTopic: .*dead letters here: .*${reason}`)]);
    await f.pass(1000);
    expect(f.stalls()).toEqual([]);
  });

  it("also covers the retry topic, and ends with the consumer", async () => {
    const f = await refusing("AuthorizationError", { retryEnable: true });
    await f.pass(30_000);
    expect(f.stalls().sort()).toEqual([
      expect.stringMatching("^deadLetter"),
      expect.stringMatching("^retryTopic: .*retries"),
    ]);
    await f.consumer.close();
    await f.pass(60_000);
    expect([f.stalls(), f.producers().length]).toEqual([[], 2]);
  });

  it("does not continue if the consumer closes during it", async () => {
    const f = await refusing(undefined);
    f.broker.on(CommandType.PRODUCER, () => true);
    await f.pass(1000);
    await f.consumer.close();
    await f.pass(200_000);
    expect([f.stalls(), f.producers()]).toEqual([[], [DEAD]]);
  });

  it("ignores a refusal that a letter would not get", async () => {
    const f = await refusing("IncompatibleSchema");
    await f.pass(70_000);
    expect([f.stalls(), f.producers()]).toEqual([[], [DEAD]]);
  });

  it("warns of a missing dead-letter topic, and does not create it", async () => {
    const f = await refusing(undefined, { retryEnable: true });
    answerPartitions(f, MISSING);
    await f.pass(10_000);
    expect([f.stalls(), f.producers()]).toEqual([[], []]);
    expect(f.lines).toEqual([expect.stringContaining(`${DEAD}: the dead-letter topic of s was not found`)]);
  });

  it.each([
    ["no policy", undefined],
    ["a topic that stores nothing", { maxRedeliverCount: 1, deadLetterTopic: "non-persistent://public/default/d" }],
  ])("is left out for %s", async (_, deadLetterPolicy) => {
    const f = await refusing("AuthorizationError", { deadLetterPolicy });
    await f.pass(10_000);
    expect([f.stalls(), f.producers()]).toEqual([[], []]);
  });
});

describe("a letter that cannot be stored", () => {
  it("is reported until another one is stored", async () => {
    const f = await refusing("AuthorizationError");
    await f.failLast();
    await f.pass(30_000);
    expect([f.stalls(), f.producers()]).toEqual([[expect.stringMatching("failed messages wait(?!; create)")], [DEAD]]);
    f.refusals.error = undefined;
    await f.failLast();
    expect([f.stalls(), f.broker.sent.length]).toEqual([[], 1]);
  });

  it("is reported until none has failed for two minutes", async () => {
    const f = await refusing("AuthorizationError");
    await f.failLast();
    await f.pass(120_000);
    expect(f.stalls()).toHaveLength(1);
    await f.pass(10);
    expect(f.stalls()).toEqual([]);
  });

  it("is reported until its missing topic exists", async () => {
    const f = await refusing("TopicNotFound");
    await f.failLast();
    answerPartitions(f, MISSING);
    await f.pass(39_000);
    expect(f.stalls()).toEqual([expect.stringContaining("create the topic with a subscription")]);
    f.refusals.error = undefined;
    f.broker.off(CommandType.PARTITIONED_METADATA);
    await f.pass(2000);
    expect(f.stalls()).toEqual([]);
  });
});

it("a letter without a permission names the permissions, also for the subscription that keeps it", async () => {
  const deadLetterPolicy = { maxRedeliverCount: 1, initialSubscriptionName: "own" };
  const f = await refusing("AuthorizationError", { deadLetterPolicy });
  await f.failLast();
  expect(f.stalls()).toEqual([expect.stringMatching("wait; .*to produce there, and to consume, for the subscription")]);
});

it("a check that the cluster cannot answer reports no obstacle", async () => {
  const f = await refusing("ServiceNotReady");
  await f.pass(40_000);
  expect([f.stalls(), f.lines]).toEqual([[], []]);
});
