import { PulsarClient } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { type Cluster, type ClusterOptions, startCluster } from "../index.ts";
import { startTestCluster } from "./start-test-cluster.ts";

interface Answer {
  status: number;
  // biome-ignore lint/suspicious/noExplicitAny: Tests compare the whole body.
  body: any;
}

/** A cluster with a control API, and a client in another language: it knows only HTTP. */
async function controlled(options: ClusterOptions = {}): Promise<{
  cluster: Cluster;
  request(method: string, path: string, body?: unknown, headers?: Record<string, string>): Promise<Answer>;
}> {
  const cluster = await startCluster({ controlPort: 0, ...options });
  return {
    cluster,
    async request(method, path, body, headers = {}) {
      const text = body === undefined || typeof body === "string" ? body : JSON.stringify(body);
      const response = await globalThis.fetch(`${cluster.controlUrl}${path}`, {
        method,
        headers,
        ...(text ? { body: text } : {}),
      });
      const answer = await response.text();
      return {
        status: response.status,
        body: response.headers.get("content-type")?.match(/json\b/) ? JSON.parse(answer) : answer,
      };
    },
  };
}

describe("the control API", () => {
  it("seeds, reads, exports and resets a cluster", async () => {
    const { cluster, request } = await controlled();
    await using _ = cluster;
    const seed = "- { topic: orders, subscriptions: [s], messages: [{ value: a, key: k }, { value: b }] }";
    expect((await request("POST", "/seed", seed)).status).toBe(204);
    const { body: messages } = await request("GET", "/messages?topic=orders");
    expect(messages).toMatchObject([{ value: "a", key: "k", messageId: expect.stringMatching(/^\d+:0:-1$/) }, {}]);
    expect((await request("GET", "/messages?topic=orders&limit=1")).body).toHaveLength(1);
    const { body: lines } = await request("GET", "/export?topic=orders");
    expect((await request("POST", "/reset")).status).toBe(204);
    expect((await request("GET", "/messages?topic=orders")).body).toEqual([]);
    const jsonl = { "content-type": "application/jsonl" };
    expect((await request("POST", "/seed", lines, jsonl)).status).toBe(204);
    expect((await request("GET", "/messages?topic=orders")).body).toMatchObject([{ value: "a" }, { value: "b" }]);
  });

  it("gives a new consumer no earlier messages after a reset, although one was closed during an outage", async () => {
    const { cluster, request } = await controlled();
    await using _ = cluster;
    const { serviceUrl } = cluster;
    const options = { topic: "orders", subscription: "s", type: "Shared", initialPosition: "Latest" } as const;
    const earlier = new PulsarClient({ serviceUrl });
    await earlier.subscribe(options);
    await cluster.faults.broker(0).kill();
    await earlier.close();
    await request("POST", "/reset");
    await using client = new PulsarClient({ serviceUrl });
    await client.send("orders", "old");
    const consumer = await client.subscribe(options);
    await client.send("orders", "new");
    expect((await consumer.receive()).text()).toBe("new");
  });

  it("takes, restores, downloads and deletes snapshots", async () => {
    const { cluster, request } = await controlled();
    await using _ = cluster;
    await request("POST", "/seed", "- { topic: orders, messages: [{ value: a }] }");
    expect((await request("PUT", "/snapshots/prepared")).status).toBe(204);
    await request("POST", "/seed", "- { topic: orders, messages: [{ value: b }] }");
    expect((await request("POST", "/snapshots/prepared/restore")).status).toBe(204);
    expect((await request("GET", "/messages?topic=orders")).body).toMatchObject([{ value: "a" }]);
    const download = await globalThis.fetch(`${cluster.controlUrl}/snapshots/prepared`);
    const copy = await globalThis.fetch(`${cluster.controlUrl}/snapshots/copy`, {
      method: "PUT",
      body: await download.arrayBuffer(),
    });
    expect(copy.status).toBe(204);
    expect((await request("GET", "/")).body).toMatchObject({ snapshots: ["prepared", "copy"] });
    await request("DELETE", "/snapshots/copy");
    expect((await request("POST", "/snapshots/copy/restore")).body).toEqual({ reason: "Snapshot copy does not exist" });
    expect(await request("PUT", "/snapshots/bad", "not a snapshot")).toMatchObject({ status: 400 });
  });

  it("injects faults and counts what they affect", async () => {
    const { cluster, request } = await controlled();
    await using _ = cluster;
    await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
    const producer = await client.createProducer({ topic: "orders" });
    const { body: fault } = await request("POST", "/faults", { type: "failNextSend", count: 2, message: "full" });
    expect(fault).toEqual({ id: 1, type: "failNextSend", fields: { count: 2, message: "full" }, hits: 0 });
    const waiting = request("POST", "/wait", { until: "hits", fault: fault.id, atLeast: 2 });
    await expect(producer.send("a")).rejects.toThrow("full");
    await expect(producer.send("b")).rejects.toThrow("full");
    expect(await waiting).toEqual({ status: 200, body: { value: 2 } });
    await producer.send("c");
    expect(await request("POST", "/faults", { type: "disconnectClients" })).toMatchObject({ status: 201 });
    await request("POST", "/faults", { type: "slowMetadata", delayMs: 1 });
    expect((await request("GET", "/faults")).body).toEqual([
      { id: 1, type: "failNextSend", fields: { count: 2, message: "full" }, hits: 2 },
      { id: 2, type: "slowMetadata", fields: { delayMs: 1 } },
    ]);
    await request("DELETE", "/faults/1");
    await request("DELETE", "/faults");
    expect((await request("GET", "/faults")).body).toEqual([]);
  });

  it("moves time, and waits until consumers have processed all messages", async () => {
    const { cluster, request } = await controlled();
    await using _ = cluster;
    await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
    const waiting = request("POST", "/wait", { until: "consumers", topic: "orders", subscription: "s", atLeast: 1 });
    const consumer = await client.subscribe({ topic: "orders", subscription: "s", type: "Shared" });
    expect((await waiting).body).toEqual({ value: 1 });
    const producer = await client.createProducer({ topic: "orders" });
    await producer.send({ data: "tomorrow", deliverAfterMs: 86_400_000 });
    const before = (await request("GET", "/time")).body.now;
    const stored = { until: "messages", topic: "orders", atLeast: 1 };
    expect((await request("POST", "/wait", stored)).body).toEqual({ value: 1 });
    expect((await request("POST", "/settle")).status).toBe(204);
    expect((await request("POST", "/time", { advanceMs: 86_400_000 })).body.now).toBeGreaterThan(before + 86_399_999);
    await consumer.acknowledge(await consumer.receive());
    const processed = { until: "backlog", topic: "orders", subscription: "s", atMost: 0 };
    expect((await request("POST", "/wait", processed)).status).toBe(200);
    expect(await request("POST", "/wait", { ...processed, subscription: "other", timeoutMs: 20 })).toEqual({
      status: 408,
      body: { reason: "The condition is not met after 20 ms: backlog does not exist", value: null },
    });
  });

  it("rejects invalid requests with the reason", async () => {
    const { cluster, request } = await controlled();
    await using _ = cluster;
    const reason = async (path: string, body: unknown) => (await request("POST", path, body)).body.reason;
    expect(await reason("/faults", { type: "breakIt" })).toMatch(/^fault "breakIt" does not exist; the types are fail/);
    expect(await reason("/faults", { type: "drop", command: "SENT" })).toMatch(/^command SENT does not exist/);
    expect(await reason("/faults", { type: "drop", topik: "a" })).toMatch(/did you mean topic\?/);
    expect(await reason("/time", { ms: 5 })).toMatch(/has no option "ms"/);
    expect(await reason("/time", { advanceMs: -5 })).toMatch(/must be a number of at least 0/);
    expect(await reason("/wait", { until: "noon" })).toMatch(/^until must be one of/);
    expect(await reason("/wait", { until: "messages", topic: "a" })).toMatch(/needs atLeast or atMost/);
    expect(await reason("/seed", "- { topik: a }")).toMatch(/^Invalid: record 1/);
    expect(await reason("/nothing", {})).toBe("The control API has no POST /nothing");
    const reasonOfQuery = async (path: string) => (await request("GET", path)).body.reason;
    expect(await reasonOfQuery("/messages?topic=a&limt=1")).toBe(
      'GET /messages has no query parameter "limt"; did you mean limit?',
    );
    expect(await reasonOfQuery("/export?from=a")).toMatch(/no query parameter "from"; the parameters are topic$/);
    expect(await reasonOfQuery("/faults?topic=a")).toBe('GET /faults has no query parameter "topic"');
    expect(await reasonOfQuery("/mesages?topic=a")).toBe("The control API has no GET /mesages");
    expect(await request("GET", "/messages")).toEqual({ status: 400, body: { reason: "The URL needs ?topic=…" } });
  });

  it("reads the messages before one that is too large, and names that one", async () => {
    const { cluster, request } = await controlled();
    await using _ = cluster;
    await request("POST", "/seed", "- { topic: orders, messages: [{ value: a }, { value: b }] }");
    await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
    const producer = await client.createProducer({ topic: "orders", compressionType: "ZLIB" });
    const { ledgerId, entryId } = await producer.send({ data: new Uint8Array(20_000_000) });
    expect((await request("GET", "/messages?topic=orders&limit=2")).body).toMatchObject([
      { value: "a" },
      { value: "b" },
    ]);
    const start = `Message ${ledgerId}:${entryId} of persistent://public/default/orders cannot be read: `;
    for (const path of ["/messages?topic=orders", "/messages?topic=orders&limit=3", "/export?topic=orders"]) {
      expect(await request("GET", path)).toEqual({ status: 422, body: { reason: expect.stringContaining(start) } });
    }
    const stored = { until: "messages", topic: "orders", atLeast: 3 };
    expect(await request("POST", "/wait", stored)).toEqual({ status: 200, body: { value: 3 } });
  });

  it("rejects a seed that is nested too deeply, and keeps running", async () => {
    const { cluster, request } = await controlled();
    await using _ = cluster;
    const seeds = [
      "[".repeat(200_000),
      "{a: ".repeat(5000),
      "- ".repeat(5000),
      Array.from({ length: 2000 }, (_, level) => `${" ".repeat(level)}a:\n`).join(""),
    ];
    const reason = "Invalid: the body is nested too deeply";
    for (const seed of seeds) expect(await request("POST", "/seed", seed)).toEqual({ status: 400, body: { reason } });
    expect((await request("POST", "/seed", `[${"a: ".repeat(5000)}]`)).status).toBe(400);
    const long = `- { topic: orders, messages: [${'{ value: { a: [{ b: "[[" }] } }, '.repeat(300)}] }`;
    expect((await request("POST", "/seed", long)).status).toBe(204);
  });

  it("does not keep a cluster from closing while a request waits", async () => {
    const { cluster, request } = await controlled();
    const waiting = request("POST", "/wait", { until: "producers", topic: "orders", atLeast: 1, timeoutMs: 60_000 });
    const outcome = waiting.then(
      () => "answered",
      () => "disconnected",
    );
    expect(await request("GET", "/time")).toMatchObject({ status: 200 });
    await cluster.close();
    expect(await outcome).toBe("disconnected");
  });

  it("rejects web pages, and clients without a permission", async () => {
    const { cluster, request } = await controlled({
      authenticator: { authenticate: async (_: string, data: Uint8Array) => new TextDecoder().decode(data) },
      authorizer: { authorize: (role: string | undefined) => role === "boss" },
    } as ClusterOptions);
    await using _ = cluster;
    const as = (headers: Record<string, string>) => request("POST", "/reset", undefined, headers);
    const boss = { authorization: "Bearer boss" };
    expect((await as({ ...boss, origin: "https://evil.example" })).status).toBe(403);
    expect((await as({ ...boss, "sec-fetch-site": "cross-site" })).status).toBe(403);
    expect((await as({ authorization: "Bearer guest" })).status).toBe(403);
    expect((await as(boss)).status).toBe(204);
  });

  it("is available only with the option controlPort, also for test clusters", async () => {
    await using plain = await startCluster();
    expect(plain.controlUrl).toBeUndefined();
    await using t = await startTestCluster({ controlPort: 0 });
    const response = await globalThis.fetch(`${t.cluster.controlUrl}/time`, {
      method: "POST",
      body: '{"advanceMs":5}',
    });
    expect([response.status, await response.json()]).toEqual([409, { reason: expect.stringContaining('"virtual"') }]);
    await expect(startCluster({ controlPort: -1 })).rejects.toThrow(/controlPort/);
  });
});
