// Two real clusters replicate a namespace. The first one freezes and returns, while an application uses them.
import { autoClusterFailover, defineTopic, MessageId, PulsarClient, stringSchema } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it, onTestFinished } from "vitest";
import { type RealBroker, startRealBroker } from "../../support/real-broker.ts";
import { forSuite } from "../../support/suite-options.ts";

const NAME = "persistent://geo/shop/orders";
const topic = defineTopic(NAME, { schema: stringSchema() });
const east = forSuite(() => startRealBroker([], { cluster: "east", hasDefaults: true }));
const west = forSuite(() => startRealBroker([], { cluster: "west", hasDefaults: true }));
const eventually = <T>(read: () => T) => expect.poll(read, { timeout: 120_000 });

async function connect(own: RealBroker, name: string, other: RealBroker): Promise<PulsarAdmin> {
  const admin = new PulsarAdmin({ serviceUrl: own.adminUrl });
  const put = (path: string, body: object) => admin.request("PUT", `/admin/v2/${path}`, { body });
  await put(`clusters/${name}`, { serviceUrl: other.adminUrl, brokerServiceUrl: other.serviceUrl });
  await put("tenants/geo", { allowedClusters: ["east", "west"] });
  const retention = { retentionTimeInMinutes: -1, retentionSizeInMB: -1 };
  await put("namespaces/geo/shop", { replication_clusters: ["east", "west"], retention_policies: retention });
  return admin;
}

it("takes a reader, a table view and a worker to another real cluster and back without an unreported gap", async () => {
  const admin = await connect(east(), "west", west());
  const westAdmin = await connect(west(), "east", east());
  await admin.topics.createPartitioned(NAME, 2);
  await eventually(() => westAdmin.topics.partitions(NAME)).toBe(2);
  const serviceUrlProvider = autoClusterFailover({
    primary: east().serviceUrl,
    secondaries: [west().serviceUrl],
    failoverDelayMs: 2000,
    switchBackDelayMs: 2000,
    checkIntervalMs: 1000,
  });
  await using app = new PulsarClient({ serviceUrlProvider, connectionTimeoutMs: 5000 });
  await using inWest = new PulsarClient({ serviceUrl: west().serviceUrl });
  const sent: string[] = [];
  const send = async (client: PulsarClient, phase: string): Promise<void> => {
    const keys = Array.from({ length: 50 }, (_, index) => `${phase}-${index}`);
    await Promise.all(keys.map((key) => client.send(topic, key, { key })));
    sent.push(...keys);
  };
  const read = new Set<string>();
  const handled = new Set<string>();
  const gaps: string[] = [];
  const reader = await app.createReader({
    topic,
    startMessageId: MessageId.latest,
    readerListener: ({ value }) => read.add(value),
    onGap: ({ reason }) => gaps.push(reason),
  });
  const view = await app.createTableView({ topic });
  const worker = await app.subscribe({ topic, subscription: "billing", initialPosition: "Latest" });
  void worker.run(({ value }) => handled.add(value));
  const missing = (keys = sent) => keys.filter((key) => !read.has(key) || !handled.has(key) || !view.has(key));

  await send(app, "east");
  await eventually(() => missing()).toEqual([]);
  expect(gaps).toEqual([]);
  const eastPosition = reader.position;

  await east().signal("SIGSTOP");
  onTestFinished(() => east().signal("SIGCONT"));
  await send(inWest, "before the switch");
  await send(app, "west");
  await eventually(() => missing(sent.slice(50))).toEqual([]);
  expect(gaps).toEqual(["replaced", "replaced"]);

  await east().signal("SIGCONT");
  await send(inWest, "before the return");
  await eventually(() => gaps.length).toBe(4);
  await send(app, "east again");
  await eventually(() => missing()).toEqual([]);
  expect(view.size).toBe(sent.length);
  await eventually(async () => (await admin.topics.partitionedStats(NAME)).subscriptions.billing?.msgBacklog).toBe(0);

  const resumed = new Set<string>();
  await inWest.createReader({
    topic,
    startPosition: eastPosition,
    readerListener: ({ value }) => resumed.add(value),
    onGap: ({ reason }) => gaps.push(reason),
  });
  await eventually(() => [resumed.size, gaps.length]).toEqual([sent.length, 6]);
});
