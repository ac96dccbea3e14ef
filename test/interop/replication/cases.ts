// Replicates topics between a cluster of ours and another server.
import { type Consumer, PulsarClient, stringSchema } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import type { Cluster } from "@pulsewire/server";
import { startClusters } from "@pulsewire/server/regions";
import { it } from "vitest";
import type { ServerAddress } from "../../support/process.ts";
import { forSuite } from "../../support/suite-options.ts";
import { check, equal, nothing, numbers, sendAll, sleep, take, texts, until } from "../client/kit.ts";

const RUN = Date.now().toString(36);
const OURS = `ours-${RUN}`;
const TENANT = `tenant-${RUN}`;

/** Our cluster and the other one, with their clients. */
interface Pair {
  ours: Cluster;
  /** The name of the other cluster. */
  name: string;
  admin: PulsarAdmin;
  otherAdmin: PulsarAdmin;
  here: PulsarClient;
  there: PulsarClient;
  /** Closes the clients. */
  stop(): Promise<void>;
}

/** Makes both clusters known to each other, and creates a namespace that they replicate. */
async function connect(ours: Cluster, { serviceUrl, adminUrl }: ServerAddress): Promise<Pair> {
  const admin = new PulsarAdmin({ serviceUrl: ours.adminUrl });
  const otherAdmin = new PulsarAdmin({ serviceUrl: adminUrl });
  const [name = ""] = await otherAdmin.request<string[]>("GET", "/admin/v2/namespaces/public/default/replication");
  const register = (at: PulsarAdmin, cluster: string, web: string, broker: string): Promise<unknown> =>
    at.request("PUT", `/admin/v2/clusters/${cluster}`, { body: { serviceUrl: web, brokerServiceUrl: broker } });
  await register(admin, name, adminUrl, serviceUrl);
  await register(otherAdmin, OURS, ours.adminUrl, ours.serviceUrl);
  for (const at of [admin, otherAdmin]) {
    await at.request("PUT", `/admin/v2/tenants/${TENANT}`, { body: { allowedClusters: [OURS, name] } });
    await at.request("PUT", `/admin/v2/namespaces/${TENANT}/ns`, { body: { replication_clusters: [OURS, name] } });
  }
  const here = new PulsarClient({ serviceUrl: ours.serviceUrl });
  const there = new PulsarClient({ serviceUrl });
  const stop = async (): Promise<void> => void (await Promise.all([here.close(), there.close()]));
  return { ours, name, admin, otherAdmin, here, there, stop };
}

const topic = (local: string): string => `persistent://${TENANT}/ns/${local}`;

async function subscribeBoth(here: PulsarClient, there: PulsarClient, t: string): Promise<[Consumer, Consumer]> {
  const options = { topic: t, subscription: "s" };
  return [await here.subscribe(options), await there.subscribe(options)];
}

const CASES: Readonly<Record<string, (pair: Pair) => Promise<void>>> = {
  async "messages arrive in both directions"({ here, there, name }) {
    const t = topic("both");
    const consumers = await subscribeBoth(here, there, t);
    for (const [client, source] of [
      [here, OURS],
      [there, name],
    ] as const) {
      const producer = await client.createProducer({ topic: t, schema: stringSchema() });
      const bodies = numbers(0, 1000);
      await Promise.all(bodies.map((data) => producer.send(data)));
      for (const consumer of consumers) {
        const received = await take(consumer, 1000);
        equal(texts(received), bodies, `messages from ${source}`);
        const expected = consumer === consumers[client === here ? 0 : 1] ? undefined : source;
        equal(received[0]?.replicatedFrom, expected, "the source");
      }
    }
    for (const consumer of consumers) await nothing(consumer);
  },
  async "partitions are created in both clusters"({ admin, otherAdmin }) {
    const t = topic("partitioned");
    await admin.topics.createPartitioned(t, 3);
    await until(
      "the topic exists in the other cluster",
      10_000,
      async () => (await otherAdmin.topics.partitions(t).catch(() => 0)) === 3,
    );
    await otherAdmin.topics.updatePartitions(t, 5);
    await until("both have 5 partitions", 10_000, async () => (await admin.topics.partitions(t)) === 5);
  },
  async "a restart causes no duplicates"({ ours, here, there, otherAdmin }) {
    const t = topic("restart");
    const [, consumer] = await subscribeBoth(here, there, t);
    await otherAdmin.request("POST", `/admin/v2/namespaces/${TENANT}/ns/deduplication`, { body: true });
    const producer = await here.createProducer({ topic: t, batchingEnabled: false });
    const bodies = numbers(0, 900);
    const sending = sendAll(producer, bodies);
    ours.faults.broker(0).disconnectClients();
    await ours.faults.broker(0).restart();
    await sending;
    equal(texts(await take(consumer, 900)), bodies, "messages");
    await nothing(consumer);
  },
  async "a rejected message arrives later"({ here, there, admin, otherAdmin }) {
    const t = topic("rejected");
    const [, consumer] = await subscribeBoth(here, there, t);
    await otherAdmin.request("POST", `/admin/v2/namespaces/${TENANT}/ns/deduplication`, { body: true });
    await otherAdmin.topics.setPolicy(t, "maxMessageSize", 1000);
    await until(
      "the limit is set",
      10_000,
      async () => (await otherAdmin.topics.getPolicy(t, "maxMessageSize")) === 1000,
    );
    const producer = await here.createProducer({ topic: t, batchingEnabled: false });
    const bodies = ["1", "2".repeat(5000), "3", "4".repeat(5000), "5"];
    await Promise.all(bodies.map((data) => producer.send(data)));
    await until("the replicator says why it waits", 10_000, async () =>
      JSON.stringify((await admin.topics.stats(t)).replication).includes("rejected a message"),
    );
    await otherAdmin.topics.removePolicy(t, "maxMessageSize");
    // Pulsar stores the messages behind a rejected one, so the order can change.
    equal(texts(await take(consumer, 5)).sort(), bodies, "messages");
    await nothing(consumer);
  },
  async "global topic policies reach the other cluster, and local ones do not"({ admin, otherAdmin, here, there }) {
    for (const [from, to, local] of [
      [admin, otherAdmin, "policies-out"],
      [otherAdmin, admin, "policies-in"],
    ] as const) {
      await subscribeBoth(here, there, topic(local));
      const path = `/admin/v2/persistent/${TENANT}/ns/${local}/maxConsumers?isGlobal=true`;
      await from.topics.setPolicy(topic(local), "maxProducers", 3);
      await from.request("POST", path, { body: 7 });
      await until(`${local} is set`, 30_000, async () => (await to.request("GET", path)) === 7);
      equal(await to.topics.getPolicy(topic(local), "maxProducers"), undefined, "the local policy");
      await from.request("DELETE", path);
      await until(`${local} is removed`, 30_000, async () => (await to.request("GET", path)) === undefined);
    }
  },
  async "a replicated subscription continues in the other cluster"({ here, there }) {
    for (const [from, to, local] of [
      [here, there, "out"],
      [there, here, "in"],
    ] as const) {
      const options = { topic: topic(`positions-${local}`), subscription: "s", replicateSubscriptionState: true };
      const consumer = await from.subscribe({ ...options, acknowledgmentGroupTimeMs: 0 });
      const producer = await from.createProducer({ topic: options.topic, batchingEnabled: false });
      for (const body of numbers(0, 60)) {
        await producer.send(body);
        await sleep(100);
      }
      await take(consumer, 45);
      await sleep(2000);
      await consumer.close();
      const next = Number((await (await to.subscribe(options)).receive(10_000)).text());
      check(next >= 25 && next <= 45, `${local}: continued at ${next} instead of 45 or shortly before`);
    }
  },
};

export function testReplication(other: () => ServerAddress): void {
  const clusters = forSuite(() => startClusters({ regions: [OURS], settings: { brokerDeduplicationEnabled: true } }));
  const pair = forSuite(() => connect(clusters().cluster(OURS), other()));
  for (const [name, run] of Object.entries(CASES)) it(name, () => run(pair()));
}
