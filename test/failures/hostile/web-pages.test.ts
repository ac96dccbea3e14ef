import { request } from "node:http";
import { PulsarClient } from "@pulsewire/client";
import { type Cluster, startCluster } from "@pulsewire/server";
import { afterAll, beforeAll, describe, expect, it } from "vitest";

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ allowedOrigins: ["https://app.example.com"], allowedHosts: ["pulsar.example.com"] });
});
afterAll(() => cluster.close());

interface Answer {
  status: number | undefined;
  headers: Record<string, unknown>;
  text: string;
}

/** Sends a request with any headers and any target, as `fetch` cannot. */
function send(
  method: string,
  path: string,
  headers: Record<string, string>,
  { body = "", url = cluster.adminUrl } = {},
): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const { port } = new URL(url);
    const sending = request({ host: "127.0.0.1", port, method, path, headers, setHost: headers.host === undefined });
    sending.on("error", reject);
    sending.on("response", (response) => {
      let text = "";
      response.on("data", (chunk) => {
        text += chunk;
      });
      response.on("end", () => resolve({ status: response.statusCode, headers: response.headers, text }));
    });
    sending.end(body);
  });
}

/** Opens a WebSocket like a page. Returns status 101, or the error. */
function upgrade(headers: Record<string, string>): Promise<{ status: number | undefined; text: string }> {
  const { port, pathname } = new URL(cluster.webSocketUrl);
  const handshake = {
    connection: "Upgrade",
    upgrade: "websocket",
    "sec-websocket-version": "13",
    "sec-websocket-key": "dGhlIHNhbXBsZSBub25jZQ==",
  };
  return new Promise((resolve, reject) => {
    const asking = request({ host: "127.0.0.1", port, path: pathname, headers: { ...handshake, ...headers } });
    asking.on("upgrade", ({ statusCode: status }, socket) => {
      socket.destroy();
      resolve({ status, text: "" });
    });
    asking.on("response", (response) => {
      let text = "";
      response.on("data", (chunk) => {
        text += chunk;
      });
      response.on("end", () => resolve({ status: response.statusCode, text }));
    });
    asking.on("error", reject);
    asking.end();
  });
}

const TENANTS = "/admin/v2/tenants";
/** Body of a request that creates a tenant. */
const body = '{"allowedClusters":["standalone"]}';

describe("a web page", () => {
  it.each([
    ["http://localhost:3000"],
    ["https://localhost"],
    ["http://LOCALHOST.:5173"],
    ["http://app.localhost:3000"],
    ["http://127.0.0.1:8000"],
    ["http://127.1.2.3"],
    ["http://[::1]:3000"],
    ["https://app.example.com"],
  ])("of %s can read the admin REST API and open a WebSocket", async (origin) => {
    const { status, headers } = await send("GET", TENANTS, { origin });
    expect([status, headers["access-control-allow-origin"]]).toEqual([200, origin]);
    expect((await upgrade({ origin })).status).toBe(101);
  });

  it.each([
    ["https://evil.example"],
    ["http://localhost.evil.example:3000"],
    ["http://127.0.0.1.evil.example"],
    ["http://localhost@evil.example"],
    ["http://evil.example/localhost"],
    ["http://192.168.1.7:3000"],
    ["https://other.app.example.com"],
    ["http://app.example.com"],
    ["https://app.example.com:444"],
    ["http://localhost, https://evil.example"],
    ["chrome-extension://localhost"],
    ["file://"],
    ["null"],
    [""],
  ])("of %j is rejected with an error that names the setting to allow it", async (origin) => {
    const answer = await send("GET", TENANTS, { origin });
    expect(answer.status).toBe(403);
    expect(answer.headers).not.toHaveProperty("access-control-allow-origin");
    expect(JSON.parse(answer.text).reason).toContain(`allowedOrigins=${origin}`);
    expect(await upgrade({ origin })).toMatchObject({ status: 403, text: expect.stringContaining("allowedOrigins") });
  });

  it("of another site cannot change anything with requests that need no preflight", async () => {
    const origin = "https://evil.example";
    const types = ["text/plain", "application/x-www-form-urlencoded", "multipart/form-data"];
    for (const type of types) {
      const headers = { origin, "content-type": type, "sec-fetch-site": "cross-site" };
      expect((await send("POST", `${TENANTS}/evil`, headers, { body })).status).toBe(403);
    }
    expect((await send("PUT", `${TENANTS}/evil`, { origin }, { body })).status).toBe(403);
    expect((await send("GET", `${TENANTS}/evil`, {})).status).toBe(404);
  });

  it("of another site cannot omit the origin to get access", async () => {
    for (const headers of [{ "sec-fetch-site": "cross-site" }, { referer: "https://evil.example/page" }]) {
      expect((await send("GET", TENANTS, headers)).status).toBe(403);
    }
    const local = { "sec-fetch-site": "cross-site", referer: "http://localhost:3000/" };
    expect((await send("GET", TENANTS, local)).status).toBe(200);
  });

  it("of this machine can send JSON after a preflight, and one of another site cannot", async () => {
    const preflight = { "access-control-request-method": "PUT", "access-control-request-headers": "content-type" };
    const allowed = await send("OPTIONS", `${TENANTS}/t`, { ...preflight, origin: "http://localhost:3000" });
    expect(allowed.status).toBe(204);
    expect(allowed.headers).toMatchObject({
      "access-control-allow-origin": "http://localhost:3000",
      "access-control-allow-methods": expect.stringContaining("PUT"),
      "access-control-allow-headers": "content-type",
    });
    const rejected = await send("OPTIONS", `${TENANTS}/t`, { ...preflight, origin: "https://evil.example" });
    expect(rejected.status).toBe(403);
  });
});

describe("a request to the name", () => {
  it.each([
    ["localhost"],
    ["LocalHost:8080"],
    ["localhost.:8080"],
    ["127.0.0.1:1"],
    ["[::1]:8080"],
    ["pulsar.example.com:8080"],
    ["PULSAR.example.com."],
  ])("%s is answered", async (host) => {
    expect((await send("GET", TENANTS, { host })).status).toBe(200);
    expect((await upgrade({ host })).status).toBe(101);
  });

  it.each([
    ["evil.example"],
    ["evil.example:8080"],
    ["localhost.evil.example"],
    ["127.0.0.1.evil.example:8080"],
    ["evil"],
    ["other.pulsar.example.com"],
  ])("%s is rejected with an error that names the setting to allow it", async (host) => {
    for (const headers of [{ host }, { host, origin: `http://${host}`, "sec-fetch-site": "same-origin" }]) {
      const answer = await send("PUT", `${TENANTS}/evil`, headers, { body });
      expect(answer.status).toBe(403);
      expect(JSON.parse(answer.text).reason).toContain("allowedHosts=");
      expect((await upgrade(headers)).status).toBe(403);
    }
  });

  it("is checked in the header and in a request line with a complete URL", async () => {
    expect((await send("GET", `http://evil.example${TENANTS}`, { host: "localhost" })).status).toBe(403);
    expect((await send("GET", `http://localhost${TENANTS}`, { host: "evil.example" })).status).toBe(403);
    expect((await send("GET", `${cluster.adminUrl}${TENANTS}`, { host: "localhost" })).status).toBe(200);
  });
});

it("a server that accepts other machines responds to the names of its network, and not to others", async () => {
  await using open = await startCluster({ host: "0.0.0.0", advertisedAddress: "broker.example.com" });
  const url = open.adminUrl;
  for (const host of ["pulsar:8080", "10.1.2.3:8080", "pulsar.default.svc.cluster.local", "broker.example.com"]) {
    expect([host, (await send("GET", TENANTS, { host }, { url })).status]).toEqual([host, 200]);
  }
  expect((await send("GET", TENANTS, { host: "evil.example" }, { url })).status).toBe(403);
  const itsOwnPage = { host: "10.1.2.3:80", origin: "http://10.1.2.3" };
  expect((await send("GET", TENANTS, itsOwnPage, { url })).status).toBe(200);
});

it("a server that allows all names responds to them, but not to the pages that have them", async () => {
  await using open = await startCluster({ allowedHosts: ["*", "pulsar.example.com"] });
  const status = async (headers: Record<string, string>) =>
    (await send("GET", TENANTS, headers, { url: open.adminUrl })).status;
  expect(await status({ host: "pulsar.mynet:8080" })).toBe(200);
  expect(await status({ host: "evil.example", origin: "http://evil.example" })).toBe(403);
  expect(await status({ host: "pulsar.example.com", origin: "http://pulsar.example.com" })).toBe(200);
});

it("a browser cannot speak to the binary port", async () => {
  const url = cluster.serviceUrl.replace("pulsar:", "http:");
  await expect(send("POST", "/", {}, { body: "x".repeat(100_000), url })).rejects.toThrow();
});

it("one authenticator guards the binary port, REST, lookup, metrics and WebSocket", async () => {
  await using guarded = await startCluster({
    authenticator: {
      async authenticate(method, data) {
        const text = new TextDecoder().decode(data);
        if ((method === "token" && text === "good") || (method === "basic" && text === "user:pass")) return "app";
        throw new Error(`no access by ${method}`);
      },
    },
  });
  const topic = "/admin/v2/persistent/public/default/t";
  const status = async (method: string, path: string, authorization?: string): Promise<number> => {
    const headers = authorization === undefined ? {} : { authorization };
    return (await fetch(`${guarded.adminUrl}${path}`, { method, headers })).status;
  };
  expect(await status("PUT", topic, "Bearer good")).toBe(204);
  for (const [method, path] of [
    ["DELETE", topic],
    ["GET", "/metrics/"],
    ["GET", "/lookup/v2/topic/persistent/public/default/t"],
    ["GET", "/api/v1/bookie/damage"],
    ["GET", "/no/such/path"],
  ] as const) {
    expect([path, await status(method, path)]).toEqual([path, 401]);
    expect([path, await status(method, path, "Bearer bad")]).toEqual([path, 401]);
  }
  expect(await status("GET", "/metrics/", `Basic ${btoa("user:pass")}`)).toBe(200);
  expect(await status("GET", topic.replace("/t", ""), "Bearer good")).toBe(200);
  for (const serviceUrl of [guarded.serviceUrl, guarded.webSocketUrl, guarded.adminUrl]) {
    await using client = new PulsarClient({ serviceUrl, operationTimeoutMs: 1000 });
    await expect(client.createProducer({ topic: "t" })).rejects.toMatchObject({ code: "AuthenticationError" });
  }
  // A preflight has no credentials. The page can read why its request was rejected.
  const origin = "http://localhost:3000";
  const preflight = {
    origin,
    "access-control-request-method": "GET",
    "access-control-request-headers": "authorization",
  };
  expect((await fetch(`${guarded.adminUrl}/metrics/`, { method: "OPTIONS", headers: preflight })).status).toBe(204);
});
