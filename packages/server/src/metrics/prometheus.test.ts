import { CommandType, TopicName } from "@pulsewire/protocol";
import { afterEach, describe, expect, it } from "vitest";
import { createTestRuntime, ProtocolClient, type TestRuntime } from "../broker/connection/protocol-client-fixture.ts";
import { type RunningCluster, startRunningCluster } from "../cluster/running-cluster.ts";
import { readTestData } from "../test-data-fixture.ts";

const TOPIC = "persistent://public/default/orders";

let runtime: TestRuntime;
let cluster: RunningCluster;
afterEach(() => cluster.close());

async function start(settings: Record<string, unknown> = {}): Promise<ProtocolClient> {
  runtime = createTestRuntime();
  cluster = await startRunningCluster({ runtime, settings });
  const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
  await client.request(CommandType.LOOKUP, { topic: TOPIC });
  await client.request(CommandType.SUBSCRIBE, {
    topic: TOPIC,
    subscription: "s",
    subType: 1,
    consumerId: 7,
    consumerName: "c",
  });
  await client.request(CommandType.PRODUCER, { topic: TOPIC, producerId: 1, producerName: "p" });
  return client;
}

async function scrape(): Promise<string> {
  return (await runtime.network.fetch(new Request(`${cluster.adminUrl}/metrics/`))).text();
}

/** Returns the labels and the value of a metric's lines. */
function linesOf(text: string, name: string): string[] {
  return text.split("\n").flatMap((line) => (line.startsWith(`${name}{`) ? [line.slice(name.length)] : []));
}

describe("the metrics", () => {
  it("contain the names that public dashboards query, except those of missing features", async () => {
    await start();
    const found = new Set((await scrape()).match(/^[a-zA-Z_]\w*/gm));
    const wanted = readTestData("dashboard-metrics.txt")
      .toString()
      .split("\n")
      .filter((line) => /^\w/.test(line));
    expect(wanted.length).toBeGreaterThan(40);
    expect(wanted.filter((name) => !found.has(name))).toEqual([]);
  });

  it("have the allowed properties of a topic as labels, unless they would be invalid", async () => {
    const properties = { team: 'a"b', secret: "x", subscription: "x", "a-b": "x" };
    const allowedTopicPropertyKeysForMetrics = ["team", "subscription", "a-b"];
    await start({ exposeCustomTopicMetricLabelsEnabled: true, allowedTopicPropertyKeysForMetrics });
    await cluster.admin.resources.topicProperties.update(TopicName.parse(TOPIC), () => properties);
    expect(linesOf(await scrape(), "pulsar_subscription_back_log")).toEqual([
      `{cluster="standalone",namespace="public/default",topic="${TOPIC}",team="a\\"b",subscription="s"} 0`,
    ]);
  });

  it("count the loads of topics, and on request the writes of cursors", async () => {
    await start({ exposeManagedCursorMetricsInPrometheus: true });
    const text = await scrape();
    expect(linesOf(text, "pulsar_topic_load_times_count")).toEqual(['{cluster="standalone"} 1']);
    expect(linesOf(text, "pulsar_ml_cursor_persistZookeeperSucceed")).toEqual([
      expect.stringMatching(/cursor_name="s",ledger_name="public\/default\/persistent\/orders".*} 1$/),
    ]);
  });

  it("are valid: each metric is described once, and each line is unique", async () => {
    await start({ exposeConsumerLevelMetricsInPrometheus: true, exposeProducerLevelMetricsInPrometheus: true });
    const lines = (await scrape()).split("\n").filter((line) => line !== "");
    const described = lines.filter((line) => line.startsWith("# TYPE ")).map((line) => line.split(" ")[2]);
    expect(new Set(described).size).toBe(described.length);
    const series = lines.filter((line) => !line.startsWith("#")).map((line) => line.slice(0, line.lastIndexOf(" ")));
    expect(series.filter((name, i) => series.indexOf(name) !== i)).toEqual([]);
  });

  it("contain consumers and producers if the settings ask for them", async () => {
    await start();
    expect(linesOf(await scrape(), "pulsar_consumer_available_permits")).toEqual([]);
    await cluster.close();
    await start({ exposeConsumerLevelMetricsInPrometheus: true, exposeProducerLevelMetricsInPrometheus: true });
    const text = await scrape();
    const own = `{cluster="standalone",namespace="public/default",topic="${TOPIC}"`;
    expect(linesOf(text, "pulsar_consumer_available_permits")).toEqual([
      `${own},subscription="s",consumer_name="c",consumer_id="7"} 0`,
    ]);
    expect(linesOf(text, "pulsar_producer_msg_rate_in")).toEqual([`${own},producer_name="p",producer_id="1"} 0`]);
  });

  it("have a series for each of several consumers with the same name and id", async () => {
    await start({ exposeConsumerLevelMetricsInPrometheus: true });
    const twin = { topic: TOPIC, subscription: "s", subType: 1, consumerId: 7, consumerName: "c" } as const;
    for (let i = 0; i < 2; i++) {
      await (await ProtocolClient.connect(runtime, cluster.serviceUrl)).request(CommandType.SUBSCRIBE, twin);
    }
    const ends = linesOf(await scrape(), "pulsar_consumer_available_permits").map((line) => line.split('"7"')[1]);
    expect(ends).toEqual(["} 0", ',duplicate="1"} 0', ',duplicate="2"} 0']);
  });

  it("contain no topics if the settings hide them", async () => {
    await start({ exposeTopicLevelMetricsInPrometheus: false, exposeManagedLedgerMetricsInPrometheus: false });
    const text = await scrape();
    expect(text).not.toContain("orders");
    expect(linesOf(text, "pulsar_broker_topics_count")).toEqual(['{cluster="standalone"} 1']);
    expect(linesOf(text, "pulsar_ml_StoredMessagesSize")).toEqual([]);
  });
});
