import { MessageId, PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { table$, watch$ } from "@pulsewire/client/rxjs";
import { SignJWT } from "jose";
import { lastValueFrom, tap } from "rxjs";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { type RunningCluster, startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";
import { killAll, spawnCli } from "../../support/spawn-cli.ts";

const SECRET = new Uint8Array(32).fill(7);
const SETTINGS = {
  authenticationEnabled: true,
  authenticationProviders: "org.apache.pulsar.broker.authentication.AuthenticationProviderToken",
  tokenSecretKey: `data:;base64,${btoa(String.fromCharCode(...SECRET))}`,
  authorizationEnabled: true,
  superUserRoles: "admin",
  proxyRoles: "proxy",
};

let cluster: RunningCluster;
const rejected: string[] = [];
beforeAll(async () => {
  cluster = await startRunningCluster({ settings: SETTINGS, onClientRejected: (reason) => rejected.push(reason) });
  expect(await request("admin", "POST", "namespaces/public/default/permissions/reader", ["consume"])).toBe(204);
  expect(await request("admin", "POST", "namespaces/public/default/permissions/writer", ["produce"])).toBe(204);
});
afterAll(() => cluster.close());

function token(role: string, expiresIn?: string): Promise<string> {
  const unsigned = new SignJWT({ sub: role }).setProtectedHeader({ alg: "HS256" });
  return (expiresIn === undefined ? unsigned : unsigned.setExpirationTime(expiresIn)).sign(SECRET);
}

/** Sends a request to the admin REST API and returns the status. */
async function request(role: string, method: string, path: string, body?: unknown, proxied?: string): Promise<number> {
  const answer = await fetch(`${cluster.adminUrl}/admin/v2/${path}`, {
    method,
    headers: {
      authorization: `Bearer ${await token(role)}`,
      ...(proxied === undefined ? {} : { "x-original-principal": proxied }),
    },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
  await answer.text();
  return answer.status;
}

/** Tries to produce and to consume. Returns the code of each error. */
async function attempts(serviceUrl: string, credentials: string): Promise<string[]> {
  await using client = new PulsarClient({ serviceUrl, authentication: tokenAuthentication(credentials) });
  const codeOf = (work: Promise<unknown>): Promise<string> =>
    work.then(
      () => "ok",
      (error) => error.code,
    );
  return [
    await codeOf(client.createProducer({ topic: "t" })),
    await codeOf(client.subscribe({ topic: "t", subscription: "s", type: "Shared" })),
  ];
}

describe("with tokens and permissions", () => {
  it.each<[role: string, produce: string, consume: string]>([
    ["admin", "ok", "ok"],
    ["writer", "ok", "AuthorizationError"],
    ["reader", "AuthorizationError", "ok"],
    ["stranger", "AuthorizationError", "AuthorizationError"],
  ])("the client %s gets %s for producing and %s for consuming", async (role, produce, consume) => {
    const expected = [produce, consume];
    expect(await attempts(cluster.serviceUrl, await token(role))).toEqual(expected);
    expect(await attempts(cluster.webSocketUrl, await token(role))).toEqual(expected);
    expect(await attempts(cluster.adminUrl, await token(role))).toEqual(expected);
  });

  it("only administrators can use the names of replicators, because these can write markers", async () => {
    const produce = async (role: string): Promise<string> => {
      const authentication = tokenAuthentication(await token(role));
      await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl, authentication });
      const options = { topic: "t", producerName: "pulsar.repl.west-->standalone" };
      return await client.createProducer(options).then(
        () => "ok",
        (error) => error.code,
      );
    };
    expect([await produce("writer"), await produce("admin")]).toEqual(["AuthorizationError", "ok"]);
  });

  it("an admin client can tell a missing permission from an invalid token", async () => {
    for (const [given, code] of [
      [await token("stranger"), "AuthorizationError"],
      ["invalid", "AuthenticationError"],
    ] as const) {
      const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, authentication: tokenAuthentication(given) });
      await expect(admin.tenants.list()).rejects.toMatchObject({ status: 401, code });
      await expect(admin.topics.stats("t")).rejects.toMatchObject({ status: 401, code });
    }
  });

  it("a client with an invalid token only learns that it is invalid", async () => {
    expect(await attempts(cluster.serviceUrl, "invalid")).toEqual(["AuthenticationError", "AuthenticationError"]);
    expect(rejected.at(-1)).toMatch(/^Rejected the client 127\.0\.0\.1:\d+: invalid token: Invalid Compact JWS$/);
  });

  it("the admin REST API checks the same roles, and the metrics are open", async () => {
    expect(await request("admin", "GET", "tenants")).toBe(200);
    expect(await request("reader", "GET", "tenants")).toBe(401);
    expect(await request("reader", "GET", "namespaces/public/default/topics")).toBe(200);
    expect((await fetch(`${cluster.adminUrl}/admin/v2/tenants`)).status).toBe(401);
    expect((await fetch(`${cluster.adminUrl}/metrics/`)).status).toBe(200);
  });

  it("a proxy and its client both need the permission", async () => {
    const topics = "namespaces/public/default/topics";
    expect(await request("proxy", "GET", topics, undefined, "reader")).toBe(403);
    expect(await request("admin", "POST", "namespaces/public/default/permissions/proxy", ["consume"])).toBe(204);
    expect(await request("proxy", "GET", topics, undefined, "reader")).toBe(200);
    expect(await request("proxy", "GET", topics, undefined, "stranger")).toBe(403);
    expect(await request("proxy", "GET", topics)).toBe(401);
    expect(await request("reader", "GET", topics, undefined, "admin")).toBe(401);
  });

  it("a connected client is disconnected when it loses its permission", async () => {
    const permission = "namespaces/public/default/permissions/guest";
    expect(await request("admin", "POST", permission, ["produce"])).toBe(204);
    await using client = new PulsarClient({
      serviceUrl: cluster.serviceUrl,
      authentication: tokenAuthentication(await token("guest")),
    });
    const producer = await client.createProducer({ topic: "guests" });
    await producer.send("allowed");
    expect(await request("admin", "DELETE", permission)).toBe(204);
    await expect.poll(() => producer.send("revoked").catch((error) => error.code)).toBe("AuthorizationError");
  });

  it.each([
    ["watch$", (client: PulsarClient) => watch$(client, { topic: "scores", startMessageId: MessageId.earliest })],
    ["table$", (client: PulsarClient) => table$(client, { topic: "scores" })],
  ])("%s fails for an invalid token, and for a permission that is missing or revoked", async (_, open) => {
    const connect = (credentials: string) =>
      new PulsarClient({ serviceUrl: cluster.webSocketUrl, authentication: tokenAuthentication(credentials) });
    await using writer = connect(await token("writer"));
    await using forger = connect("invalid");
    await using visitor = connect(await token("visitor"));
    await writer.send("scores", "1:0", { key: "final" });
    await expect(lastValueFrom(open(forger))).rejects.toMatchObject({ code: "AuthenticationError" });
    await expect(lastValueFrom(open(visitor))).rejects.toMatchObject({ code: "AuthorizationError" });

    const permission = "namespaces/public/default/permissions/visitor";
    await request("admin", "POST", permission, ["consume"]);
    let revoking: Promise<number> | undefined;
    const revoke = () => {
      revoking ??= request("admin", "DELETE", permission);
    };
    await expect(lastValueFrom(open(visitor).pipe(tap(revoke)))).rejects.toMatchObject({ code: "AuthorizationError" });
    expect(await revoking).toBe(204);
  });

  it("a gateway passes on the credentials of its clients, and never uses a token of its own", async () => {
    onTestFinished(killAll);
    vi.stubEnv("PULSEWIRE_TOKEN", await token("admin"));
    const target = ["--url", cluster.serviceUrl, "--admin-url", cluster.adminUrl];
    const gateway = spawnCli("gateway", ...target, "--port", "0", "--http-port", "0");
    vi.unstubAllEnvs();
    let serviceUrl: string | undefined;
    while (serviceUrl === undefined) serviceUrl = (await gateway.line()).match(/ws:\S+/)?.[0];
    expect(await attempts(serviceUrl, await token("reader"))).toEqual(["AuthorizationError", "ok"]);
    await using anonymous = new PulsarClient({ serviceUrl });
    await expect(anonymous.send("t", "m")).rejects.toMatchObject({ code: "AuthenticationError" });
    expect((await fetch(`http://${new URL(serviceUrl).host}/admin/v2/tenants`)).status).toBe(401);
  }, 180_000);

  it("requests cannot reach a namespace through the name of a tenant", async () => {
    const info = { adminRoles: ["tenant-admin"], allowedClusters: ["standalone"] };
    expect(await request("admin", "PUT", "tenants/mine", info)).toBe(204);
    expect(await request("tenant-admin", "PUT", "namespaces/mine/ns")).toBe(204);
    expect(await request("tenant-admin", "POST", "tenants/mine%2Fns", info)).toBe(401);
    expect(await request("admin", "DELETE", "tenants/mine%2Fns")).toBe(404);
    expect(await request("tenant-admin", "GET", "namespaces/mine/ns")).toBe(200);
  });

  it("a shadow topic needs the permission to consume from its source", async () => {
    const info = { adminRoles: ["shadow-admin"], allowedClusters: ["standalone"] };
    expect(await request("admin", "PUT", "tenants/shadows", info)).toBe(204);
    expect(await request("shadow-admin", "PUT", "namespaces/shadows/ns")).toBe(204);
    expect(await request("admin", "PUT", "persistent/public/default/secret")).toBe(204);
    const properties = { "PULSAR.SHADOW_SOURCE": "persistent://public/default/secret" };
    const create = (): Promise<number> => request("shadow-admin", "PUT", "persistent/shadows/ns/copy", properties);
    expect(await create()).toBe(401);
    expect(await request("admin", "POST", "namespaces/public/default/permissions/shadow-admin", ["consume"])).toBe(204);
    expect(await create()).toBe(204);
  });

  it("secrets are hidden in the configuration of the broker", async () => {
    const answer = await fetch(`${cluster.adminUrl}/admin/v2/brokers/configuration/runtime`, {
      headers: { authorization: `Bearer ${await token("admin")}` },
    });
    expect(await answer.json()).toMatchObject({ tokenSecretKey: "****", superUserRoles: "admin" });
  });

  it("a client refreshes its token before it expires for good", async () => {
    let issued = 0;
    const authentication = tokenAuthentication(() => {
      issued++;
      return token("writer", issued === 1 ? "2s" : "1h");
    });
    await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl, authentication });
    const producer = await client.createProducer({ topic: "t" });
    await expect.poll(() => issued, { timeout: 5000 }).toBe(2);
    await producer.send("still connected");
    expect(issued).toBe(2);
  });
});
