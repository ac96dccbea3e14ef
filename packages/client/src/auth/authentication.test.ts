import { inspect } from "node:util";
import { CommandType, ServerError } from "@pulsewire/protocol";
import type { ClientRuntime } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { CoreAdmin } from "../admin/core-admin.ts";
import { FullClient } from "../client.ts";
import { fixedKeys } from "../crypto/crypto-key-reader.ts";
import { controlledClusterFailover } from "../failover/controlled-cluster-failover.ts";
import { FakeBroker } from "../testing/fake-broker.ts";
import { memoryRuntime, outcome, startFixture } from "../testing/fixture.ts";
import { type Authentication, basicAuthentication, tokenAuthentication } from "./authentication.ts";
import { tlsAuthentication, tokenFileAuthentication } from "./authentication-files.ts";
import { oauth2Authentication } from "./oauth2-authentication.ts";

const text = (data: Uint8Array | undefined): string => new TextDecoder().decode(data);

/** Starts an OAuth 2.0 issuer that returns the tokens `t1`, `t2` and so on. */
async function startIssuer(
  answer: (n: number) => Response | Promise<Response> = (n) =>
    Response.json({ access_token: `t${n}`, expires_in: 1000 }),
): Promise<{ runtime: ClientRuntime; forms: URLSearchParams[]; advance(ms: number): Promise<void>; url: string }> {
  const { runtime, network, clock } = memoryRuntime();
  const forms: URLSearchParams[] = [];
  const listener = await network.listenHttp(
    { host: "issuer", port: 0 },
    {
      async fetch(request) {
        const { origin, pathname } = new URL(request.url);
        if (pathname.endsWith("/.well-known/openid-configuration")) {
          return Response.json({ token_endpoint: `${origin}/token` });
        }
        forms.push(new URLSearchParams(await request.text()));
        return answer(forms.length);
      },
    },
  );
  const url = `http://issuer:${listener.port}`;
  return { runtime, forms, advance: (ms) => clock.advance(ms), url };
}

const credentials = { client_id: "me", client_secret: "s" };

describe("a token", () => {
  it("is rejected if it is empty or not a string", async () => {
    for (const token of ["", " \n", 5 as unknown as string]) {
      expect(() => tokenAuthentication(token)).toThrow("needs a token or a function");
    }
    const { client } = await startFixture({ authentication: tokenAuthentication(() => 5 as unknown as string) });
    expect(await outcome(client.createProducer({ topic: "t" }))).toBe("InvalidConfiguration");
  });

  it("is sent without the white space around it", async () => {
    const { runtime } = memoryRuntime();
    const files: ClientRuntime = { ...runtime, readTextFile: async () => "jwt\r\n" };
    for (const authentication of [
      tokenAuthentication("jwt\n"),
      tokenAuthentication(() => " jwt\n"),
      tokenAuthentication(async () => "jwt\r\n"),
      tokenFileAuthentication("/token"),
    ]) {
      expect(await authentication.authData(undefined, files)).toBe("jwt");
    }
  });

  it.each(["file:///etc/my%20token", "file:/etc/my token", "/etc/my token"])("is read from %s", async (place) => {
    const files = { ...memoryRuntime().runtime, readTextFile: async (path) => path };
    expect(await tokenFileAuthentication(place).authData(undefined, files)).toBe("/etc/my token");
  });

  it("in a file is reread for each connection", async () => {
    const { runtime, network, clock } = memoryRuntime();
    const tokens = ["one\n", "two\n"];
    const broker = await FakeBroker.start(network);
    const authentication = tokenFileAuthentication("/token");
    const readTextFile = async (): Promise<string> => tokens.shift() ?? "";
    const client = new FullClient({ serviceUrl: broker.url, authentication }, { ...runtime, readTextFile });
    await client.createProducer({ topic: "t" });
    broker.connection.drop();
    await clock.advance(1000);
    expect(broker.of(CommandType.CONNECT).map((c) => text(c.authData))).toEqual(["one", "two"]);
  });

  it("in a file is rejected with the path if the file has several lines", async () => {
    const files: ClientRuntime = { ...memoryRuntime().runtime, readTextFile: async () => "# Mine\r\njwt" };
    await expect(tokenFileAuthentication("/token").authData(undefined, files)).rejects.toThrow(
      "the token file /token must contain only one line",
    );
  });

  it("in a file is rejected on a platform without a file system", async () => {
    const { client } = await startFixture({ authentication: tokenFileAuthentication("/token") });
    expect(await outcome(client.createProducer({ topic: "t" }))).toBe("Unsupported");
  });
});

it("basic authentication sends the user name and the password", async () => {
  const { client, broker } = await startFixture({
    authentication: basicAuthentication({ userId: "u", password: "p:w" }),
  });
  await client.createProducer({ topic: "t" });
  const [connect] = broker.of(CommandType.CONNECT);
  expect([connect?.authMethodName, text(connect?.authData)]).toEqual(["basic", "u:p:w"]);
  expect(() => basicAuthentication({ userId: "a:b", password: "" })).toThrow("without a colon");
});

describe("a TLS certificate", () => {
  it("is rejected with the path if its file has other content", async () => {
    const files: ClientRuntime = {
      ...memoryRuntime().runtime,
      readTextFile: async () => "-----BEGIN CERTIFICATE-----",
    };
    await expect(tlsAuthentication({ certificatePath: "c", privateKeyPath: "k" }).certificate?.(files)).rejects.toThrow(
      "privateKeyPath: k contains no private key in PEM format",
    );
  });

  it("is accepted as text, as bytes or as file paths, but not both", async () => {
    const { runtime } = memoryRuntime();
    const files: ClientRuntime = { ...runtime, readTextFile: async (path) => `-----BEGIN ${path}-----` };
    const given = tlsAuthentication({ certificate: "C", privateKey: "K" });
    expect(await given.certificate?.(runtime)).toEqual({ cert: "C", key: "K" });
    const asBytes = tlsAuthentication({ certificate: Buffer.from("C"), privateKey: Buffer.from("K") });
    expect(await asBytes.certificate?.(runtime)).toEqual({ cert: "C", key: "K" });
    const inFiles = tlsAuthentication({ certificatePath: "CERTIFICATE", privateKeyPath: "PRIVATE KEY" });
    expect(await inFiles.certificate?.(files)).toEqual({
      cert: "-----BEGIN CERTIFICATE-----",
      key: "-----BEGIN PRIVATE KEY-----",
    });
    expect(() => tlsAuthentication({ certificate: "C", privateKeyPath: "k" })).toThrow("PEM text");
  });
});

describe("OAuth 2.0 authentication", () => {
  it("shares one token between all connections for 90 % of the token's lifetime", async () => {
    const { runtime, forms, advance, url } = await startIssuer();
    const authentication = oauth2Authentication({ issuerUrl: url, credentials, audience: "a", scope: "s" });
    const ask = (): Promise<unknown> => Promise.resolve(authentication.authData(undefined, runtime));
    expect(await Promise.all([ask(), ask()])).toEqual(["t1", "t1"]);
    expect(Object.fromEntries(forms[0] ?? [])).toEqual({
      grant_type: "client_credentials",
      client_id: "me",
      client_secret: "s",
      audience: "a",
      scope: "s",
    });
    await advance(899_999);
    expect(await ask()).toBe("t1");
    await advance(1);
    expect(await ask()).toBe("t2");
  });

  it("requests a new token when the broker asks for one", async () => {
    const { runtime, advance, url } = await startIssuer();
    const authentication = oauth2Authentication({ issuerUrl: url, credentials });
    await authentication.authData(undefined, runtime);
    expect(await authentication.authData(Uint8Array.of(1), runtime)).toBe("t1");
    await advance(1001);
    expect(await authentication.authData(Uint8Array.of(1), runtime)).toBe("t2");
  });

  it("reports both reasons if the issuer rejects both ways to send the secret", async () => {
    const errors = ["invalid_client", "invalid_scope"];
    const { runtime, url } = await startIssuer((n) => Response.json({ error: errors[n - 1] }, { status: 400 }));
    const authentication = oauth2Authentication({ issuerUrl: url, credentials, scope: "none" });
    await expect(authentication.authData(undefined, runtime)).rejects.toThrow(
      /^AuthenticationError: http\S+ rejected the request: invalid_client; with the other method .*: invalid_scope$/,
    );
  });

  it.each([
    ["answers with a newer token that it has kept", true, ["t2"]],
    ["does not repeat the token of the connection", false, []],
  ])("if the issuer is down at a challenge, %s", async (_, hasNewer, answers) => {
    let isDown = false;
    const { runtime, advance, url } = await startIssuer((n) =>
      isDown ? new Response("", { status: 503 }) : Response.json({ access_token: `t${n}`, expires_in: 1000 }),
    );
    const broker = await FakeBroker.start(runtime.network);
    const authentication = oauth2Authentication({ issuerUrl: url, credentials });
    const client = new FullClient({ serviceUrl: broker.url, authentication }, runtime);
    const producer = await client.createProducer({ topic: "t" });
    await advance(2000);
    if (hasNewer) await authentication.authData(Uint8Array.of(1), runtime);
    await advance(20_000);
    isDown = true;
    broker.connection.send({ type: CommandType.AUTH_CHALLENGE, body: { challenge: { authData: Uint8Array.of(1) } } });
    await expect.poll(() => broker.of(CommandType.AUTH_RESPONSE).length > 0 || !producer.isConnected).toBe(true);
    expect(broker.of(CommandType.AUTH_RESPONSE).map(({ response }) => text(response?.authData))).toEqual(answers);
    expect(producer.isConnected).toBe(hasNewer);
  });

  it.each([301, 302, 303, 307, 308])("sends the secret to no other address after status %i", async (status) => {
    const { runtime, forms, url } = await startIssuer(() => Response.redirect(`${url}/elsewhere`, status));
    const fetch = vi.spyOn(runtime.network, "fetch");
    const token = oauth2Authentication({ issuerUrl: url, credentials }).authData(undefined, runtime);
    await expect(token).rejects.toMatchObject({ retryable: true, message: expect.stringContaining("it redirects") });
    expect(forms).toHaveLength(1);
    // workerd rejects the mode "error".
    expect(fetch.mock.lastCall[0].redirect).toBe("manual");
  });

  it("hides the secret in each form that it has sent, if the issuer quotes the request", async () => {
    const { runtime, url } = await startIssuer();
    const original = runtime.network.fetch.bind(runtime.network);
    vi.spyOn(runtime.network, "fetch").mockImplementation(async (request, options) => {
      if (request.method === "GET") return original(request, options);
      const error = `${request.headers.get("authorization")} ${await request.text()}`;
      return Response.json({ error }, { status: 400 });
    });
    const options = { issuerUrl: url, credentials: { client_id: "me", client_secret: "Ab+cd/ef= ~SECRET" } };
    await expect(oauth2Authentication(options).authData(undefined, runtime)).rejects.toThrow(
      /client_secret=\*\*\*; .*Basic \*\*\* /,
    );
  });

  it("reports the redirect that a browser hides", async () => {
    const { runtime, url } = await startIssuer();
    const original = runtime.network.fetch.bind(runtime.network);
    const hidden = Object.defineProperty(new Response(), "type", { value: "opaqueredirect" });
    vi.spyOn(runtime.network, "fetch").mockImplementation(async (request) =>
      request.method === "GET" ? original(request) : hidden,
    );
    await expect(oauth2Authentication({ issuerUrl: url, credentials }).authData(undefined, runtime)).rejects.toThrow(
      "it redirects",
    );
  });

  it.each([
    ["s", "s"],
    ["", null],
  ])("sends the secret %j beside a certificate as %j", async (secret, sent) => {
    const { runtime } = memoryRuntime();
    const forms = [];
    vi.spyOn(runtime.network, "fetch").mockImplementation(async (request) => {
      if (request.method === "POST") forms.push(new URLSearchParams(await request.text()));
      return Response.json({ token_endpoint: "https://issuer/token", access_token: "t" });
    });
    const options = {
      credentials: { client_id: "me", client_secret: secret },
      tls: { cert: "-----BEGIN c", key: "-----BEGIN k" },
    };
    await oauth2Authentication({ issuerUrl: "https://issuer", ...options }).authData(undefined, runtime);
    expect(forms.map((form) => form.get("client_secret"))).toEqual([sent]);
  });

  it("sends an empty secret if it has no certificate", async () => {
    const { runtime, forms, url } = await startIssuer();
    const options = { issuerUrl: url, credentials: { client_id: "me", client_secret: "" } };
    await oauth2Authentication(options).authData(undefined, runtime);
    expect(forms.map((form) => form.get("client_secret"))).toEqual([""]);
  });

  it("needs a secret unless an https issuer gets a certificate", () => {
    const tls = { certFile: "tls.crt", keyFile: "tls.key" };
    const make = (issuerUrl, more) => () =>
      oauth2Authentication({ issuerUrl, credentials: { client_id: "me" }, ...more });
    expect(make("https://issuer", {})).toThrow("a certificate in tls can replace the secret");
    expect(make("http://issuer", { tls })).toThrow("is not encrypted");
    expect(make("https://issuer", { tls })).not.toThrow();
  });

  it("reads the credentials from a key file or a data: URL", async () => {
    const { runtime, forms, url } = await startIssuer();
    const readTextFile = async (path: string): Promise<string> => {
      expect(path).toBe("/etc/key.json");
      return JSON.stringify({ type: "client_credentials", ...credentials });
    };
    const ask = (place: string): Promise<unknown> =>
      Promise.resolve(
        oauth2Authentication({ issuerUrl: url, credentials: place }).authData(undefined, { ...runtime, readTextFile }),
      );
    await ask("/etc/key.json");
    await ask("file:///etc/key.json");
    await ask("file:/etc/key.json");
    await ask("file://localhost/etc/key.json");
    await expect(ask("file://nas/etc/key.json")).rejects.toThrow("is on the host nas");
    await ask(`data:application/json;base64,${btoa(JSON.stringify(credentials))}`);
    expect(forms.map((f) => f.get("client_id"))).toEqual(Array(5).fill("me"));
    await expect(ask("data:application/json,{}")).rejects.toThrow("AuthenticationError");
  });

  it.each([
    'data:application/json;charset=utf-8,{"client_id":"me","client_secret":"é 10%x?>"}',
    'data:,{"client_id":"me","client_secret":"%C3%A9%2010%x?>"}',
    `data:;base64,${Buffer.from('{"client_id":"me","client_secret":"é 10%x?>"}').toString("base64")}`,
    `DATA:text/plain;charset=utf-8;BASE64,${Buffer.from('{"client_id":"me","client_secret":"é 10%x?>"}').toString("base64url")}`,
  ])("reads the credentials from %s", async (place) => {
    const { runtime, forms, url } = await startIssuer();
    await oauth2Authentication({ issuerUrl: url, credentials: place }).authData(undefined, runtime);
    expect(forms[0]?.get("client_secret")).toBe("é 10%x?>");
  });

  it("takes the lifetime from the JWT if the issuer gives none", async () => {
    const { runtime, forms, advance, url } = await startIssuer(() => {
      const claims = JSON.stringify({ exp: runtime.clock.now() / 1000 + 100 });
      return Response.json({ access_token: `e30.${Buffer.from(claims).toString("base64url")}.x` });
    });
    const authentication = oauth2Authentication({ issuerUrl: url, credentials });
    const requests = [];
    for (const ms of [0, 89_000, 2000]) {
      await advance(ms);
      await authentication.authData(undefined, runtime);
      requests.push(forms.length);
    }
    expect(requests).toEqual([1, 1, 2]);
  });

  it("gives an admin client a new token when the cluster rejects the old one, but not for a missing permission", async () => {
    const { runtime, forms, advance, url } = await startIssuer((n) => Response.json({ access_token: `t${n}` }));
    let valid = "t1";
    const fetch = async ({ headers, method }: Request): Promise<Response> => {
      if (headers.get("authorization") !== `Bearer ${valid}`) return new Response("<html>", { status: 401 });
      return method === "GET" ? Response.json(["a"]) : Response.json({ reason: "no permission" }, { status: 401 });
    };
    const { port } = await runtime.network.listenHttp({ host: "broker", port: 0 }, { fetch });
    const authentication = oauth2Authentication({ issuerUrl: url, credentials });
    const admin = new CoreAdmin({ serviceUrl: `http://broker:${port}`, authentication }, runtime);
    await admin.tenants.list();
    await advance(2000);
    expect([await outcome(admin.tenants.delete("a")), forms.length]).toEqual(["AuthorizationError", 1]);
    valid = "t2";
    expect([await admin.tenants.list(), forms.length]).toEqual([["a"], 2]);
    valid = "none";
    await advance(2000);
    expect([await outcome(admin.tenants.list()), forms.length]).toEqual(["AuthenticationError", 3]);
  });

  it("reads the key file that a file: URL of Windows names", async () => {
    const { runtime, url } = await startIssuer();
    const readTextFile = async (path: string): Promise<string> => {
      expect(path).toBe("C:/my keys/key.json");
      return JSON.stringify(credentials);
    };
    const authentication = oauth2Authentication({ issuerUrl: url, credentials: "file:///C:/my%20keys/key.json" });
    expect(await authentication.authData(undefined, { ...runtime, readTextFile })).toBe("t1");
  });

  it("reports the issuer's error", async () => {
    const refusal = (): Response =>
      Response.json({ error: "invalid_client", error_description: "no such client" }, { status: 401 });
    const { runtime, url } = await startIssuer(refusal);
    const authentication = oauth2Authentication({ issuerUrl: url, credentials });
    await expect(authentication.authData(undefined, runtime)).rejects.toMatchObject({
      code: "AuthenticationError",
      retryable: false,
      message: expect.stringContaining("no such client"),
    });
  });

  it("requests a token again after the issuer has been unavailable", async () => {
    const { runtime, url } = await startIssuer((n) =>
      n === 1 ? new Response("<html>", { status: 503 }) : Response.json({ access_token: "late" }),
    );
    const authentication = oauth2Authentication({ issuerUrl: url, credentials });
    await expect(authentication.authData(undefined, runtime)).rejects.toMatchObject({ retryable: true });
    expect(await authentication.authData(undefined, runtime)).toBe("late");
  });

  it("uses a token until it expires if the issuer fails, and asks again at shrinking intervals", async () => {
    const { runtime, forms, advance, url } = await startIssuer((n) =>
      n === 1 ? Response.json({ access_token: "t1", expires_in: 1000 }) : new Response(null, { status: 503 }),
    );
    const authentication = oauth2Authentication({ issuerUrl: url, credentials });
    const after = async (ms: number): Promise<unknown> => {
      await advance(ms);
      return [await authentication.authData(undefined, runtime), forms.length];
    };
    expect(await after(0)).toEqual(["t1", 1]);
    expect(await after(900_000)).toEqual(["t1", 2]);
    expect(await after(49_999)).toEqual(["t1", 2]);
    expect(await after(1)).toEqual(["t1", 3]);
    await expect(after(50_000)).rejects.toMatchObject({ code: "AuthenticationError", retryable: true });
  });

  it("waits only a second for a slow renewal, and uses its token once it arrives", async () => {
    const slow = Promise.withResolvers<Response>();
    const { runtime, advance, url } = await startIssuer((n) =>
      n === 1 ? Response.json({ access_token: "t1", expires_in: 1000 }) : slow.promise,
    );
    const authentication = oauth2Authentication({ issuerUrl: url, credentials });
    await authentication.authData(undefined, runtime);
    await advance(900_000);
    const waiting = authentication.authData(undefined, runtime);
    await advance(1000);
    expect(await waiting).toBe("t1");
    slow.resolve(Response.json({ access_token: "t2" }));
    await advance(100_000);
    expect(await authentication.authData(undefined, runtime)).toBe("t2");
  });

  it.each([
    [["client_secret_basic"], ["header", "header"]],
    [
      ["client_secret_basic", "client_secret_post"],
      ["body", "header", "header"],
    ],
    [undefined, ["body", "header", "header"]],
  ])("sends the secret in a header if the issuer needs that and lists the methods %j", async (methods, expected) => {
    const { runtime, clock } = memoryRuntime();
    const places: string[] = [];
    const fetch = async (request: Request): Promise<Response> => {
      const metadata = { token_endpoint: "http://i/token", token_endpoint_auth_methods_supported: methods };
      if (request.method === "GET") return Response.json(metadata);
      places.push((await request.text()).includes("client_secret") ? "body" : "header");
      const isRight = request.headers.get("authorization") === `Basic ${btoa("a%3Ab:%C3%A9%2B")}`;
      return isRight
        ? Response.json({ access_token: "t" })
        : Response.json({ error: "invalid_client" }, { status: 401 });
    };
    const own = { ...runtime, network: { ...runtime.network, fetch } };
    const client = { client_id: "a:b", client_secret: "é+" };
    const authentication = oauth2Authentication({ issuerUrl: "http://i", credentials: client });
    expect(await authentication.authData(undefined, own)).toBe("t");
    await clock.advance(3_600_000);
    await authentication.authData(undefined, own);
    expect(places).toEqual(expected);
  });

  it.each(["", "/tenant/a"])("finds the metadata of RFC 8414 for an issuer with the path %j", async (path) => {
    const { runtime } = memoryRuntime();
    const answers: Record<string, object> = {
      [`http://i/.well-known/oauth-authorization-server${path}`]: { token_endpoint: "http://i/token" },
      "http://i/token": { access_token: "t" },
    };
    const fetch = async ({ url }: Request): Promise<Response> =>
      Response.json(answers[url] ?? {}, { status: url in answers ? 200 : 404 });
    const ask = async (issuerUrl: string): Promise<unknown> =>
      oauth2Authentication({ issuerUrl, credentials }).authData(undefined, {
        ...runtime,
        network: { ...runtime.network, fetch },
      });
    expect(await ask(`http://i${path}/`)).toBe("t");
    await expect(ask("http://i/other")).rejects.toThrow("http://i/other/.well-known/openid-configuration rejected");
  });

  it("lets an admin client wait for a token as long as for a request", async () => {
    const { runtime, clock } = memoryRuntime();
    const token = Promise.withResolvers<string>();
    const network = { ...runtime.network, fetch: async () => Response.json(["a"]) };
    const options = { serviceUrl: "http://b:8080", authentication: tokenAuthentication(() => token.promise) };
    const listing = new CoreAdmin(options, { ...runtime, network }).clusters.list();
    await clock.advance(29_000);
    token.resolve("t");
    expect(await listing).toEqual(["a"]);
  });

  it("rejects invalid options", () => {
    const make = (options: object): unknown => oauth2Authentication(options as never);
    expect(() => make({ issuerUrl: "issuer", credentials })).toThrow("issuerUrl");
    expect(() => make({ issuerUrl: "https://i", credentials: { client_id: "x" } })).toThrow("client_secret");
    expect(() => make({ issuerUrl: "https://i", credentials, timeoutMs: -1 })).toThrow("timeoutMs");
  });
});

describe("an error contains no secret", () => {
  const SECRET = "S3CR3T";
  const pem = `-----BEGIN PRIVATE KEY-----\n${SECRET}\n-----END PRIVATE KEY-----`;
  const key = (credentials: string) => (issuerUrl: string) => ({
    authentication: oauth2Authentication({ issuerUrl, credentials }),
  });
  const failover = (options: object) =>
    controlledClusterFailover({ defaultServiceUrl: "pulsar://a", urlProvider: "http://a", ...options });

  it.each<[string, (issuerUrl: string) => object, string]>([
    ["a key file that is not JSON", key("/key.json"), "the key file /key.json must be valid JSON"],
    ["a data: URL that is not JSON", key(`data:,${SECRET}`), "in the data: URL must be valid JSON"],
    ["a data: URL that is not base64", key(`data:;base64,${SECRET}!`), "in the data: URL must be valid JSON"],
    ["a data: URL without a comma", key(`data:${SECRET}`), "expected a file's path"],
    ["JSON in place of a path", key(`{"client_secret":"${SECRET}"}`), "expected a file's path"],
    ["an issuer that quotes it", key(`data:,{"client_id":"a","client_secret":"${SECRET}"}`), "wrong secret ***"],
    ["a password in issuerUrl", () => key("/key.json")(`http://a:${SECRET}@i`), "must not contain credentials"],
    ["a password in serviceUrl", () => ({ serviceUrl: `http://a:${SECRET}@b` }), "must not contain credentials"],
    ["a password in urlProvider", () => failover({ urlProvider: `http://a:${SECRET}@b` }), "must not contain"],
    ["a wrapped header", () => failover({ headers: { authorization: `a\n${SECRET}` } }), "contains a line break"],
    ["a wrapped token", () => ({ authentication: tokenAuthentication(`a\n${SECRET}`) }), "contains a line break"],
    ["a token in place of a path", () => ({ authentication: tokenFileAuthentication(`eyJ${SECRET}`) }), "file's path"],
    [
      "a key in place of a path",
      () => ({ authentication: tlsAuthentication({ certificatePath: pem, privateKeyPath: pem }) }),
      "expected a file's path",
    ],
    ["a token in place of an authentication", () => ({ authentication: SECRET }), "not a string"],
    ["a key in place of tls", () => ({ tls: pem }), "not a string"],
    ["a password in place of options", () => basicAuthentication(SECRET as never), "not a string"],
    ["a key in place of keys", () => fixedKeys({ privateKeys: pem as never }), "not a string"],
  ])("for %s", async (_, optionsOf, message) => {
    const { runtime, url } = await startIssuer(() =>
      Response.json({ error: `wrong secret ${SECRET}` }, { status: 401 }),
    );
    const readTextFile = async (path: string): Promise<string> => {
      if (path === "/key.json") return `{"client_secret":'${SECRET}'}`;
      throw new Error(`ENOENT: ${path}`);
    };
    const list = async (): Promise<unknown> =>
      new CoreAdmin({ serviceUrl: "https://b:8080", ...optionsOf(url) }, { ...runtime, readTextFile }).tenants.list();
    const shown = inspect(await list().catch((error: unknown) => error), { depth: 9 });
    expect(shown).toContain(message);
    expect(shown).not.toContain(SECRET);
  });
});

it("creating a client rejects an invalid authentication option", () => {
  const { runtime } = memoryRuntime();
  const authentication = { token: "x" } as unknown as Authentication;
  expect(() => new FullClient({ serviceUrl: "pulsar://b", authentication }, runtime)).toThrow("tokenAuthentication");
});

describe("a rejected token", () => {
  function acceptOnly(broker: FakeBroker, isValid: (token: string) => boolean): void {
    broker.on(CommandType.CONNECT, ({ authData }, connection) => {
      if (isValid(text(authData))) return false;
      connection.send({
        type: CommandType.ERROR,
        body: { requestId: -1, error: ServerError.AuthenticationError, message: "rejected" },
      });
      return true;
    });
  }

  it("is replaced within the same call if its function has a newer one", async () => {
    const tokens = ["old", "new"];
    const { client, broker } = await startFixture({ authentication: tokenAuthentication(() => `${tokens.shift()}`) });
    acceptOnly(broker, (token) => token === "new");
    expect(await outcome(client.createProducer({ topic: "t" }))).toBe("resolved");
  });

  it("is requested again from its issuer, at growing intervals", async () => {
    const { runtime, forms, advance, url } = await startIssuer();
    const broker = await FakeBroker.start(runtime.network);
    const authentication = oauth2Authentication({ issuerUrl: url, credentials });
    const client = new FullClient({ serviceUrl: broker.url, authentication, maxBackoffIntervalMs: 500 }, runtime);
    await client.createProducer({ topic: "t" });
    acceptOnly(broker, (token) => token === "t9");
    broker.connection.drop();
    await advance(60_000);
    expect([forms.length, client.health().ready]).toEqual([8, false]);
    await advance(16_000);
    expect([forms.length, client.health().ready]).toEqual([9, true]);
    // A token that has worked is replaced without a delay.
    acceptOnly(broker, (token) => token === "t10");
    broker.connection.drop();
    await advance(200);
    await advance(0);
    expect([forms.length, client.health().ready]).toEqual([10, true]);
  });
});

it("retries a token function that fails at the start", async () => {
  let calls = 0;
  const authentication = tokenAuthentication(async () => (++calls > 3 ? "jwt" : Promise.reject(new Error("offline"))));
  const { client, clock } = await startFixture({ authentication });
  const opening = outcome(client.createProducer({ topic: "t" }));
  await clock.advance(1000);
  expect(await opening).toBe("resolved");
});

it("shares the failures of an issuer that stays down", async () => {
  const { runtime, forms, advance, url } = await startIssuer(() => new Response("", { status: 503 }));
  const authentication = oauth2Authentication({ issuerUrl: url, credentials });
  for (let calls = 0; calls < 20; calls++) {
    await expect(authentication.authData(undefined, runtime)).rejects.toMatchObject({ retryable: true });
    await advance(100);
  }
  expect(forms).toHaveLength(6);
});
