import { once } from "node:events";
import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { setupServer } from "msw/node";
import { afterEach, expect, it, vi } from "vitest";
import { WebSocket as NodeWebSocket } from "ws";
import { proxyFor } from "../../../runtime/src/node/forward-proxy.ts";
import { explore } from "./explore/explore.ts";
import { pageRuntime, pulsarHandlers, startTestCluster, type TestCluster } from "./msw.ts";

// msw keeps a listener on one channel for each connection that it has ever intercepted.
await vi.hoisted(async () => (await import("node:events")).setMaxListeners(100));

const nothing = (): void => undefined;
const SILENT = { debug: nothing, info: nothing, warn: nothing, error: nothing };
const URL_OF_THE_APP = "wss://pulsar.example.com/ws/binary";

function listen(cluster: TestCluster, webSocketUrl: string): Disposable {
  const server = setupServer(...pulsarHandlers(cluster, { webSocketUrl }));
  server.listen({ onUnhandledFrame: "error" });
  return { [Symbol.dispose]: () => server.close() };
}

afterEach(() => {
  vi.restoreAllMocks();
});

it("a cluster that opens no port serves the application's own URLs", async () => {
  await using t = await startTestCluster({ network: "memory" });
  const server = setupServer(
    ...pulsarHandlers(t, { webSocketUrl: URL_OF_THE_APP, adminUrl: "https://pulsar.example.com" }),
  );
  server.listen({ onUnhandledFrame: "error" });
  try {
    // The application connects as it would in a page.
    const runtime = pageRuntime();
    await using client = new PulsarClient({ serviceUrl: URL_OF_THE_APP, runtime });
    const consumer = await client.subscribe({ topic: "orders", subscription: "s" });
    const producer = await client.createProducer({ topic: "orders" });
    const sends = Array.from({ length: 50 }, (_, i) => producer.send(`order ${i}`));
    await Promise.all(sends);
    for (let i = 0; i < 50; i++) expect((await consumer.receive({ timeoutMs: 5000 })).text()).toBe(`order ${i}`);
    // The test uses the same cluster directly.
    const behind = await t.client.createProducer({ topic: "orders" });
    await behind.send("from the test");
    expect((await consumer.receive({ timeoutMs: 5000 })).text()).toBe("from the test");
    const admin = new PulsarAdmin({ serviceUrl: "https://pulsar.example.com" });
    expect(await admin.topics.list("public/default")).toEqual(["persistent://public/default/orders"]);
    await expect(admin.tenants.get("nobody")).rejects.toMatchObject({ status: 404 });
  } finally {
    server.close();
  }
});

it.each(["/pulsar", "/a/admin/"])("serves an admin URL with the path %s", async (path) => {
  await using t = await startTestCluster({ network: "memory" });
  const adminUrl = `https://app.example.com${path}`;
  const server = setupServer(...pulsarHandlers(t, { adminUrl }));
  server.listen({ onUnhandledFrame: "error" });
  try {
    expect(await new PulsarAdmin({ serviceUrl: adminUrl }).tenants.list()).toContain("public");
  } finally {
    server.close();
  }
});

it("asks no proxy for the URLs that msw serves, and only while it listens", async () => {
  await using t = await startTestCluster({ network: "memory" });
  const server = setupServer(...pulsarHandlers(t, { adminUrl: "https://admin.example.com" }));
  const proxyOf = (url) => proxyFor(new URL(url), { https_proxy: "http://127.0.0.1:9" })?.host;
  const served = "https://admin.example.com:8443/admin/v2/tenants";
  server.listen({ onUnhandledFrame: "error" });
  const whileListening = [served, "https://issuer.example.com/admin/token"].map(proxyOf);
  server.close();
  expect([...whileListening, proxyOf(served)]).toEqual([undefined, "127.0.0.1:9", "127.0.0.1:9"]);
});

it.each(["the latest", "the given"])(
  "settle and advance reach a client with the page runtime of %s cluster",
  async (which) => {
    const early = pageRuntime();
    await using t = await startTestCluster({ network: "memory", clock: "virtual" });
    await using other = await startTestCluster({ network: "memory" });
    const server = setupServer(...pulsarHandlers(t, { webSocketUrl: URL_OF_THE_APP }));
    if (which === "the given") pulsarHandlers(other);
    server.listen({ onUnhandledFrame: "error" });
    try {
      const runtime = which === "the given" ? pageRuntime(t) : early;
      await using client = new PulsarClient({ serviceUrl: URL_OF_THE_APP, runtime });
      const consumer = await client.subscribe({ topic: "jobs", subscription: "s", type: "Shared" });
      const started = Promise.withResolvers<void>();
      const finish = Promise.withResolvers<void>();
      let calls = 0;
      const handle = async (): Promise<void> => {
        if (++calls > 1) return;
        started.resolve();
        await finish.promise;
        throw new Error("fails once");
      };
      void consumer.run(handle, { onError: nothing });
      await (await t.client.createProducer({ topic: "jobs" })).send("job");
      await started.promise;
      await expect(t.settle({ timeoutMs: 0 }).finally(finish.resolve)).rejects.toThrow("the application is processing");
      await t.time.advance(61_000);
      expect(calls).toBe(2);
    } finally {
      server.close();
    }
  },
);

it("takes the timers of a page runtime from cluster to cluster, and its time never goes back", async () => {
  const { clock } = pageRuntime();
  const expired = vi.fn();
  clock.setTimer(5 * 3_600_000, expired);
  for (const calls of [0, 1]) {
    const t = await startTestCluster({ network: "memory", clock: "virtual" });
    const beforeMs = clock.monotonicMs();
    pulsarHandlers(t);
    await t.time.advance(3 * 3_600_000).finally(() => t.close());
    expect(clock.monotonicMs() - beforeMs).toBeGreaterThanOrEqual(3 * 3_600_000);
    expect(expired).toHaveBeenCalledTimes(calls);
  }
});

it("a client with the page runtime outlives a cluster whose clock has stopped", async () => {
  const runtime = pageRuntime();
  await using client = new PulsarClient({ serviceUrl: URL_OF_THE_APP, runtime, logger: SILENT });
  const server = setupServer();
  const order = async (t: TestCluster): Promise<void> => {
    server.resetHandlers(...pulsarHandlers(t, { webSocketUrl: URL_OF_THE_APP }));
    const producer = await client.createProducer({ topic: "orders" });
    await producer.send("apples");
    await producer.close();
    expect(await t.messages("orders")).toHaveLength(1);
  };
  await using first = await startTestCluster({ network: "memory", clock: "virtual" });
  pulsarHandlers(first);
  server.listen({ onUnhandledFrame: "error" });
  try {
    await order(first);
    await first.close();
    await explore((t) => pulsarHandlers(t), { runs: 1, timeoutMs: 30_000 });
    await new Promise<void>((resolve) => runtime.clock.setTimer(1, resolve, { keepAlive: true }));
    await using last = await startTestCluster({ network: "memory" });
    await order(last);
  } finally {
    server.close();
  }
});

it("lets explore split the batches of a client with pageRuntime", async () => {
  const test = async (t) => {
    using _ = listen(t, URL_OF_THE_APP);
    await using client = new PulsarClient({ serviceUrl: URL_OF_THE_APP, runtime: pageRuntime(t) });
    const producer = await client.createProducer({ topic: "orders" });
    const [first, second] = await Promise.all([producer.send("a"), producer.send("b")]);
    expect(second.entryId).toBe(first.entryId);
  };
  await expect(explore(test, { timeoutMs: 30_000 })).rejects.toThrow("began a new batch");
});

it("serves the URLs of a cluster with several brokers", async () => {
  await using t = await startTestCluster({ network: "memory", brokers: 2 });
  const server = setupServer(...pulsarHandlers(t));
  server.listen({ onUnhandledFrame: "error" });
  try {
    await using client = new PulsarClient({ serviceUrl: t.webSocketUrl, runtime: pageRuntime() });
    const producers = await Promise.all(["a", "b", "c", "d"].map((topic) => client.createProducer({ topic })));
    await Promise.all(producers.map((producer) => producer.send("x")));
  } finally {
    server.close();
  }
});

it.each([{ network: "memory" }, {}])("leads one URL to a living broker, with %j", async (options) => {
  await using t = await startTestCluster({ ...options, brokers: 2, clock: "virtual" });
  const adminUrl = "https://pulsar.example.com";
  const server = setupServer(...pulsarHandlers(t, { webSocketUrl: URL_OF_THE_APP, adminUrl }));
  server.listen({ onUnhandledFrame: "error" });
  using _ = { [Symbol.dispose]: () => server.close() };
  await using client = new PulsarClient({ serviceUrl: URL_OF_THE_APP, logger: SILENT });
  await client.send("orders", "before");
  await t.cluster.faults.broker(0).kill();
  await t.time.advance(120_000);
  await client.send("orders", "after");
  expect(await new PulsarAdmin({ serviceUrl: adminUrl }).topics.stats("orders")).toHaveProperty("publishers.length", 1);
});

it("delivers the frame that a broker sends just before it closes the connection", async () => {
  const settings = {
    authenticationEnabled: true,
    authenticationProviders: "org.apache.pulsar.broker.authentication.AuthenticationProviderToken",
    tokenSecretKey: `data:;base64,${Buffer.alloc(32, 7).toString("base64")}`,
  };
  await using t = await startTestCluster({ network: "memory", settings });
  using _ = listen(t, URL_OF_THE_APP);
  await using client = new PulsarClient({ serviceUrl: URL_OF_THE_APP, operationTimeoutMs: 3000, logger: SILENT });
  await expect(client.createProducer({ topic: "orders" })).rejects.toMatchObject({ code: "AuthenticationError" });
});

it("lets go of a closed cluster, although msw keeps the handlers of its sockets", async () => {
  const use = async () => {
    await using t = await startTestCluster({ network: "memory" });
    const handlers = pulsarHandlers(t, { webSocketUrl: URL_OF_THE_APP });
    const server = setupServer();
    server.listen({ onUnhandledFrame: "error" });
    server.use(...handlers);
    const client = new PulsarClient({ serviceUrl: URL_OF_THE_APP });
    await client.send("orders", "apples");
    await client.close();
    server.resetHandlers();
    server.close();
    return new WeakRef(t.cluster);
  };
  const cluster = await use();
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc");
  await expect
    .poll(async () => {
      // A reference that was read in this task would keep its target.
      await setImmediate();
      collect();
      return cluster.deref() === undefined;
    })
    .toBe(true);
});

it("closing the cluster closes the application's connection", async () => {
  const t = await startTestCluster({ network: "memory" });
  const server = setupServer(...pulsarHandlers(t, { webSocketUrl: URL_OF_THE_APP }));
  server.listen({ onUnhandledFrame: "bypass" });
  try {
    await t.close();
    const client = new PulsarClient({
      serviceUrl: URL_OF_THE_APP,
      runtime: pageRuntime(),
      operationTimeoutMs: 300,
    });
    await expect(client.createProducer({ topic: "orders" })).rejects.toMatchObject({ retryable: true });
    await client.close();
  } finally {
    server.close();
  }
});

it.each([URL_OF_THE_APP, "ws://localhost:1", "wss://localhost:443/live?site=a", "ws://localhost:1,localhost:2/"])(
  "serves %s to a client without a runtime that is older than the handlers",
  async (url) => {
    await using client = new PulsarClient({ serviceUrl: url });
    await using t = await startTestCluster({ network: "memory" });
    using _ = listen(t, url);
    await client.send("orders", "apples");
    expect(await t.messages("orders")).toHaveLength(1);
  },
);

it("keeps a client from a running server only while msw mocks its URL", async () => {
  await using real = await startTestCluster();
  await using t = await startTestCluster({ network: "memory" });
  const send = async (text: string): Promise<void> => {
    await using client = new PulsarClient({ serviceUrl: real.webSocketUrl });
    await client.send("orders", text);
  };
  for (const [cluster, text] of [
    [t, "mocked"],
    [real, "relayed"],
  ] as const) {
    using _ = listen(cluster, real.webSocketUrl);
    await send(text);
  }
  await send("afterwards");
  expect((await t.messages("orders")).map((message) => message.text())).toEqual(["mocked"]);
  expect((await real.messages("orders")).map((message) => message.text())).toEqual(["relayed", "afterwards"]);
});

it("rejects the upgrade of an older client with an explanation", async () => {
  await using t = await startTestCluster({ network: "memory" });
  using _ = listen(t, URL_OF_THE_APP);
  const printed = vi.spyOn(console, "error");
  await expect(once(new NodeWebSocket(URL_OF_THE_APP), "open")).rejects.toThrow(/426/);
  expect(printed.mock.calls).toEqual([[expect.stringContaining("pageRuntime()")]]);
});

it("pulsarHandlers rejects unknown options, and a first argument that is not a cluster", async () => {
  await using t = await startTestCluster({ network: "memory" });
  const wrong = (options: object): never => options as never;
  expect(() => pulsarHandlers(t, wrong({ websocketUrl: "ws://a" }))).toThrow(
    /no option "websocketUrl"; did you mean webSocketUrl/,
  );
  expect(() => pulsarHandlers(t, { webSocketUrl: "https://a" })).toThrow(/webSocketUrl must be a URL with ws:/);
  expect(() => pulsarHandlers(t, wrong({ webSocketUrl: new URL(URL_OF_THE_APP) }))).toThrow("must be a string");
  expect(() => pulsarHandlers(t, wrong({ adminUrl: 5 }))).toThrow(/adminUrl must be a URL with http:/);
  expect(() => pageRuntime(wrong({}))).toThrow(/needs a cluster returned by startTestCluster/);
  expect(() => pulsarHandlers(undefined as never)).toThrow(/needs a cluster returned by startTestCluster/);
});
