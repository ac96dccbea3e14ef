import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { autoClusterFailover, MessageId, PulsarClient, type PulsarClientOptions } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import Pulsar from "@pulsewire/client/compat";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { type Authenticator, type Cluster, startCluster } from "@pulsewire/server";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { Gateway } from "../../../packages/server/src/gateway/gateway.ts";
import { runSync } from "../../support/program.ts";

/** Creates a self-signed certificate for the given names. */
function certificate(...names: string[]): { cert: string; key: string } {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-tls-"));
  const [cert, key] = [join(folder, "cert.pem"), join(folder, "key.pem")];
  const subject = ["-subj", "/CN=pulsewire", "-addext", `subjectAltName=${names.join(",")}`, "-days", "2", "-nodes"];
  runSync("openssl", ["req", "-x509", "-newkey", "rsa:2048", ...subject, "-keyout", key, "-out", cert]);
  const pair = { cert: readFileSync(cert, "utf8"), key: readFileSync(key, "utf8") };
  rmSync(folder, { recursive: true });
  return pair;
}

let cluster: Cluster;
let stranger: Cluster;
const pair = certificate("IP:127.0.0.1", "DNS:localhost");
const elsewhere = certificate("DNS:elsewhere.example");
beforeAll(async () => {
  cluster = await startCluster({ brokers: 2, tls: pair });
  stranger = await startCluster({ tls: elsewhere });
});
afterAll(async () => {
  await cluster.close();
  await stranger.close();
});

async function roundTrip(options: PulsarClientOptions): Promise<string> {
  await using client = new PulsarClient({ operationTimeoutMs: 3000, ...options });
  const topic = `persistent://public/default/tls-${options.serviceUrl?.split(":", 1)[0]}`;
  const consumer = await client.subscribe({ topic, subscription: "s" });
  const producer = await client.createProducer({ topic });
  await producer.send("over TLS");
  return (await consumer.receive({ timeoutMs: 3000 })).text();
}

describe("TLS", () => {
  it("names its address in the field of a lookup that official clients read", async () => {
    const answer = await fetch(`${stranger.adminUrl}/lookup/v2/topic/persistent/public/default/t`);
    expect(await answer.json()).toMatchObject({ brokerUrlTls: stranger.serviceUrlTls });
  });

  it("supports the binary protocol, also to the owner of a topic", async () => {
    const serviceUrl = cluster.serviceUrlTls as string;
    expect(serviceUrl).toMatch(/^pulsar\+ssl:/);
    expect(await roundTrip({ serviceUrl, tls: { ca: pair.cert } })).toBe("over TLS");
  });

  it("accepts certificates and keys as bytes, as readFileSync returns them", async () => {
    const [cert, key] = [Buffer.from(pair.cert), Buffer.from(pair.key)];
    await using other = await startCluster({ tls: { cert, key } });
    for (const serviceUrl of [other.serviceUrlTls, other.webSocketUrlTls, other.adminUrlTls] as string[]) {
      expect(await roundTrip({ serviceUrl, tls: { ca: cert } })).toBe("over TLS");
    }
    const admin = new PulsarAdmin({ serviceUrl: other.adminUrlTls as string, tls: { ca: cert } });
    expect(await admin.tenants.list()).toContain("public");
  });

  it("supports WebSocket", async () => {
    const serviceUrl = cluster.webSocketUrlTls as string;
    expect(serviceUrl).toMatch(/^wss:/);
    expect(await roundTrip({ serviceUrl, tls: { ca: pair.cert } })).toBe("over TLS");
  });

  it("fails if the client does not trust the certificate, unless `allowInsecure` is set", async () => {
    const serviceUrl = cluster.serviceUrlTls as string;
    await expect(roundTrip({ serviceUrl })).rejects.toThrow(/certificate/i);
    expect(await roundTrip({ serviceUrl, tls: { allowInsecure: true } })).toBe("over TLS");
  });

  it.each(["serviceUrlTls", "webSocketUrlTls", "adminUrlTls"] as const)(
    "fails on %s if the certificate is for another host, unless `verifyHostname` is false",
    async (url) => {
      const serviceUrl = stranger[url] as string;
      const tls = { ca: elsewhere.cert };
      await expect(roundTrip({ serviceUrl, tls })).rejects.toThrow(/altnames|hostname|does not match/i);
      expect(await roundTrip({ serviceUrl, tls: { ...tls, verifyHostname: false } })).toBe("over TLS");
    },
  );

  it("supports lookups over HTTP", async () => {
    const serviceUrl = cluster.adminUrlTls as string;
    expect(serviceUrl).toMatch(/^https:/);
    expect(await roundTrip({ serviceUrl, tls: { ca: pair.cert } })).toBe("over TLS");
  });

  it("uses the certificates of each cluster after a failover", async () => {
    const east = await startCluster({ tls: pair });
    const [primary, secondary] = [east.serviceUrlTls as string, stranger.serviceUrlTls as string];
    const serviceUrlProvider = autoClusterFailover({
      primary,
      secondaries: [secondary],
      primaryTls: { ca: pair.cert },
      secondaryTls: { [secondary]: { ca: elsewhere.cert, verifyHostname: false } },
      failoverDelayMs: 100,
      checkIntervalMs: 50,
    });
    await using client = new PulsarClient({ serviceUrlProvider });
    const producer = await client.createProducer({ topic: "failover" });
    await producer.send("in the east");
    await east.close();
    await producer.send("in the west");
    await using observer = new PulsarClient({ serviceUrl: stranger.serviceUrl });
    const reader = await observer.createReader({ topic: "failover", startMessageId: MessageId.earliest });
    expect((await reader.readNext(5000)).text()).toBe("in the west");
  });

  it("rejects foreign pages over HTTPS and WSS too", async () => {
    const headers = { origin: "https://evil.example" };
    const { network } = createNodeRuntime();
    const tls = { ca: pair.cert };
    const answer = await network.fetch(new Request(`${cluster.adminUrlTls}/admin/v2/tenants`, { headers }), { tls });
    expect(answer.status).toBe(403);
    const url = cluster.webSocketUrlTls?.replace(/,[^/]*/, "") as string;
    await expect(network.connect({ transport: "websocket", url, headers, tls })).rejects.toThrow(/403/);
  });

  it("passes the client's certificate to the authenticator on each port if a trusted authority signed it", async () => {
    const peers: unknown[] = [];
    const authenticator: Authenticator = {
      async authenticate(method, _data, { transport, peerCertificate }) {
        peers.push([transport, method, peerCertificate !== undefined]);
        return "app";
      },
    };
    await using guarded = await startCluster({ tls: { ...pair, ca: pair.cert }, authenticator });
    const { network } = createNodeRuntime();
    for (const { cert, key } of [pair, elsewhere]) {
      const tls = { ca: pair.cert, cert, key };
      await network.fetch(new Request(`${guarded.adminUrlTls}/metrics/`), { tls });
      await using client = new PulsarClient({ serviceUrl: guarded.serviceUrlTls as string, tls });
      await client.createProducer({ topic: "t" });
    }
    expect(peers).toEqual([
      ["http", "tls", true],
      ["tls", "none", true],
      ["http", "none", false],
      ["tls", "none", false],
    ]);
  });
});

it.each(["serviceUrl", "serviceUrlTls"] as const)("a gateway relays clients without TLS to %s", async (name) => {
  const runtime = createNodeRuntime();
  await using gateway = await Gateway.open({
    ...runtime,
    serviceUrl: cluster[name] as string,
    adminUrl: cluster.adminUrlTls as string,
    clusterTls: { ca: pair.cert },
    allow: ["127.0.0.1"],
    host: "127.0.0.1",
    port: 0,
    httpPort: 0,
    allowedHosts: [],
    allowedOrigins: [],
    connectionsMax: 100,
    onRejected: (reason) => expect.fail(reason),
  });
  await using client = new PulsarClient({ serviceUrl: gateway.serviceUrl });
  // Enough topics that each broker owns some of them.
  for (let i = 0; i < 6; i++) await client.createProducer({ topic: `${name}-${i}` });
  expect(await new PulsarAdmin({ serviceUrl: gateway.adminUrl }).tenants.list()).toContain("public");
});

describe("a certificate from an intermediate authority", () => {
  const issued = {};
  let chained: Cluster;
  beforeAll(async () => {
    const cwd = mkdtempSync(join(tmpdir(), "pulsewire-chain-"));
    const issue = (name, more = "") => {
      const key = `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ${name}.key`;
      const line = `req -x509 ${key} -out ${name}.crt -subj /CN=${name} ${more}`;
      runSync("openssl", line.trim().split(" "), { cwd });
      issued[name] = readFileSync(join(cwd, `${name}.crt`), "utf8");
    };
    issue("root");
    issue("intermediate", "-CA root.crt -CAkey root.key");
    issue("sibling", "-CA root.crt -CAkey root.key");
    issue("broker", "-CA intermediate.crt -CAkey intermediate.key -addext subjectAltName=IP:127.0.0.1,DNS:localhost");
    const key = readFileSync(join(cwd, "broker.key"), "utf8");
    rmSync(cwd, { recursive: true });
    chained = await startCluster({ tls: { cert: issued.broker + issued.intermediate, key } });
  });
  afterAll(() => chained.close());
  const listTenants = (ca) => new PulsarAdmin({ serviceUrl: chained.adminUrlTls, tls: { ca } }).tenants.list();

  it.each(["root", "intermediate"])("is trusted with only the %s authority", async (name) => {
    for (const serviceUrl of [chained.serviceUrlTls, chained.adminUrlTls.replace("https", "wss")]) {
      expect(await roundTrip({ serviceUrl, tls: { ca: issued[name] } })).toBe("over TLS");
    }
    expect(await listTenants(issued[name])).toContain("public");
  });

  it("is refused with another authority below the same root", async () => {
    const tls = { ca: issued.sibling };
    await expect(roundTrip({ serviceUrl: chained.serviceUrlTls, tls })).rejects.toThrow("issuer certificate");
    await expect(listTenants(issued.sibling)).rejects.toThrow("issuer certificate");
  });
});

describe("compat, with certificates that the system trusts,", () => {
  async function open(serviceUrl, options = {}): Promise<void> {
    const before = getCACertificates();
    setDefaultCACertificates([pair.cert, elsewhere.cert]);
    const client = new Pulsar.Client({ serviceUrl, operationTimeoutSeconds: 2, log: () => undefined, ...options });
    try {
      await client.createProducer({ topic: "compat" });
    } finally {
      await client.close();
      setDefaultCACertificates(before);
    }
  }

  it.each(["serviceUrlTls", "adminUrlTls"])("accepts only that of its host on %s", async (url) => {
    await open(cluster[url]);
    await expect(open(stranger[url])).rejects.toThrow("Failed to create producer");
  });

  it("accepts that of another host with a trust file, or if an option says so", async () => {
    const folder = mkdtempSync(join(tmpdir(), "pulsewire-tls-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const tlsTrustCertsFilePath = join(folder, "ca.pem");
    writeFileSync(tlsTrustCertsFilePath, elsewhere.cert);
    for (const options of [
      { tlsTrustCertsFilePath },
      { tlsValidateHostname: false },
      { tlsAllowInsecureConnection: true },
    ])
      await open(stranger.serviceUrlTls, options);
  });
});
