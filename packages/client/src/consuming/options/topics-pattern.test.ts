import { CommandType, encodeFrame, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { consumerOptions } from "../../compat/consumer-mapping.ts";
import { type Fixture, startFixture } from "../../testing/fixture.ts";
import type { Consumer } from "./consumer.ts";
import type { ConsumerOptions } from "./consumer-options.ts";
import { resolveConsumerOptions } from "./resolve-consumer-options.ts";
import { resolvePattern } from "./topics-pattern.ts";

const BASE = "persistent://public/default/";

describe("a pattern", () => {
  it.each([
    ["topics of public/default if it has no namespace", "a.*", `${BASE}abc`, true],
    ["whole names only", "a", `${BASE}abc`, false],
    ["topics of its namespace", "t/n/a.*", "persistent://t/n/abc", true],
    ["no topics of other namespaces", "t/n/a.*", "persistent://t/m/abc", false],
    ["a dot in the namespace literally", "t/n.s/a", "persistent://t/nxs/a", false],
    ["topics of its domain", "persistent://t/n/a.*", "persistent://t/n/abc", true],
    ["names with slashes if it is a RegExp", /persistent:\/\/t\/n\/a-\d+/, "persistent://t/n/a-12", true],
    ["names by a RegExp with anchors and a flag", /^t\/n\/A$/i, "persistent://t/n/a", true],
    ["only whole names if it has alternatives", "a|b", `${BASE}bc`, false],
    ["a name with a colon", "t1:t1", `${BASE}t1:t1`, true],
    ["partitions by the name of their topic", "parts", `${BASE}parts-partition-3`, true],
    ["no internal topics of the broker", ".*", `${BASE}__change_events`, false],
    ["no internal topics of transactions", ".*", `${BASE}t-s__transaction_pending_ack`, false],
    ["no dead letters", "orders.*", `${BASE}orders-eu-billing-DLQ`, false],
    ["no partition of a retry topic", /.*/, `${BASE}orders-billing-RETRY-partition-2`, false],
    ["a topic that only contains such a word", "orders.*", `${BASE}orders-DLQ-report`, true],
    ["no letters if such a word is not its ending", "DLQ-audit.*", `${BASE}DLQ-audit-s-DLQ`, false],
    ["no letters if a longer word contains the ending", /retrying.*/i, `${BASE}retrying-s-RETRY`, false],
    ["dead letters if anything can follow the ending", ".*-DLQ.*", `${BASE}orders-billing-DLQ`, true],
    ["dead letters if it names them", ".*-DLQ", `${BASE}orders-billing-DLQ-partition-0`, true],
    ["retry letters if it names them among others", /.*-(dlq|retry)$/i, `${BASE}orders-billing-RETRY`, true],
    ["no retry letters if it names only dead letters", "orders.*|.*-DLQ", `${BASE}orders-billing-RETRY`, false],
    ["only persistent topics by default", ".*", "non-persistent://public/default/a", false],
  ])("matches %s", (_, pattern, topic, matches) => {
    expect(resolvePattern(pattern, "PersistentOnly").matches(topic)).toBe(matches);
  });

  it.each([
    [`${BASE}[^/]+`],
    ["orders-[^/]+"],
    ["[^/]+-[^/]+"],
    ["[a-z/]+-eu_1"],
    ["orders\\-eu\\_\\d"],
    ["\\orders-\\w\\x75_\\u0031\\b"],
    ["orders-eu_1(\\\\Q)?"],
    [`${BASE}(?!.*/)orders-eu_1/?`],
    [`${BASE}orders-eu_1|a\\^b`],
    [/orders-\p{L}+_1/u],
    [/orders-[\p{L}--[a-d]]+_1/v],
    [/^persistent:\/\/public\/default\/orders-[^/]*$/],
    [new RegExp(`${BASE}orders-[^\\/]*`, "i")],
  ])("can have the harmless slashes and escapes of %s", (text) => {
    const pattern = resolvePattern(text, "PersistentOnly");
    expect([pattern.matches(`${BASE}orders-eu_1`), pattern.matches("persistent://t/n/orders-eu_1")]).toEqual([
      true,
      false,
    ]);
  });

  const oneNamespace = "one namespace; write tenant/namespace/(a|b), or list the topics";
  it.each([
    [new RegExp(`${BASE}orders|${BASE}refunds`), oneNamespace],
    ["public/default/sales-.*|public/asia/sales-.*", oneNamespace],
    ["public/default/[ab]|public\\/asia\\/[cd]", oneNamespace],
    ["orders|public/asia/orders", oneNamespace],
    [`(${BASE}orders|${BASE}refunds)`, oneNamespace],
    ["public/.*/orders", oneNamespace],
    ["public/(eu|us)/orders", oneNamespace],
    ["persistent://[^/]+/default/orders", oneNamespace],
    [`${BASE}\\Qorders.v1\\E-.*`, "\\Q; remove it, or write an escape such as \\."],
    ["orders-\\p{L}+", "a class such as [a-z]; \\p needs a RegExp with the flag u"],
    [new RegExp(`${BASE}[\\P{Digit}-]+`, "i"), "\\P; remove it"],
    ["orders\\z", "\\z; remove it"],
    ["\\Aorders", "\\A; remove it"],
    ["orders\\h1", "\\h; remove it"],
    ["orders\\x{2d}1", "\\x{; remove it"],
    ["orders-[a-z&&[^x]]+", "&&[; remove it"],
    ["orders-[[:alpha:]]+", "[:alpha:]; remove it"],
    [/^orders$|^refunds$/, "match ^; remove it"],
  ])("is rejected with advice if a part of %s can never match", (text, advice) => {
    const error = { code: "InvalidConfiguration", message: expect.stringContaining(advice) };
    expect(() => resolvePattern(text, "PersistentOnly")).toThrow(expect.objectContaining(error));
  });

  it("of compat can have an escape of Java, as in the official client", () => {
    const options = consumerOptions({ topicsPattern: `${BASE}orders|refunds\\z`, subscription: "s" }, () => undefined);
    expect(resolveConsumerOptions(options).topicsPattern.matches(`${BASE}orders`)).toBe(true);
  });

  it("of compat cannot have a second namespace, as in the official client", () => {
    const options = consumerOptions({ topicsPattern: `${BASE}a|${BASE}b`, subscription: "s" }, () => undefined);
    expect(() => resolveConsumerOptions(options)).toThrow(expect.objectContaining({ code: "InvalidTopicName" }));
  });

  it("of compat matches topics of letters, as in the official client", () => {
    const options = consumerOptions({ topicsPattern: `${BASE}orders.*`, subscription: "s" }, () => undefined);
    expect(resolveConsumerOptions(options).topicsPattern.matches(`${BASE}orders-billing-DLQ`)).toBe(true);
  });

  it("matches only the configured kinds of topics", () => {
    const topics = [`${BASE}a`, "non-persistent://public/default/a"];
    const matched = (mode: "NonPersistentOnly" | "AllTopics"): string[] =>
      topics.filter((t) => resolvePattern("a", mode).matches(t));
    expect([matched("NonPersistentOnly").length, matched("AllTopics").length]).toEqual([1, 2]);
  });

  it("is sent to the broker only if both sides interpret it the same way", () => {
    expect(resolvePattern("t/n/a.*", "PersistentOnly").forBroker).toBe("persistent://t/n/a.*");
    expect(resolvePattern("t/n/a.*-eu", "PersistentOnly").forBroker).toBe("persistent://t/n/a.*-eu.*");
    expect(resolvePattern(`t/${"n".repeat(40)}/a.*`, "PersistentOnly").forBroker).toBe("persistent://.*/a.*");
    expect(resolvePattern(`t/n/${"a".repeat(40)}`, "PersistentOnly").forBroker).toBe("persistent://.*");
    expect(resolvePattern("t/n/a|b", "PersistentOnly").forBroker).toBe("persistent://t/n/.*");
    expect(resolvePattern(/t\/n\/a/i, "PersistentOnly").forBroker).toBe("persistent://t/n/.*");
  });

  it.each([[5], [""], ["t/a"], ["("], ["non-persistent://t/n/a"], ["t n/x/a"]])(
    "is rejected if invalid: %s",
    (wrong) => {
      expect(() => resolvePattern(wrong, "PersistentOnly")).toThrow(/InvalidConfiguration|InvalidTopicName/);
    },
  );
});

interface WithConsumer extends Fixture {
  consumer: Consumer;
  update(added: string[], deleted?: string[]): Promise<void>;
}

/** Starts a pattern consumer, and a broker with the given topics. */
async function start(
  topics: string[],
  options: Partial<ConsumerOptions> = {},
  supportsTopicWatchers = true,
  warn: (text: string) => void = () => undefined,
): Promise<WithConsumer> {
  const ignore = (): void => undefined;
  const fixture = await startFixture({ logger: { debug: ignore, info: ignore, warn, error: ignore } });
  const { broker, client, settle } = fixture;
  broker.on(CommandType.CONNECT, (_, connection) => {
    const body = { serverVersion: "fake", protocolVersion: 21, featureFlags: { supportsTopicWatchers } };
    connection.send({ type: CommandType.CONNECTED, body });
    return true;
  });
  broker.on(CommandType.GET_TOPICS_OF_NAMESPACE, ({ requestId }, connection) => {
    const body = { requestId, topics: [...topics] };
    connection.send({ type: CommandType.GET_TOPICS_OF_NAMESPACE_RESPONSE, body });
    return true;
  });
  broker.on(CommandType.WATCH_TOPIC_LIST, ({ requestId, watcherId }, connection) => {
    const body = { requestId, watcherId, topic: [...topics], topicsHash: "" };
    connection.send({ type: CommandType.WATCH_TOPIC_LIST_SUCCESS, body });
    return true;
  });
  broker.on(CommandType.WATCH_TOPIC_LIST_CLOSE, ({ requestId }, connection) => {
    connection.send({ type: CommandType.SUCCESS, body: { requestId } });
    return true;
  });
  const consumer = await client.subscribe({ topicsPattern: "a.*", subscription: "s", ...options });
  await settle();
  const update = async (newTopics: string[], deletedTopics: string[] = []): Promise<void> => {
    const watcherId = broker.of(CommandType.WATCH_TOPIC_LIST).at(-1)?.watcherId ?? 0;
    const body = { watcherId, newTopics, deletedTopics, topicsHash: "" };
    broker.connection.send({ type: CommandType.WATCH_TOPIC_UPDATE, body });
    await settle();
  };
  return { ...fixture, consumer, update };
}

const subscribed = ({ broker }: Fixture): string[] =>
  broker.of(CommandType.SUBSCRIBE).map((s) => s.topic.replace(BASE, ""));

describe("a pattern consumer", () => {
  it("subscribes to matching topics without creating topics", async () => {
    const fixture = await start([`${BASE}a1`, `${BASE}b1`, `${BASE}a2-partition-0`]);
    expect(subscribed(fixture)).toEqual(["a1", "a2-partition-0"]);
    expect(fixture.broker.of(CommandType.SUBSCRIBE).map((s) => s.forceTopicCreation)).toEqual([false, false]);
  });

  it("excludes its own dead-letter and retry topics", async () => {
    const topicsPattern = "a.*(-DLQ|-RETRY)?";
    const options = { topicsPattern, type: "Shared", deadLetterPolicy: { maxRedeliverCount: 1 } } as const;
    const fixture = await start([`${BASE}a1`, `${BASE}a1-s-DLQ`, `${BASE}a1-other-DLQ`], options);
    await fixture.update([`${BASE}a1-s-DLQ-partition-0`, `${BASE}a1-s-RETRY`]);
    expect(subscribed(fixture)).toEqual(["a1", "a1-other-DLQ"]);
    const named = { ...options, deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: "a-dead" } };
    expect(subscribed(await start([`${BASE}a1`, `${BASE}a-dead`], named))).toEqual(["a1"]);
    expect(subscribed(await start([`${BASE}a1`, `${BASE}a1-s-DLQ`], { topicsPattern }))).toEqual(["a1", "a1-s-DLQ"]);
  });

  it("warns if neither the broker nor a regular check can find new topics", async () => {
    const warnings: string[] = [];
    await start([], {}, false, (text) => warnings.push(text));
    await start([], { patternAutoDiscoveryPeriodMs: 0 }, true, (text) => warnings.push(text));
    await start([], { patternAutoDiscoveryPeriodMs: 0 }, false, (text) => warnings.push(text));
    expect(warnings).toEqual([expect.stringContaining("new topics in public/default will not be found")]);
  });

  it("follows new and deleted topics", async () => {
    const fixture = await start([`${BASE}a1`]);
    await fixture.update([`${BASE}a2`, `${BASE}other`]);
    expect(fixture.consumer.topics).toEqual([`${BASE}a1`, `${BASE}a2`]);
    await fixture.update([], [`${BASE}a1`]);
    expect(fixture.consumer.topics).toEqual([`${BASE}a2`]);
    expect(fixture.broker.of(CommandType.CLOSE_CONSUMER).length).toBe(1);
  });

  it("follows all new and deleted topics of one notification", async () => {
    const { consumer, update } = await start([`${BASE}a1`, `${BASE}a2`, `${BASE}a3`]);
    await update([`${BASE}a4`, `${BASE}a5`], [`${BASE}a1`, `${BASE}a3`]);
    expect(consumer.topics).toEqual([`${BASE}a2`, `${BASE}a4`, `${BASE}a5`]);
  });

  it("rejects an acknowledgement for a deleted topic", async () => {
    const { broker, consumer, update } = await start([`${BASE}a1`, `${BASE}a2`]);
    const [first] = broker.of(CommandType.SUBSCRIBE);
    broker.deliver({ consumerId: first?.consumerId as number, entryId: 0, texts: ["x"] });
    const message = await consumer.receive();
    await update([], [message.topic]);
    await expect(consumer.acknowledge(message)).rejects.toThrow("was deleted");
  });

  it("stops consuming only the deleted topic", async () => {
    const { broker, consumer, clock } = await start([`${BASE}a1`, `${BASE}a2`]);
    broker.on(CommandType.SUBSCRIBE, ({ requestId, topic }, connection) => {
      if (!topic.endsWith("a1")) return false;
      const body = { requestId, error: ServerError.TopicNotFound, message: "gone" };
      connection.send({ type: CommandType.ERROR, body });
      return true;
    });
    broker.connection.drop();
    await clock.advance(1000);
    expect([consumer.topics, consumer.isConnected]).toEqual([[`${BASE}a2`], true]);
  });

  it("restarts the watch after a reconnection and detects missed changes", async () => {
    const topics = [`${BASE}a1`];
    const { broker, consumer, clock, update } = await start(topics);
    topics.push(`${BASE}a2`);
    broker.connection.drop();
    await clock.advance(1000);
    expect(broker.of(CommandType.WATCH_TOPIC_LIST).length).toBe(2);
    expect(consumer.topics).toEqual(topics);
    await update([`${BASE}a3`]);
    expect(consumer.topics.length).toBe(3);
  });

  it("does not miss a change right after the broker's response", async () => {
    const fixture = await start([]);
    const { broker, consumer, clock, settle } = fixture;
    broker.on(CommandType.WATCH_TOPIC_LIST, ({ requestId, watcherId }, connection) => {
      const success = { requestId, watcherId, topic: [], topicsHash: "" };
      const update = { watcherId, newTopics: [`${BASE}a1`], deletedTopics: [], topicsHash: "" };
      const frames = [
        encodeFrame({ type: CommandType.WATCH_TOPIC_LIST_SUCCESS, body: success }),
        encodeFrame({ type: CommandType.WATCH_TOPIC_UPDATE, body: update }),
      ];
      connection.channel.write(Uint8Array.from(frames.flatMap((frame) => [...frame])));
      return true;
    });
    broker.connection.drop();
    await clock.advance(1000);
    await settle();
    expect(consumer.topics).toEqual([`${BASE}a1`]);
  });

  it("keeps changes from notifications that are newer than a response", async () => {
    const { broker, consumer, clock, settle } = await start([], { patternAutoDiscoveryPeriodMs: 5000 });
    broker.on(CommandType.GET_TOPICS_OF_NAMESPACE, ({ requestId }, connection) => {
      const watcherId = broker.of(CommandType.WATCH_TOPIC_LIST).at(-1)?.watcherId ?? 0;
      const update = { watcherId, newTopics: [`${BASE}a1`], deletedTopics: [], topicsHash: "" };
      connection.send({ type: CommandType.WATCH_TOPIC_UPDATE, body: update });
      connection.send({ type: CommandType.GET_TOPICS_OF_NAMESPACE_RESPONSE, body: { requestId, topics: [] } });
      return true;
    });
    await clock.advance(5000);
    await settle();
    expect(consumer.topics).toEqual([`${BASE}a1`]);
  });

  it("polls the list of topics if the broker does not support watches", async () => {
    const topics = [`${BASE}a1`];
    const { broker, consumer, clock } = await start(topics, { patternAutoDiscoveryPeriodMs: 5000 }, false);
    expect(broker.of(CommandType.WATCH_TOPIC_LIST)).toEqual([]);
    topics.splice(0, 1, `${BASE}a2`);
    await clock.advance(5000);
    expect(consumer.topics).toEqual([`${BASE}a2`]);
  });

  it("retries a failed topic at the next check", async () => {
    const { broker, consumer, clock, update } = await start([], { patternAutoDiscoveryPeriodMs: 5000 });
    broker.refuse(CommandType.SUBSCRIBE, ServerError.ConsumerAssignError);
    await update([`${BASE}a1`]);
    expect(consumer.topics).toEqual([]);
    broker.off(CommandType.SUBSCRIBE);
    broker.on(CommandType.GET_TOPICS_OF_NAMESPACE, ({ requestId }, connection) => {
      const body = { requestId, topics: [], changed: false };
      connection.send({ type: CommandType.GET_TOPICS_OF_NAMESPACE_RESPONSE, body });
      return true;
    });
    await clock.advance(5000);
    expect(consumer.topics).toEqual([`${BASE}a1`]);
  });

  it("stops its watch when closed", async () => {
    const { broker, consumer, client, clock } = await start([`${BASE}a1`]);
    await consumer.close();
    expect(broker.of(CommandType.WATCH_TOPIC_LIST_CLOSE).length).toBe(1);
    await client.close();
    expect(clock.pendingTimers).toBe(0);
  });

  it("is rejected if it is combined with other topics", async () => {
    const { client } = await startFixture();
    const options = { topic: "t", topicsPattern: "a", subscription: "s" };
    await expect(client.subscribe(options)).rejects.toThrow("one of topic, topics and topicsPattern");
    const mode = { topic: "t", subscription: "s", subscriptionTopicsMode: "AllTopics" as const };
    await expect(client.subscribe(mode)).rejects.toThrow("subscriptionTopicsMode");
  });
});
