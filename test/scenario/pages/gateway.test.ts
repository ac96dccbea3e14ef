import { once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { type Command, CommandType, createFrameDecoder, encodeFrame } from "@pulsewire/protocol";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { startCluster } from "@pulsewire/server";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { EXPLAIN_PATH } from "../../../packages/server/src/admin/explain/explain-path.ts";
import { Gateway, type GatewayOptions } from "../../../packages/server/src/gateway/gateway.ts";
import { open as openExample } from "../../../protocol/example/client.mjs";

const runtime = createNodeRuntime();
const rejected: string[] = [];
let cluster: Awaited<ReturnType<typeof startCluster>>;
let gateway: Gateway;

const portOf = (serviceUrl: string): number => Number(serviceUrl.split(":").at(-1));

const open = (options: Partial<GatewayOptions> = {}): Promise<Gateway> =>
  Gateway.open({
    ...runtime,
    serviceUrl: cluster.serviceUrl,
    adminUrl: cluster.adminUrl,
    allow: ["127.0.0.1"],
    host: "127.0.0.1",
    port: 0,
    httpPort: 0,
    allowedHosts: [],
    allowedOrigins: [],
    connectionsMax: 100,
    onRejected: (reason) => rejected.push(reason),
    ...options,
  });

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3 });
  gateway = await open();
});
afterAll(async () => {
  await gateway.close();
  await cluster.close();
});

describe("a gateway", () => {
  it("serves the protocol's example, which reads one frame from each message", async () => {
    const received: string[] = [];
    const topic = "persistent://public/default/example";
    const example = await openExample(gateway.webSocketUrl, topic, "s", (data: Buffer) => received.push(`${data}`));
    const sent = ["a", "b", "c".repeat(200_000), "d"];
    await Promise.all(sent.map((text) => example.send(text)));
    await expect.poll(() => received).toEqual(sent);
    await example.close();
  });

  it.each(["serviceUrl", "webSocketUrl"] as const)("relays clients to the owner of each topic: %s", async (url) => {
    await using client = new PulsarClient({ serviceUrl: gateway[url] });
    // Enough topics that each broker owns some of them.
    for (let i = 0; i < 8; i++) {
      const topic = `${url}-${i}`;
      const consumer = await client.subscribe({ topic, subscription: "s" });
      const producer = await client.createProducer({ topic });
      await producer.send("x".repeat(100_000));
      expect((await consumer.receive(5000)).data).toHaveLength(100_000);
    }
    expect(gateway.connections).toBeGreaterThan(1);
  });

  it.each([
    ["the client leaves", "GET", "/admin/v2/tenants"],
    ["the client leaves", "POST", "/admin/v2/tenants/a"],
    ["the client leaves", "GET", `${EXPLAIN_PATH}persistent/a/b/c/s`],
    ["it closes", "GET", "/admin/v2/tenants"],
  ])("ends a forwarded request when %s: %s %s", async (event, method, path) => {
    await using silent = http.createServer().listen(0, "127.0.0.1");
    await once(silent, "listening");
    await using own = await open({ adminUrl: `http://127.0.0.1:${(silent.address() as AddressInfo).port}` });
    const request = http.request(own.adminUrl + path, { method, agent: false });
    const failed = once(request, "error");
    if (method === "POST") request.write("{}");
    request.end();
    const [{ socket }, response] = await once(silent, "request");
    await Promise.all([once(response, "close"), failed, event === "it closes" ? own.close() : request.destroy()]);
    expect(socket.destroyed).toBe(true);
  });

  it("names the broker and --allow if it does not follow a lookup", async () => {
    const reasons: string[] = [];
    // A broker redirects only the lookups of topics that have no owner yet.
    // The owners depend on the brokers' ports, and one broker can get all of four bundles.
    await using fresh = await startCluster({ brokers: 3, settings: { defaultNumberOfNamespaceBundles: 256 } });
    const urls = { serviceUrl: fresh.serviceUrl.replace(/,.*/, ""), adminUrl: fresh.adminUrl };
    await using own = await open({ ...urls, allow: [], onRejected: (reason) => reasons.push(reason) });
    await using client = new PulsarClient({ serviceUrl: own.serviceUrl });
    const opening = Promise.allSettled(
      Array.from({ length: 30 }, (_, i) => client.createProducer({ topic: `far-${i}` })),
    );
    await expect.poll(() => reasons.join("\n")).toMatch(/lookup: 127.0.0.1:\d+ is not a broker.*--allow/);
    await client.close();
    await opening;
  });

  it("stays on the address of a proxy in front of the brokers", async () => {
    await using outer = await open({ serviceUrl: gateway.serviceUrl, adminUrl: gateway.adminUrl, allow: [] });
    await using client = new PulsarClient({ serviceUrl: outer.webSocketUrl });
    for (let i = 0; i < 8; i++) await (await client.createProducer({ topic: `proxied-${i}` })).send("x");
    expect(gateway.connections).toBeGreaterThanOrEqual(outer.connections);
  });

  it("forwards the admin REST API, and explains subscriptions", async () => {
    await using client = new PulsarClient({ serviceUrl: gateway.serviceUrl });
    await (await client.subscribe({ topic: "idle", subscription: "s" })).close();
    const admin = new PulsarAdmin({ serviceUrl: gateway.adminUrl });
    expect(Object.keys((await admin.topics.stats("idle")).subscriptions)).toEqual(["s"]);
    await expect(admin.topics.stats("missing")).rejects.toMatchObject({ status: 404 });
    const path = "/api/v1/explain/persistent/public/default/idle/s";
    expect(await (await fetch(new URL(path, gateway.adminUrl))).json()).toMatchObject({ reason: "NoConsumers" });
  });

  it("rejects targets outside the cluster, unless they are allowed", async () => {
    const target = `localhost:${portOf(cluster.serviceUrl)}`;
    const answerOf = async (through: Gateway): Promise<Command> => {
      const channel = await runtime.network.connect({
        transport: "tcp",
        host: "127.0.0.1",
        port: portOf(through.serviceUrl),
      });
      const answer = await new Promise<Command>((onFrame) => {
        const frames = createFrameDecoder({ onFrame });
        channel.setSink({ onData: (chunk) => frames.push(chunk), onDrain: () => undefined, onClose: () => undefined });
        const body = { clientVersion: "test", protocolVersion: 19, proxyToBrokerUrl: target };
        channel.write(encodeFrame({ type: CommandType.CONNECT, body }));
      });
      channel.destroy();
      return answer;
    };
    expect(await answerOf(gateway)).toMatchObject({
      type: CommandType.ERROR,
      body: { message: `${target} is not a broker of the cluster` },
    });
    expect(rejected).toContainEqual(expect.stringMatching(/^127\.0\.0\.1:\d+: localhost:\d+ is not a broker/));
    await using allowing = await open({ allow: ["local*"] });
    expect(await answerOf(allowing)).toMatchObject({ type: CommandType.CONNECTED });
  });

  it("reports a cluster that does not answer", async () => {
    await using lonely = await open({ serviceUrl: "pulsar://127.0.0.1:1", adminUrl: "http://127.0.0.1:1" });
    await using client = new PulsarClient({ serviceUrl: lonely.serviceUrl, operationTimeoutMs: 500 });
    await expect(client.createProducer({ topic: "t" })).rejects.toThrow();
    const response = await fetch(new URL("/admin/v2/tenants", lonely.adminUrl));
    expect(response.status).toBe(502);
  });

  it("closes a connection that does not start with CONNECT, or that exceeds the limit", async () => {
    await using small = await open({ connectionsMax: 1 });
    const closed = async (bytes: Uint8Array): Promise<void> => {
      const channel = await runtime.network.connect({
        transport: "tcp",
        host: "127.0.0.1",
        port: portOf(small.serviceUrl),
      });
      await new Promise<void>((resolve) => {
        channel.setSink({ onData: () => undefined, onDrain: () => undefined, onClose: () => resolve() });
        channel.write(bytes);
      });
    };
    await closed(new Uint8Array([0xff, 0xff, 0xff, 0xff, 1]));
    await closed(new Uint8Array([0, 0, 0, 8, 0, 0, 0, 4, 8, 18, 0x92, 1]));
    await expect.poll(() => small.connections).toBe(0);
  });
});
