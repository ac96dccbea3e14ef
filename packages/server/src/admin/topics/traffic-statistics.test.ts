// Reads all statistics and metrics after traffic in which no two clients, subscriptions or partitions do the same.
// The snapshots leave out zeros and empty values. After an intended change, `npm test -- traffic-statistics -u` writes them.
import { CommandType, encodeBatch, encodeEntry } from "@pulsewire/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import { ProtocolClient } from "../../broker/connection/protocol-client-fixture.ts";
import { type AdminFixture, startAdminFixture } from "../admin-fixture.ts";

const PERIOD_SECONDS = 10;
const [EXCLUSIVE, SHARED, FAILOVER, KEY_SHARED] = [0, 1, 2, 3];
const SCALABLE = "scalable/public/default/scaled";
/** These metrics depend on the release, or on how often the server asks its metadata store. */
const OTHER_METRICS = /^pulsar_(version_info|metadata_store)/;
const LIVE = "non-persistent://public/default/live";

let f: AdminFixture;
let client: ProtocolClient;
let lastId = 0;
/** What the clients have written, by topic. */
const traffic = new Map();
const count = (topic, field, amount) => {
  traffic.getOrInsert(topic, { msgInCounter: 0, bytesInCounter: 0 })[field] += amount;
};

/** Sends entries with these numbers of messages, each of which has more bytes than the one before. */
async function produce(topic, producerName, batches, more = {}) {
  const producerId = ++lastId;
  await client.producer(topic, producerId, { producerName, metadata: [{ key: "app", value: producerName }] });
  await f.runtime.clock.advance(100);
  return async () => {
    for (const [sequenceId, numMessages] of batches.entries()) {
      const payload = new Uint8Array(producerId * 3 + sequenceId * 70);
      const partitionKey = `key ${sequenceId % 2}`;
      const batch = Array(numMessages).fill({ metadata: { payloadSize: payload.length, partitionKey }, payload });
      const metadata = { producerName, sequenceId, publishTime: f.runtime.clock.now(), partitionKey, ...more };
      const entry =
        numMessages === 1
          ? encodeEntry(metadata, payload)
          : encodeEntry({ ...metadata, numMessagesInBatch: numMessages }, encodeBatch(batch));
      client.send(CommandType.SEND, { producerId, sequenceId, numMessages }, entry);
      await client.next(CommandType.SEND_RECEIPT);
      count(topic, "msgInCounter", numMessages);
      count(topic, "bytesInCounter", entry.length);
      await f.runtime.clock.advance(100);
    }
  };
}

/** Subscribes. The returned function asks for messages, and acknowledges or rejects those with the given indexes. */
async function consume(topic, subscription, subType, consumerName, { permits, acks = [], rejects = [], ...more }) {
  const consumerId = ++lastId;
  await client.consumer(topic, consumerId, { subscription, subType, consumerName, ...more }, 0);
  await f.runtime.clock.advance(100);
  return async () => {
    client.send(CommandType.FLOW, { consumerId, messagePermits: permits });
    await f.runtime.clock.advance(100);
    const ids = client.pending.flatMap(({ command: { type, body } }) =>
      type === CommandType.MESSAGE && body.consumerId === consumerId ? body.messageId : [],
    );
    if (acks.length > 0) client.send(CommandType.ACK, { consumerId, ackType: 0, messageId: acks.map((i) => ids[i]) });
    if (rejects.length > 0)
      client.send(CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES, {
        consumerId,
        messageIds: rejects.map((i) => ids[i]),
      });
    await f.runtime.clock.advance(100);
  };
}

const untilPeriodEnds = () =>
  f.runtime.clock.advance(PERIOD_SECONDS * 1000 - (f.runtime.clock.monotonicMs() % (PERIOD_SECONDS * 1000)));

beforeAll(async () => {
  f = await startAdminFixture({
    statsUpdateFrequencyInSecs: PERIOD_SECONDS,
    managedLedgerMaxEntriesPerLedger: 4,
    managedLedgerMinLedgerRolloverTimeMinutes: 0,
    exposeConsumerLevelMetricsInPrometheus: true,
    exposeProducerLevelMetricsInPrometheus: true,
    exposeManagedCursorMetricsInPrometheus: true,
  });
  client = await ProtocolClient.connect(f.runtime, f.cluster.serviceUrl);
  await f.ask("PUT", "~/p/partitions", 3);
  await f.ask("POST", "~/p/backlogQuota", { limitSize: 50_000, policy: "producer_exception" });
  await f.ask("PUT", `${SCALABLE}?numInitialSegments=2`, { team: "a" });
  await f.ask("PUT", `${SCALABLE}/subscriptions/queue?type=QUEUE`);
  await f.ask("PUT", `${SCALABLE}/subscriptions/stream`);
  await f.runtime.clock.advance(100);
  await f.ask("POST", `${SCALABLE}/split/0`);
  const { layout } = await f.ask("GET", `${SCALABLE}/stats`);
  const [, one, two] = Object.values(layout.segments).map(({ name }) => name);
  const [first, second] = ["p-partition-0", "p-partition-1"];
  const steps = [
    await consume(LIVE, "s", SHARED, "ann", { permits: 1 }),
    await produce(LIVE, "ticker", [1, 1, 1]),
    await produce(second, "shop", [2, 1]),
    await produce(first, "shop", [1, 3, 1, 1, 2]),
    await produce(first, "timer", [1], { deliverAtTime: f.runtime.clock.now() + 1_000_000 }),
    await consume(first, "work", SHARED, "ann", { permits: 6, acks: [0, 2], rejects: [3] }),
    await consume(first, "work", SHARED, "bob", { permits: 20, acks: [1] }),
    await consume(second, "work", SHARED, "bob", { permits: 2 }),
    await consume(second, "work", SHARED, "ann", { permits: 9, acks: [0] }),
    await consume(first, "keys", KEY_SHARED, "cy", { permits: 5, acks: [0, 1] }),
    await consume(second, "spare", FAILOVER, "di", {
      permits: 4,
      acks: [0, 1],
      subscriptionProperties: [{ key: "k", value: "v" }],
    }),
    await consume(second, "reader", EXCLUSIVE, "ed", {
      permits: 1,
      durable: false,
      startMessageId: { ledgerId: -1, entryId: -1 },
    }),
    await produce(one, "left", [1, 2]),
    await produce(two, "right", [4, 1, 1]),
    await consume(one, "queue", SHARED, "flo-seg-1", { permits: 7, acks: [0] }),
    await consume(two, "queue", SHARED, "flo-seg-2", { permits: 5, acks: [1], rejects: [0] }),
  ];
  await f.ask("PUT", `~/${second}/subscription/expired`, "earliest");
  await untilPeriodEnds();
  for (const step of steps) await step();
  await f.ask("POST", `~/${second}/subscription/expired/expireMessages/0`);
  await f.ask("PUT", `~/${second}/compaction`);
  await untilPeriodEnds();
});
afterAll(() => f.close());

const isObject = (value) => typeof value === "object" && value !== null;

/** Returns a line for each object, with its path and its plain fields. */
function linesOf(value, path) {
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  const isNested = (field) =>
    isObject(field) &&
    !(Array.isArray(field) && field.length > 0 && !field.some((item) => isObject(item) && !Array.isArray(item)));
  const fields = entries.flatMap(([name, field]) =>
    field && !isNested(field) ? `${name}=${typeof field === "string" ? field : JSON.stringify(field)}` : [],
  );
  const nested = entries.flatMap(([name, field]) => (isNested(field) ? linesOf(field, `${path}.${name}`) : []));
  return fields.length > 0 ? [`${path}: ${fields.join(" ")}`, ...nested] : nested;
}

const shortened = (lines) =>
  `${lines.join("\n")}\n`
    .replaceAll("://public/default/", ":")
    .replaceAll("2023-11-14T22:13:", "T")
    .replaceAll(/\b17000000(\d{5})\b/g, "T$1");

it("the counters and rates of each topic, and their sums, are those of the traffic", async () => {
  const expected = (topics) => {
    const [msgInCounter, bytesInCounter] = ["msgInCounter", "bytesInCounter"].map((field) =>
      topics.reduce((sum, topic) => sum + traffic.get(topic)[field], 0),
    );
    return {
      msgInCounter,
      bytesInCounter,
      averageMsgSize: bytesInCounter / msgInCounter,
      msgRateIn: expect.closeTo(msgInCounter / PERIOD_SECONDS),
      msgThroughputIn: expect.closeTo(bytesInCounter / PERIOD_SECONDS),
    };
  };
  const partitions = ["p-partition-0", "p-partition-1"];
  for (const topic of partitions) expect(await f.ask("GET", `~/${topic}/stats`)).toMatchObject(expected([topic]));
  expect(await f.ask("GET", "~/p/partitioned-stats")).toMatchObject(expected(partitions));
  expect(await f.ask("GET", "non-persistent/public/default/live/stats")).toMatchObject(expected([LIVE]));
});

it("the admin REST API describes the traffic", async () => {
  const lines = [];
  for (const request of [
    "GET ~/p/partitioned-stats?getEarliestTimeInBacklog=true",
    "GET ~/p-partition-1/stats?excludePublishers=true&excludeConsumers=true&subscriptionBacklogSize=false",
    "GET ~/p/partitioned-internalStats?metadata=true",
    "GET ~/p/internal-info",
    "GET ~/p-partition-0/backlog",
    "GET ~/p-partition-1/compaction",
    "POST ~/p-partition-0/subscription/work/analyzeBacklog",
    "GET non-persistent/public/default/live/stats",
    "GET non-persistent/public/default/live/internalStats",
    `GET ${SCALABLE}`,
    `GET ${SCALABLE}/stats`,
    `GET ${SCALABLE}/segments/2/stats`,
  ])
    lines.push(request, ...linesOf(await f.ask(...request.split(" ")), "  "));
  await expect(shortened(lines)).toMatchFileSnapshot("../../../test-data/traffic-statistics.txt");
});

it("the metrics describe the traffic", async () => {
  const text = await (await f.request("GET", "/metrics/")).text();
  const samples = [...text.matchAll(/^(\w+)(?:\{(.*)\})? (\S+)$/gm)].filter(
    ([, name, , value]) => value !== "0" && !OTHER_METRICS.test(name),
  );
  const lines = Array.from(
    Map.groupBy(samples, ([, , labels = ""]) => labels),
    ([labels, own]) =>
      `${labels.replaceAll('"', "").replace("cluster=standalone,namespace=public/default,", "")}: ${own
        .map(([, name, , value]) => `${name}=${value}`)
        .sort()
        .join(" ")}`,
  );
  await expect(shortened(lines.sort())).toMatchFileSnapshot("../../../test-data/traffic-metrics.txt");
});
