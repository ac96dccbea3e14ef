import { PulsarClient } from "@pulsewire/client";
import { sharedRuntime } from "@pulsewire/runtime";
import { type Cluster, ClusterSnapshot, startCluster } from "@pulsewire/server";
import { pageRuntime, pulsarHandlers } from "@pulsewire/server/msw";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { setupServer } from "msw/node";
import { describe, expect, it } from "vitest";
import type { RunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";

const ONE_COPY = { ensembleSize: 1, clock: "virtual" } as const;
const idsOf = ({ bookies }: Cluster): string[] => bookies.map(({ id }) => id);
const bytesOf = ({ cluster }: TestCluster): number[] =>
  (cluster as RunningCluster).bookies.map(({ bookie }) => bookie.storage.storedBytes);
const textOf = async (url: string): Promise<string> => (await fetch(url)).text();
const post = (url: string, body: unknown): Promise<Response> =>
  fetch(url, { method: "POST", body: JSON.stringify(body), headers: { "content-type": "application/json" } });

async function send(client: PulsarClient, topic: string): Promise<void> {
  await using _consumer = await client.subscribe({ topic, subscription: "s" });
  await (await client.createProducer({ topic })).send(topic);
}

describe("an added bookie", () => {
  it("gets no old entry, and is listed", async () => {
    await using t = await startTestCluster({ clock: "virtual" });
    await send(t.client, "old");
    await t.settle();
    const before = bytesOf(t);
    const { id } = await t.cluster.addBookie();
    await t.cluster.recovery.audit();
    await t.time.advance(5000);
    expect(bytesOf(t)).toEqual([...before, 0]);
    for (const path of ["admin/v2/bookies/all", "metrics/"])
      expect(await textOf(`${t.adminUrl}/${path}`)).toContain(id);
  });

  it("frees a producer that waits for bookies, before the topic's next regular attempt", async () => {
    await using t = await startTestCluster({ clock: "virtual" });
    const producer = await t.client.createProducer({ topic: "orders" });
    await producer.send("first");
    for (const index of [0, 1]) await t.cluster.faults.bookie(index).fill();
    let isSent = false;
    const sending = producer.send("second").then(() => (isSent = true));
    await t.time.advance(500);
    expect(isSent).toBe(false);
    await Promise.all([t.cluster.addBookie(), t.cluster.addBookie()]);
    await t.time.advance(2000);
    expect(isSent).toBe(true);
    await sending;
    expect(bytesOf(t).slice(3)).not.toContain(0);
  });

  it("joins the smallest zone, or the given one", async () => {
    await using cluster = await startCluster({ zones: 2 });
    const added = [await cluster.addBookie(), await cluster.addBookie({ zone: 7 })];
    const racks = JSON.parse(await textOf(`${cluster.adminUrl}/admin/v2/bookies/racks-info`)).default;
    expect(added.map(({ id }) => racks[id].rack)).toEqual(["/zone-1", "/zone-7"]);
  });

  it("leaves at a reset, and returns with a snapshot", async () => {
    await using t = await startTestCluster({ ...ONE_COPY, bookies: 1 });
    const [first = ""] = idsOf(t.cluster);
    const added = [(await t.cluster.addBookie()).id, (await t.cluster.addBookie()).id];
    await t.cluster.recovery.decommission(first);
    await t.cluster.faults.bookie(0).fill();
    await send(t.client, "orders");
    await t.cluster.faults.bookie(1).restart();
    const from = ClusterSnapshot.fromBytes((await t.snapshot()).toBytes());
    await t.cluster.restore();
    expect(idsOf(t.cluster)).toEqual([first]);
    await t.cluster.restore(from);
    await using clone = await startTestCluster({ from });
    for (const one of [t, clone]) {
      expect(idsOf(one.cluster)).toEqual(added);
      expect(await one.messages("orders")).toHaveLength(1);
    }
  });
});

describe("an added broker", () => {
  it("has URLs, shares the clock, takes over topics, and leaves at a reset", async () => {
    await using t = await startTestCluster({ clock: "virtual" });
    const { serviceUrl } = t;
    await send(t.client, "orders");
    const { urls } = await t.cluster.addBroker();
    expect(t.serviceUrl).toBe(`${serviceUrl},${new URL(urls.serviceUrl).host}`);
    expect(await textOf(`${t.adminUrl}/admin/v2/brokers/standalone`)).toContain(urls.brokerId);
    expect(sharedRuntime(urls.serviceUrl)).toBe(t.runtime);
    await t.cluster.faults.broker(1).restart();
    await t.cluster.brokers[0]?.close();
    const client = t.createClient({ serviceUrl: urls.serviceUrl });
    expect((await (await client.subscribe({ topic: "orders", subscription: "s" })).receive()).text()).toBe("orders");
    await t.cluster.restore();
    expect([t.serviceUrl, sharedRuntime(urls.serviceUrl)]).toEqual([serviceUrl, undefined]);
  });

  it.each([
    [{}, true],
    [{ loadBalancerEnabled: false }, false],
  ])("with the settings %j starts the load manager: %s", async (settings, isStarted) => {
    await using t = await startTestCluster({ clock: "virtual", settings });
    await t.cluster.addBroker();
    await t.time.advance(61_000);
    expect((await textOf(`${t.adminUrl}/metrics/`)).includes("pulsar_lb_cpu_usage{")).toBe(isStarted);
  });

  it("serves its topics through earlier msw handlers", async () => {
    await using t = await startTestCluster({ network: "memory" });
    const webSocketUrl = "wss://pulsar.invalid/ws/binary";
    const server = setupServer(...pulsarHandlers(t, { webSocketUrl }));
    server.listen({ onUnhandledFrame: "error" });
    using _server = { [Symbol.dispose]: () => server.close() };
    const broker = await (t.cluster as RunningCluster).addBroker();
    await using client = new PulsarClient({ serviceUrl: webSocketUrl, runtime: pageRuntime(t) });
    for (let i = 0; i < 8; i++) await send(client, `topic-${i}`);
    expect(broker.topics.loaded.size).toBeGreaterThan(0);
  });
});

describe.each([
  ["addBookie", "bookies", 3, 256],
  ["addBroker", "brokers", 1, 64],
] as const)("%s", (add, list, initial, max) => {
  it("takes turns with other additions, a reset and the end", async () => {
    await using cluster = await startCluster();
    await Promise.all([cluster[add](), cluster.restore(), cluster[add](), cluster[add]()]);
    expect(cluster[list]).toHaveLength(initial + 2);
    const running = cluster[add]();
    const waiting = expect(cluster[add]()).rejects.toThrow("the cluster is closed");
    await Promise.allSettled([running, Promise.resolve().then(() => cluster.close())]);
    await waiting;
    for (const { urls } of cluster.brokers) await expect(fetch(urls.webServiceUrl)).rejects.toThrow();
  });

  it("is offered by the control API, and adds nothing if it fails", async () => {
    await using cluster = await startCluster({ controlPort: 0 });
    const url = `${cluster.controlUrl}/${list}`;
    for (const body of [{ zone: -1 }, { zone: 256 }, { zone: "a" }, { zone: null }, { count: 2 }, [], 1]) {
      expect((await post(url, body)).status).toBe(400);
    }
    {
      using _outage = cluster.faults.metadata.unavailable();
      expect((await post(url, {})).status).toBe(503);
    }
    const answer = await fetch(url, { method: "POST" });
    expect(answer.status).toBe(201);
    const { id } = (await answer.json()) as { id: string };
    expect(JSON.parse(await textOf(`${cluster.controlUrl}/`))[list].slice(initial)).toEqual([id]);
    expect((cluster as RunningCluster).admin.brokers).toHaveLength(cluster.brokers.length);
  });

  it("has a limit", async () => {
    const settings = { autoRecoveryDaemonEnabled: false };
    await using t = await startTestCluster({ network: "memory", settings, [list]: max - 1 });
    await expect(Promise.all([t.cluster[add](), t.cluster[add]()])).rejects.toThrow(`has ${max} ${list}`);
    expect(t.cluster[list]).toHaveLength(max);
  });
});
