import { request } from "node:http";
import { PulsarClient } from "@pulsewire/client";
import { type Cluster, startCluster } from "@pulsewire/server";
import { afterAll, beforeAll, describe, expect, it } from "vitest";

/** Properties that every object has, and names that are invalid as HTTP headers. */
const NAMES = ["constructor", "__proto__", "toString", "hasOwnProperty", "a key", "a:b", "ключ"];

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster();
});
afterAll(() => cluster.close());

const admin = (path: string, init?: RequestInit): Promise<Response> =>
  fetch(`${cluster.adminUrl}/admin/v2${path}`, init);

/** Returns the keys of a JSON object, including `__proto__`. */
const keysOf = (value: unknown): string[] => Object.keys(value as object).sort();

describe("names of built-in object properties", () => {
  it("work for subscriptions, producers and message properties", async () => {
    await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
    const topic = "persistent://public/default/names";
    for (const subscription of NAMES) {
      const properties = Object.fromEntries(NAMES.map((name) => [name, name]));
      await client.subscribe({ topic, subscription, properties, subscriptionProperties: properties });
    }
    const producer = await client.createProducer({ topic, producerName: "__proto__" });
    await producer.send({ data: "x", properties: Object.fromEntries(NAMES.map((name) => [name, "value"])) });
    const path = "/persistent/public/default/names";
    const stats = (await (await admin(`${path}/stats`)).json()) as Record<string, Record<string, { consumers: [] }>>;
    expect(keysOf(stats.subscriptions)).toEqual([...NAMES].sort());
    for (const [, { consumers }] of Object.entries(stats.subscriptions ?? {})) expect(consumers).toHaveLength(1);
    const internal = (await (await admin(`${path}/internalStats`)).json()) as { cursors: object };
    // Pulsar encodes the names of cursors like those in a query.
    const cursors = keysOf(internal.cursors).map((name) => new URLSearchParams(`name=${name}`).get("name"));
    expect(cursors.sort()).toEqual([...NAMES].sort());
    const examined = await admin(`${path}/examinemessage?initialPosition=earliest&messagePosition=1`);
    expect([examined.status, await examined.text()]).toEqual([200, "x"]);
    const properties = JSON.parse(examined.headers.get("X-Pulsar-PROPERTY") ?? "") as object;
    expect(Object.entries(properties)).toEqual(NAMES.map((name) => [name, "value"]));
    expect(await (await fetch(`${cluster.adminUrl}/metrics/`)).text()).toContain('subscription="__proto__"');
    expect(Object.keys(Object.prototype)).toEqual([]);
  });

  it("work in the statistics of partitioned topics", async () => {
    await admin("/persistent/public/default/parted/partitions", { method: "PUT", body: "2" });
    await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
    for (const subscription of NAMES) await client.subscribe({ topic: "parted", subscription });
    const answer = await admin("/persistent/public/default/parted/partitioned-stats");
    const { subscriptions } = (await answer.json()) as { subscriptions: Record<string, { consumers: [] }> };
    expect(keysOf(subscriptions)).toEqual([...NAMES].sort());
    for (const [, { consumers }] of Object.entries(subscriptions)) expect(consumers).toHaveLength(1);
  });

  it("work for bookies without a rack", async () => {
    for (const name of NAMES) {
      const path = `/bookies/racks-info/${encodeURIComponent(name)}`;
      expect((await admin(path)).status).toBe(404);
      expect((await admin(path, { method: "DELETE" })).status).toBe(404);
      const init = { method: "POST", body: '{"rack":"r"}' };
      expect((await admin(`${path}?group=${encodeURIComponent(name)}`, init)).status).toBe(204);
      expect(await (await admin(path)).json()).toEqual({ rack: "r" });
      expect((await admin(path, { method: "DELETE" })).status).toBe(204);
    }
  });
});

it("a DELETE request with a body of unknown length is accepted, and ends its connection", async () => {
  await admin("/persistent/public/default/gone", { method: "PUT" });
  const status = await new Promise((resolve, reject) => {
    const headers = { "content-type": "application/json" };
    const url = `${cluster.adminUrl}/admin/v2/persistent/public/default/gone`;
    const sending = request(url, { method: "DELETE", headers }, (response) =>
      resolve([response.statusCode, response.headers.connection]),
    );
    sending.on("error", reject);
    // Node omits the length here.
    sending.write('{"force":true}');
    sending.end();
  });
  expect(status).toEqual([204, "close"]);
  expect((await admin("/persistent/public/default/gone/stats")).status).toBe(404);
});
