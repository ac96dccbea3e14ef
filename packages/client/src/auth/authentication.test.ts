import { CommandType } from "@pulsewire/protocol";
import type { ClientRuntime } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { CoreClient } from "../client.ts";
import { FakeBroker } from "../testing/fake-broker.ts";
import { memoryRuntime, outcome, startFixture } from "../testing/fixture.ts";
import { type Authentication, basicAuthentication, tokenAuthentication } from "./authentication.ts";
import { tlsAuthentication, tokenFileAuthentication } from "./authentication-files.ts";
import { oauth2Authentication } from "./oauth2-authentication.ts";

const text = (data: Uint8Array | undefined): string => new TextDecoder().decode(data);

/** Starts an OAuth 2.0 issuer that returns the tokens `t1`, `t2` and so on. */
async function startIssuer(
  answer: (n: number) => Response = (n) => Response.json({ access_token: `t${n}`, expires_in: 1000 }),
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

  it("in a file is reread for each connection", async () => {
    const { runtime, network, clock } = memoryRuntime();
    const tokens = ["one\n", "two\n"];
    const broker = await FakeBroker.start(network);
    const authentication = tokenFileAuthentication("/token");
    const readTextFile = async (): Promise<string> => tokens.shift() ?? "";
    const client = new CoreClient({ serviceUrl: broker.url, authentication }, { ...runtime, readTextFile });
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
    await ask(`data:application/json;base64,${btoa(JSON.stringify(credentials))}`);
    expect(forms.map((f) => f.get("client_id"))).toEqual(["me", "me", "me"]);
    await expect(ask("data:application/json,{}")).rejects.toThrow("AuthenticationError");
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

  it("rejects invalid options", () => {
    const make = (options: object): unknown => oauth2Authentication(options as never);
    expect(() => make({ issuerUrl: "issuer", credentials })).toThrow("issuerUrl");
    expect(() => make({ issuerUrl: "https://i", credentials: { client_id: "x" } })).toThrow("client_secret");
    expect(() => make({ issuerUrl: "https://i", credentials, timeoutMs: -1 })).toThrow("timeoutMs");
  });
});

it("creating a client rejects an invalid authentication option", () => {
  const { runtime } = memoryRuntime();
  const authentication = { token: "x" } as unknown as Authentication;
  expect(() => new CoreClient({ serviceUrl: "pulsar://b", authentication }, runtime)).toThrow("tokenAuthentication");
});
