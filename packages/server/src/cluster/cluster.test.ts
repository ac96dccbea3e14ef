import { CommandType, TopicName } from "@pulsewire/protocol";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { describe, expect, it } from "vitest";
import { createTestRuntime, ProtocolClient } from "../broker/connection/protocol-client-fixture.ts";
import type { InternalClusterOptions } from "./options/resolved-options.ts";
import { startRunningCluster } from "./running-cluster.ts";

const AUTH = "org.apache.pulsar.broker.authentication";

describe("a cluster", () => {
  it("accepts connections over real TCP and WebSocket", async () => {
    const runtime = createNodeRuntime();
    await using cluster = await startRunningCluster();
    expect(cluster.serviceUrl).toMatch(/^pulsar:\/\/127\.0\.0\.1:\d+$/);
    expect(cluster.serviceUrlTls).toBeUndefined();
    for (const url of [cluster.serviceUrl, cluster.webSocketUrl]) {
      const client = await ProtocolClient.connect(runtime, url);
      await client.producer("t", 1);
      client.publish(1, 0);
      await client.next(CommandType.SEND_RECEIPT);
      client.close();
    }
  });

  it("has the namespaces public/default and pulsar/system after its first start", async () => {
    await using cluster = await startRunningCluster({ runtime: createTestRuntime() });
    const { tenants, namespaces } = cluster.admin.resources;
    expect(await tenants.list()).toEqual(["public", "pulsar"]);
    expect(await namespaces.list("public")).toEqual(["public/default"]);
    expect(await namespaces.list("pulsar")).toEqual(["pulsar/system"]);
    expect((await namespaces.get("public/default"))?.bundles.numBundles).toBe(4);
  });

  it("is independent of another cluster in the same process", async () => {
    await using first = await startRunningCluster();
    await using second = await startRunningCluster();
    await first.admin.topic(TopicName.parse("t"), true);
    expect(await first.admin.resources.topics.list("public/default")).toHaveLength(1);
    expect(await second.admin.resources.topics.list("public/default")).toHaveLength(0);
  });

  it("accepts both TLS and plain connections", async () => {
    const runtime = createTestRuntime();
    await using cluster = await startRunningCluster({
      runtime,
      tls: { cert: "", key: "" },
      tlsPort: 6651,
      httpsPort: 8443,
    });
    expect(cluster.serviceUrlTls).toBe("pulsar+ssl://127.0.0.1:6651");
    expect(cluster.webSocketUrlTls).toBe("wss://127.0.0.1:8443/ws/binary");
    expect(cluster.adminUrlTls).toBe("https://127.0.0.1:8443");
    const client = await ProtocolClient.connect(runtime, "pulsar+ssl://127.0.0.1:6651");
    const answer = await client.request(CommandType.LOOKUP, { topic: "t" });
    expect(answer.body).toMatchObject({
      brokerServiceUrl: cluster.serviceUrl,
      brokerServiceUrlTls: cluster.serviceUrlTls,
    });
  });

  it.each([
    [{ host: "0.0.0.0" }, "localhost"],
    [{ host: "::1" }, "[::1]"],
    [{ host: "0.0.0.0", advertisedAddress: "pulsar.example" }, "pulsar.example"],
  ])("with the options %o advertises the address %s", async (options, address) => {
    await using cluster = await startRunningCluster({ ...options, runtime: createTestRuntime(), port: 6650 });
    expect(cluster.serviceUrl).toBe(`pulsar://${address}:6650`);
  });

  it("can be closed twice and frees its ports", async () => {
    const first = await startRunningCluster();
    const port = Number(new URL(first.serviceUrl).port);
    await first.close();
    await first.close();
    await using second = await startRunningCluster({ port });
    expect(second.serviceUrl).toBe(`pulsar://127.0.0.1:${port}`);
  });

  it("rejects faults after it was closed, so that no node keeps running", async () => {
    const cluster = await startRunningCluster();
    const before = cluster.faults.broker(0);
    using _cut = cluster.faults.partition("broker-0", "metadata");
    await cluster.close();
    expect(() => cluster.faults.broker(0)).toThrow("the cluster is closed");
    await expect(before.restart()).rejects.toThrow("the cluster is closed");
  });

  it("names all brokers in its service URLs", async () => {
    await using cluster = await startRunningCluster({ brokers: 2 });
    const [first, second] = cluster.brokers.map(({ urls }) => new URL(urls.serviceUrl).host);
    expect(cluster.serviceUrl).toBe(`pulsar://${first},${second}`);
    expect(cluster.webSocketUrl).toMatch(/^ws:\/\/127\.0\.0\.1:\d+,127\.0\.0\.1:\d+\/ws\/binary$/);
  });

  it("frees its ports even if another owner has fenced a cursor", async () => {
    const first = await startRunningCluster({ brokers: 2 });
    const { network } = createNodeRuntime();
    const topic = `${first.adminUrl}/admin/v2/persistent/public/default/taken`;
    for (const url of [topic, `${topic}/subscription/s`]) {
      expect((await network.fetch(new Request(url, { method: "PUT" }))).status).toBe(204);
    }
    const other = first.metadata.session();
    const key = "/managed-ledgers/public/default/persistent/taken/s";
    await other.put(key, (await other.get(key))?.value ?? new Uint8Array(0));
    const serviceUrl = first.brokers[0]?.urls.serviceUrl ?? "";
    await first.close();
    await using second = await startRunningCluster({ port: Number(new URL(serviceUrl).port) });
    expect(second.serviceUrl).toBe(serviceUrl);
  });

  it.each(["port", "httpPort"] as const)(
    "does not start if its %s is in use, with an error that names the port",
    async (option) => {
      await using first = await startRunningCluster();
      const port = Number(new URL(option === "port" ? first.serviceUrl : first.adminUrl).port);
      await expect(startRunningCluster({ [option]: port })).rejects.toMatchObject({
        code: "AddressInUse",
        message: expect.stringContaining(String(port)),
      });
    },
  );

  it("passes unknown HTTP requests to the handler in the `http` option, if set", async () => {
    const runtime = createTestRuntime();
    await using plain = await startRunningCluster({ runtime });
    const missing = await runtime.network.fetch(new Request(`${plain.adminUrl}/nothing`));
    expect(missing.status).toBe(404);
    expect(await missing.json()).toEqual({ reason: "HTTP 404 Not Found: GET /nothing" });

    const other = createTestRuntime();
    await using served = await startRunningCluster({
      runtime: other,
      http: async (request, { broker }) => Response.json([new URL(request.url).pathname, broker.urls.brokerId]),
    });
    const answer = await other.network.fetch(new Request(`${served.adminUrl}/x`));
    expect(await answer.json()).toEqual(["/x", new URL(served.adminUrl).host]);
  });

  it.each<[unknown, RegExp]>([
    [{ brokers: 0 }, /^brokers must be an integer from 1 to 64, not 0$/],
    [{ bookies: 2, ensembleSize: 3 }, /^ensembleSize must be an integer from 1 to 2, not 3$/],
    [{ writeQuorum: 2, ackQuorum: 3 }, /^ackQuorum must be an integer from 1 to 2, not 3$/],
    [
      { settings: { managedLedgerDefaultEnsembleSize: 5 } },
      /^settings\.managedLedgerDefaultEnsembleSize must be an integer from 1 to 3, not 5$/,
    ],
    [
      { settings: { managedLedgerDefaultEnsembleSize: "2", managedLedgerDefaultWriteQuorum: "3" } },
      /^settings\.managedLedgerDefaultWriteQuorum must be an integer from 1 to 2, not 3$/,
    ],
    [
      { settings: { managedLedgerDefaultWriteQuorum: 2, managedLedgerDefaultAckQuorum: 3 } },
      /^settings\.managedLedgerDefaultAckQuorum must be an integer from 1 to 2, not 3$/,
    ],
    [
      { ensembleSize: 2, settings: { managedLedgerDefaultWriteQuorum: 3 } },
      /^settings\.managedLedgerDefaultWriteQuorum must be an integer from 1 to 2, not 3$/,
    ],
    [
      { writeQuorum: 3, settings: { managedLedgerDefaultEnsembleSize: 2 } },
      /^writeQuorum must be an integer from 1 to 2, not 3$/,
    ],
    [{ port: 70_000 }, /^port must be an integer from 0 to 65535/],
    [{ port: "6650" }, /^port must be an integer from 0 to 65535, not "6650"$/],
    [null as never, /^startCluster expects an object with the options clusterName, .*, not null$/],
    ["x" as never, /^startCluster expects an object with the options clusterName, .*, not "x"$/],
    [{ host: "" }, /^host must be a non-empty string/],
    [{ prot: 1 }, /^startCluster has no option "prot"; did you mean port\?$/],
    [
      { settings: { maxMessageSizee: 1 } },
      /^settings has no setting "maxMessageSizee"; did you mean maxMessageSize\?$/,
    ],
    [{ settings: { tlsKeyFilePath: "k.pem" } }, /^settings has no setting "tlsKeyFilePath"; use the option tls$/],
    [{ settings: { authorizationEnabled: true } }, /^authorizationEnabled needs authenticationEnabled$/],
    [
      { settings: { authenticationEnabled: true, authenticationProviders: `${AUTH}.AuthenticationProviderTls` } },
      /^AuthenticationProviderTls needs TLS, with the authorities .*\(tls\.ca\)$/,
    ],
    [{ settings: { maxMessageSize: "big" } }, /^settings\.maxMessageSize must be an integer from 1 /],
    [{ settings: { allowAutoTopicCreation: "yes" } }, /must be true or false, not "yes"$/],
    [{ settings: { allowAutoTopicCreationType: "some" } }, /must be one of non-partitioned, partitioned, not "some"$/],
  ])("rejects an invalid option and lists its valid values: %o", async (options, message) => {
    await expect(startRunningCluster(options as InternalClusterOptions)).rejects.toThrow(message);
  });

  it("stores as many copies as the ensemble size, unless the settings contain a different number", async () => {
    const settings = { managedLedgerDefaultEnsembleSize: "2" };
    await using cluster = await startRunningCluster({ runtime: createTestRuntime(), settings });
    expect(cluster.brokers[0]?.settings).toMatchObject({
      managedLedgerDefaultEnsembleSize: 2,
      managedLedgerDefaultWriteQuorum: 2,
      managedLedgerDefaultAckQuorum: 2,
    });
  });

  it("runs with a single bookie", async () => {
    const runtime = createTestRuntime();
    await using cluster = await startRunningCluster({ runtime, bookies: 1 });
    const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
    await client.producer("t", 1);
    client.publish(1, 0);
    await client.next(CommandType.SEND_RECEIPT);
  });
});
