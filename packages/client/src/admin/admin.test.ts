import { createMemoryNetwork, type Network, NetworkError } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { tokenAuthentication } from "../auth/authentication.ts";
import { PulsarError } from "../errors/errors.ts";
import { MessageId, messageIdOf } from "../messages/message-id.ts";
import type { AdminOptions } from "./http/admin-options.ts";
import { AdminError, PulsarAdmin } from "./index.ts";

interface Asked {
  method: string;
  path: string;
  headers: Headers;
  body: string;
}

/** Starts a fake cluster with scripted responses, and records its requests. */
async function cluster(
  answer: (asked: Asked) => Response = () => new Response(null, { status: 204 }),
  options: Partial<AdminOptions> = {},
): Promise<{ admin: PulsarAdmin; asked: Asked[]; network: Network }> {
  const network = createMemoryNetwork();
  const asked: Asked[] = [];
  await network.listenHttp(
    { host: "broker", port: 8080 },
    {
      async fetch(request) {
        const { pathname, search } = new URL(request.url);
        const one = {
          method: request.method,
          path: pathname + search,
          headers: request.headers,
          body: await request.text(),
        };
        asked.push(one);
        return answer(one);
      },
    },
  );
  const admin = new PulsarAdmin({ serviceUrl: "http://broker:8080", runtime: { network }, ...options });
  return { admin, asked, network };
}

const json = (value: unknown, status = 200): Response => Response.json(value, { status });
const lines = (asked: readonly Asked[]): string[] =>
  asked.map(({ method, path, body }) => `${method} ${path}${body === "" ? "" : ` ${body}`}`);

describe("an admin client", () => {
  it("does not take the page of another server for a success", async () => {
    const { admin } = await cluster(() => new Response("<html>Sign in</html>"));
    for (const call of [() => admin.tenants.delete("a"), () => admin.brokers.version()]) {
      await expect(call()).rejects.toThrow("is a web page");
    }
    await expect((await cluster(() => json({ status: "up" }))).admin.brokers.healthCheck()).rejects.toThrow('not "ok"');
    await (await cluster(() => new Response("ok"))).admin.brokers.healthCheck();
  });

  it("sends requests with Pulsar's paths, methods and bodies", async () => {
    const { admin, asked } = await cluster();
    await admin.tenants.create("a", { allowedClusters: ["c"] });
    await admin.namespaces.create("a/b", { numBundles: 8, replicationClusters: ["c"] });
    await admin.topics.createPartitioned("persistent://a/b/t", 3);
    await admin.topics.delete("a/b/t", { force: true });
    await admin.namespaces.setPolicy("a/b", "retention", { retentionTimeInMinutes: 5, retentionSizeInMB: -1 });
    await admin.namespaces.setPolicy("a/b", "schemaCompatibilityStrategy", "FULL");
    await admin.namespaces.removePolicy("a/b", "offloadPolicies");
    await admin.namespaces.setPolicy("a/b", "messageTTL", 60);
    await admin.topics.setPolicy("a/b/t", "messageTTL", 60);
    await admin.topics.setPolicy("a/b/t", "maxProducers", 7);
    await admin.subscriptions.create("short", "s", "earliest");
    await admin.subscriptions.skip("short", "s", 5);
    expect(lines(asked)).toEqual([
      'PUT /admin/v2/tenants/a {"allowedClusters":["c"]}',
      'PUT /admin/v2/namespaces/a/b {"bundles":{"numBundles":8},"replication_clusters":["c"]}',
      "PUT /admin/v2/persistent/a/b/t/partitions 3",
      "DELETE /admin/v2/persistent/a/b/t?force=true",
      'POST /admin/v2/namespaces/a/b/retention {"retentionTimeInMinutes":5,"retentionSizeInMB":-1}',
      'PUT /admin/v2/namespaces/a/b/schemaCompatibilityStrategy "FULL"',
      "DELETE /admin/v2/namespaces/a/b/removeOffloadPolicies",
      "POST /admin/v2/namespaces/a/b/messageTTL 60",
      "POST /admin/v2/persistent/a/b/t/messageTTL?messageTTL=60",
      "POST /admin/v2/persistent/a/b/t/maxProducers 7",
      'PUT /admin/v2/persistent/public/default/short/subscription/s {"ledgerId":-1,"entryId":-1}',
      "POST /admin/v2/persistent/public/default/short/subscription/s/skip/5",
    ]);
  });

  it("creates topics with properties", async () => {
    const { admin, asked } = await cluster();
    await admin.topics.create("t", { properties: { team: "x" } });
    await admin.topics.createPartitioned("p", 2, { properties: { team: "x" } });
    expect(lines(asked)).toEqual([
      'PUT /admin/v2/persistent/public/default/t {"team":"x"}',
      'PUT /admin/v2/persistent/public/default/p/partitions {"partitions":2,"properties":{"team":"x"}}',
    ]);
    const types = asked.map(({ headers }) => headers.get("content-type"));
    expect(types).toEqual(["application/json", "application/vnd.partitioned-topic-metadata+json"]);
  });

  it("escapes names, so that they cannot change the path", async () => {
    const { admin, asked } = await cluster(() => json([]));
    await admin.subscriptions.skipAll("t?x=1#y", "../../../tenants/a?force=true");
    await admin.tenants.delete("a/b");
    expect(lines(asked)).toEqual([
      "POST /admin/v2/persistent/public/default/t%3Fx%3D1%23y/subscription/..%252F..%252F..%252Ftenants%252Fa%253Fforce%253Dtrue/skip_all",
      "DELETE /admin/v2/tenants/a%2Fb",
    ]);
    await expect(admin.tenants.delete("..")).rejects.toThrow(/tenant must be a name/);
    await expect(admin.topics.stats("persistent://a/b/..")).rejects.toThrow(/topic must be a name/);
  });

  it("rejects invalid arguments without sending a request", async () => {
    const { admin, asked } = await cluster();
    const wrong: (() => unknown)[] = [
      () => admin.namespaces.get("nope"),
      () => admin.namespaces.get(undefined as unknown as string),
      () => admin.topics.createPartitioned("t", 0),
      () => admin.topics.createPartitioned("t", 1, { properties: { a: 1 as unknown as string } }),
      () => admin.topics.stats(null as unknown as string),
      () => admin.topics.setPolicy("t", "messageTTL", "60" as unknown as number),
      () => admin.subscriptions.skip("t", "s", Number.NaN),
      () => admin.subscriptions.resetCursor("t", "s", "middle" as "latest"),
    ];
    for (const call of wrong) await expect(call()).rejects.toThrow(PulsarError);
    const wrongOptions = [
      () => new PulsarAdmin({ serviceUrl: "pulsar://broker:6650" }),
      () => new PulsarAdmin({ serviceUrl: "http://broker", timeout: 5 } as AdminOptions),
      () => new PulsarAdmin(undefined as unknown as AdminOptions),
    ];
    for (const call of wrongOptions) expect(call).toThrow(PulsarError);
    expect(asked).toEqual([]);
  });

  it("reports an invalid argument of any method through its promise", async () => {
    const { admin } = await cluster();
    const invalid = [{ wrong: 1 }, { wrong: 1 }, { wrong: 1 }, { wrong: 1 }];
    const { clusters, tenants, namespaces, topics, subscriptions, schemas, resourceGroups, brokers, bookies } = admin;
    const parts = [clusters, tenants, namespaces, topics, subscriptions, schemas, resourceGroups, brokers, bookies];
    for (const part of [...parts, admin.lookup]) {
      const methods = Object.getPrototypeOf(part) as Record<string, (...given: unknown[]) => unknown>;
      for (const name of Object.getOwnPropertyNames(methods).filter((own) => own !== "constructor")) {
        await expect(methods[name]?.apply(part, invalid), name).rejects.toThrow(PulsarError);
      }
    }
  });

  it("rejects with the status and reason that the cluster returns", async () => {
    const { admin } = await cluster(() => json({ reason: "Tenant does not exist" }, 404));
    const error = (await admin.tenants.get("a").catch((e: unknown) => e)) as AdminError;
    expect(error).toBeInstanceOf(AdminError);
    expect(error).toMatchObject({ status: 404, reason: "Tenant does not exist", retryable: false });
    expect(error.message).toBe("AdminRequestFailed: GET /admin/v2/tenants/a: 404 Tenant does not exist");
  });

  it("uses different error codes for missing permissions and missing credentials", async () => {
    const page = (title: string): string => `<html><head><title>${title}</title></head></html>`;
    const asking = { "www-authenticate": "Bearer" };
    const superUser = "This operation requires super-user access";
    for (const [answer, code, reason] of [
      // Responses of Pulsar.
      [new Response(page("Error 401 Authentication required"), { status: 401 }), "AuthenticationError", /required$/],
      [json({ message: "Authentication required", status: "401" }, 401), "AuthenticationError", /required/],
      [json({ reason: superUser }, 401), "AuthorizationError", /super-user/],
      [json({ reason: "Unauthorized to validateNamespaceOperation" }, 403), "AuthorizationError", /Namespace/],
      // The response of Pulsewire to an unknown token.
      [Response.json({ reason: "expired" }, { status: 401, headers: asking }), "AuthenticationError", /expired/],
    ] as const) {
      const { admin } = await cluster(() => answer);
      const status = answer.status;
      await expect(admin.tenants.list()).rejects.toMatchObject({ code, status, reason: expect.stringMatching(reason) });
    }
  });

  it("reports a cluster that is starting as retryable", async () => {
    const html = "<html><head><title>Error 503 Starting</title></head></html>";
    const { admin } = await cluster(() => new Response(html, { status: 503 }));
    await expect(admin.tenants.list()).rejects.toMatchObject({ retryable: true, reason: "Error 503 Starting" });
  });

  it("rejects if the response does not come from a Pulsar cluster", async () => {
    const { admin } = await cluster(() => new Response("<html>"));
    await expect(admin.tenants.list()).rejects.toMatchObject({ code: "ProtocolViolation" });
  });

  it("switches to the next host if one is unreachable", async () => {
    const { admin, asked } = await cluster(() => json([]), { serviceUrl: "http://dead:1,broker:8080" });
    await admin.tenants.list();
    await admin.topics.create("t");
    expect(asked).toHaveLength(2);
    const { admin: lost } = await cluster(() => json([]), { serviceUrl: "http://dead:1,dead:2" });
    await expect(lost.tenants.list()).rejects.toMatchObject({ code: "ConnectFailed", retryable: true });
  });

  it("sends a POST request to the next host only if the first one never received it", async () => {
    for (const [cause, expected] of [
      [{ code: "ECONNRESET" }, 1],
      [{ code: "ECONNREFUSED" }, 2],
      [{ errors: [{ code: "ECONNREFUSED" }] }, 2],
    ] as const) {
      let tried = 0;
      const network = {
        ...createMemoryNetwork(),
        fetch: (): Promise<Response> => {
          tried++;
          return Promise.reject(new NetworkError("ConnectFailed", "gone", { cause }));
        },
      };
      const admin = new PulsarAdmin({ serviceUrl: "http://a:1,b:1", runtime: { network } });
      await expect(admin.subscriptions.skip("t", "s", 1)).rejects.toMatchObject({ code: "ConnectFailed" });
      expect(tried).toBe(expected);
    }
  });

  it("lists the brokers and the leader of Pulsar 2.10", async () => {
    const answers: Record<string, unknown> = {
      "/admin/v2/brokers/configuration/runtime": { clusterName: "west" },
      "/admin/v2/brokers/west": ["b:8080"],
      "/admin/v2/brokers/leaderBroker": { serviceUrl: "http://b:8080" },
    };
    const { admin } = await cluster(({ path }) => (path in answers ? json(answers[path]) : json({}, 404)));
    expect(await admin.brokers.list()).toEqual(["b:8080"]);
    expect((await admin.brokers.leader()).brokerId).toBe("b:8080");
  });

  it("sends the configured credentials with each request", async () => {
    const tokens = ["first", "second"];
    const authentication = tokenAuthentication(() => tokens.shift() ?? "");
    const { admin, asked } = await cluster(() => json([]), { authentication });
    await admin.tenants.list();
    await admin.tenants.list();
    expect(asked.map(({ headers }) => headers.get("authorization"))).toEqual(["Bearer first", "Bearer second"]);
    const basic = { methodName: "basic", authData: () => "user:pässword" };
    const other = await cluster(() => json([]), { authentication: basic });
    await other.admin.tenants.list();
    expect(other.asked[0]?.headers.get("authorization")).toBe("Basic dXNlcjpww6Rzc3dvcmQ=");
  });

  it("sends credentials to a redirect only if configured", async () => {
    const { network, asked } = await cluster(() => json([]));
    await network.listenHttp(
      { host: "other", port: 8080 },
      { fetch: async (r) => Response.redirect(r.url.replace("other", "broker"), 307) },
    );
    const authentication = tokenAuthentication("secret");
    const admin = new PulsarAdmin({
      serviceUrl: "http://other",
      runtime: { network },
      authentication,
      authenticateRedirects: true,
    });
    expect(await admin.tenants.list()).toEqual([]);
    expect(asked[0]?.headers.get("authorization")).toBe("Bearer secret");
  });

  it("does not follow a redirect from https to http", async () => {
    const { network, asked } = await cluster(() => json([]));
    const redirect = async (): Promise<Response> => Response.redirect("http://broker:8080/admin/v2/tenants", 307);
    await network.listenHttp({ host: "safe", port: 8443 }, { fetch: redirect });
    const authentication = tokenAuthentication("secret");
    const serviceUrl = "https://safe:8443";
    const admin = new PulsarAdmin({ serviceUrl, runtime: { network }, authentication, authenticateRedirects: true });
    await expect(admin.tenants.list()).rejects.toMatchObject({ code: "ProtocolViolation" });
    expect(asked).toEqual([]);
  });

  it("stops following a redirect loop", async () => {
    const { admin } = await cluster(() => Response.redirect("http://broker:8080/admin/v2/tenants", 307), {
      authenticateRedirects: true,
    });
    await expect(admin.tenants.list()).rejects.toMatchObject({ code: "TooManyLookupRedirects" });
  });

  it("rejects when the signal is aborted", async () => {
    const { admin, asked } = await cluster();
    const signal = AbortSignal.abort();
    await expect(admin.tenants.list({ signal })).rejects.toMatchObject({ code: "Aborted" });
    expect(asked).toEqual([]);
  });

  it("returns JSON, plain text or `undefined` from `request`", async () => {
    const answers = ["4.2.4", "[1]", ""];
    const jsonType = { headers: { "content-type": "application/json" } };
    const { admin, asked } = await cluster(() => new Response(answers.shift() ?? "", jsonType));
    expect(await admin.request("GET", "/admin/v2/brokers/version")).toBe("4.2.4");
    expect(await admin.request("POST", "/admin/v2/x", { query: { a: 1 }, body: { b: 2 } })).toEqual([1]);
    expect(await admin.request("GET", "/admin/v2/y")).toBeUndefined();
    expect(lines(asked).at(1)).toBe('POST /admin/v2/x?a=1 {"b":2}');
    await expect(admin.request("PATCH" as "PUT", "/x")).rejects.toThrow(/method must be one of GET, PUT/);
    await expect(admin.request("GET", "admin/v2/x")).rejects.toThrow(/must start with a slash/);
  });

  it("rejects unknown options of every call without sending a request", async () => {
    const { admin, asked } = await cluster(() => json([]));
    const wrong = (options: unknown): never => options as never;
    const call = (run: () => Promise<unknown>): Promise<unknown> => Promise.resolve().then(run);
    for (const [run, says] of [
      [() => admin.tenants.list(wrong({ timeoutMS: 5 })), /no option "timeoutMS"; did you mean timeoutMs/],
      [() => admin.topics.create("t", wrong({ timeout: 5 })), /no option "timeout"; did you mean timeoutMs/],
      [() => admin.topics.delete("t", wrong({ forced: true })), /delete has no option "forced"; did you mean force/],
      [() => admin.topics.delete("t", wrong(true)), /delete accepts an object with .*force, not true/],
      [() => admin.subscriptions.delete("t", "s", wrong({ force: "yes" })), /force must be true or false/],
      [() => admin.topics.partitionedStats("t", wrong({ perPartitions: false })), /did you mean perPartition/],
      [() => admin.tenants.list({ timeoutMs: 0 }), /timeoutMs must be at least 1/],
      [() => admin.tenants.list({ signal: wrong({}) }), /signal must be an AbortSignal/],
      [() => admin.request("GET", "/x", wrong({ params: {} })), /no option "params"/],
    ] as const) {
      await expect(call(run)).rejects.toThrow(says);
    }
    expect(asked).toEqual([]);
    expect(() => new PulsarAdmin(wrong({}))).toThrow(/serviceUrl must be an http:.*not undefined/);
    expect(() => new PulsarAdmin({ serviceUrl: "pulsar://a" })).toThrow(/serviceUrl must be an http:/);
    expect(() => new PulsarAdmin(wrong({ serviceUrl: "http://a", token: "x" }))).toThrow(/no option "token"/);
  });

  it("returns stored messages with their ids, properties and keys", async () => {
    const { admin } = await cluster(() => {
      const headers = {
        "X-Pulsar-Message-ID": "7:3",
        "X-Pulsar-publish-time": "2024-01-02T03:04:05.006Z",
        "X-Pulsar-PROPERTY-colour": "red",
        "X-Pulsar-partition-key": "k",
      };
      return new Response("hello", { headers });
    });
    const [message] = await admin.subscriptions.peek("t", "s");
    expect(message?.messageId.toString()).toBe("7:3:-1");
    expect(new TextDecoder().decode(message?.data)).toBe("hello");
    expect(message).toMatchObject({ properties: { colour: "red" }, key: "k", publishTime: 1704164645006 });
  });

  it("returns no messages for a marker", async () => {
    const headers = { "X-Pulsar-Message-ID": "7:3", "X-Pulsar-marker-type": "21" };
    const { admin } = await cluster(() => new Response("", { headers }));
    expect(await admin.subscriptions.messagesAt("t", 7, 3)).toEqual([]);
  });

  it("reads and writes message ids without losing digits", async () => {
    const { admin, asked } = await cluster(() => json({ ledgerId: 5, entryId: 6, partitionIndex: 1 }));
    expect((await admin.topics.lastMessageId("t")).toString()).toBe("5:6:1");
    await admin.subscriptions.resetCursor("t", "s", MessageId.latest);
    expect(JSON.parse(asked[1]?.body as string)).toEqual({ ledgerId: 2 ** 53 - 1, entryId: 2 ** 53 - 1 });
  });
});

it("resets a subscription to a time, to a message, and to the first chunk of a large message", async () => {
  const { admin, asked } = await cluster();
  const large = messageIdOf({ ledgerId: 1, entryId: 4, firstChunkMessageId: { ledgerId: 1, entryId: 3 } }, undefined);
  const ids = [MessageId.of({ ledgerId: 1, entryId: 2, batchIndex: 5 }), large];
  for (const to of [77, new Date(78), ...ids]) await admin.subscriptions.resetCursor("t", "s", to);
  expect(asked.map(({ path, body }) => [path.split("/s/")[1], body && JSON.parse(body)])).toEqual([
    ["resetcursor/77", ""],
    ["resetcursor/78", ""],
    ["resetcursor", { ledgerId: 1, entryId: 2, partitionIndex: -1, batchIndex: 5 }],
    ["resetcursor", { ledgerId: 1, entryId: 3, partitionIndex: -1, batchIndex: -1 }],
  ]);
});
