import { exportSPKI, generateKeyPair, SignJWT } from "jose";
import { beforeEach, describe, expect, it } from "vitest";
import { parseSettings } from "../settings/broker-settings.ts";
import type { Authenticator } from "./authenticator.ts";
import { configuredAuthenticator } from "./configured-authenticator.ts";

const PROVIDERS = "org.apache.pulsar.broker.authentication.AuthenticationProvider";
const SECRET = new Uint8Array(32).fill(7);
const NOW = Date.UTC(2030, 0, 1);
const secretKey = `data:;base64,${btoa(String.fromCharCode(...SECRET))}`;

let reasons: string[];
beforeEach(() => {
  reasons = [];
});

async function authenticator(settings: Record<string, unknown>, file?: Uint8Array): Promise<Authenticator> {
  const parsed = parseSettings({ authenticationEnabled: true, ...settings });
  const runtime = { now: () => NOW, readFile: async () => file ?? Promise.reject(new Error("no file")) };
  return (await configuredAuthenticator(parsed, runtime, (reason) => reasons.push(reason))) as Authenticator;
}

/** Returns the role of a client, or `undefined` if the client is rejected. */
async function roleOf(authenticator: Authenticator, method: string, text: string): Promise<unknown> {
  const peer = { transport: "tcp", remoteAddress: "10.0.0.1:1", peerCertificate: undefined } as const;
  try {
    const outcome = await authenticator.authenticate(method, new TextEncoder().encode(text), peer);
    return (outcome as { role: string }).role;
  } catch (error) {
    expect(String(error)).toMatch(/Failed to authenticate$/);
    return undefined;
  }
}

const inSeconds = (seconds: number): number => NOW / 1000 + seconds;
const signed = (claims: Record<string, unknown>, key: Parameters<SignJWT["sign"]>[0] = SECRET, alg = "HS256") =>
  new SignJWT(claims).setProtectedHeader({ alg }).sign(key);

describe("token authentication", () => {
  const settings = { authenticationProviders: `${PROVIDERS}Token`, tokenSecretKey: secretKey };

  it("returns the role and the expiry of a valid token", async () => {
    const auth = await authenticator(settings);
    const token = await signed({ sub: "app", exp: inSeconds(10) });
    const peer = { transport: "tcp", remoteAddress: "", peerCertificate: undefined } as const;
    const outcome = await auth.authenticate("token", new TextEncoder().encode(token), peer);
    expect(outcome).toEqual({ role: "app", expiresAtMs: NOW + 10_000 });
  });

  it("rejects invalid tokens, and reports the reason without the token", async () => {
    const auth = await authenticator(settings);
    const unsigned = `${btoa('{"alg":"none"}')}.${btoa('{"sub":"admin"}')}.`.replaceAll("=", "");
    const foreign = await signed({ sub: "admin" }, new Uint8Array(32).fill(8));
    const tokens = [
      "",
      "xyz",
      `${await signed({ sub: "app" })}\n`,
      unsigned,
      foreign,
      await signed({ sub: "app", exp: inSeconds(-1) }),
      await signed({}),
    ];
    for (const token of tokens) expect([token, await roleOf(auth, "token", token)]).toEqual([token, undefined]);
    expect(reasons.map((reason) => reason.replace("Rejected the client 10.0.0.1:1: ", ""))).toEqual([
      "the client sent no token",
      "invalid token: Invalid Compact JWS",
      "the token contains white space, such as a newline at its end",
      expect.stringMatching(/^invalid token: /),
      "invalid token: signature verification failed",
      'invalid token: "exp" claim timestamp check failed',
      'the token has no role in "sub"',
    ]);
    for (const token of tokens.filter((text) => text !== "")) expect(reasons.join()).not.toContain(token);
  });

  it.each([
    ["2.10", "app"],
    ["4.0", "app"],
    ["4.2", undefined],
  ])("in Pulsar %s, gives a token with a line break the role %s", async (pulsarVersion, role) => {
    const auth = await authenticator({ ...settings, pulsarVersion });
    for (const end of ["\n", "\r\n"])
      expect(await roleOf(auth, "token", (await signed({ sub: "app" })) + end)).toBe(role);
  });

  it("accepts expired tokens within the allowed clock skew", async () => {
    const auth = await authenticator({ ...settings, tokenAllowedClockSkewSeconds: 5 });
    expect(await roleOf(auth, "token", await signed({ sub: "app", exp: inSeconds(-3) }))).toBe("app");
    expect(await roleOf(auth, "token", await signed({ sub: "app", exp: inSeconds(-6) }))).toBe(undefined);
  });

  it("reads the role and the audience from the configured claims", async () => {
    const claims = { tokenAuthClaim: "user", tokenAudienceClaim: "aud", tokenAudience: "here" };
    const auth = await authenticator({ ...settings, ...claims });
    expect(await roleOf(auth, "token", await signed({ user: ["app", "other"], aud: ["there", "here"] }))).toBe("app");
    expect(await roleOf(auth, "token", await signed({ user: "app", aud: "there" }))).toBe(undefined);
  });

  it.each(["RS256", "PS512", "ES256", "ES512"])("verifies tokens with a public key for %s", async (alg) => {
    const { privateKey, publicKey } = await generateKeyPair(alg);
    const pem = await exportSPKI(publicKey);
    const tokenPublicKey = `data:;base64,${btoa(pem)}`;
    const auth = await authenticator({ ...settings, tokenSecretKey: "", tokenPublicKey, tokenPublicAlg: alg });
    expect(await roleOf(auth, "token", await signed({ sub: "app" }, privateKey, alg))).toBe("app");
    // A client knows the public key, so it must not work as a secret one.
    expect(await roleOf(auth, "token", await signed({ sub: "app" }, new TextEncoder().encode(pem)))).toBe(undefined);
  });
});

describe("basic authentication", () => {
  const users = "# users\napp:$apr1$wcTgWxjF$8XsM1VFbJS1SmRhs7bCmJ1\n";

  it("accepts the users in basicAuthConf with their passwords", async () => {
    const { default: apacheMd5 } = await import("apache-md5");
    const own = `app:${apacheMd5("secret", "$apr1$wcTgWxjF$")}`;
    const settings = {
      authenticationProviders: `${PROVIDERS}Basic`,
      basicAuthConf: `data:,${encodeURIComponent(own)}`,
    };
    const auth = await authenticator(settings);
    expect(await roleOf(auth, "basic", "app:secret")).toBe("app");
    for (const wrong of [
      `app:${"x".repeat(1_000_000)}`,
      "app:Secret",
      "app",
      "app:",
      "other:secret",
      ":",
      "__proto__:x",
    ]) {
      expect([wrong, await roleOf(auth, "basic", wrong)]).toEqual([wrong, undefined]);
    }
  });

  it("accepts the hashes of crypt", async () => {
    // Created with the C library's crypt.
    const basicAuthConf = `data:,${encodeURIComponent("old:xyqKJ.9q7t1rI")}`;
    const auth = await authenticator({ authenticationProviders: `${PROVIDERS}Basic`, basicAuthConf });
    expect([await roleOf(auth, "basic", "old:sécret"), await roleOf(auth, "basic", "old:secret")]).toEqual([
      "old",
      undefined,
    ]);
  });

  it("rejects other hashes than those of htpasswd -m and -d", async () => {
    const basicAuthConf = `data:,${encodeURIComponent(`${users}new:$2y$05$abc`)}`;
    const starting = authenticator({ authenticationProviders: `${PROVIDERS}Basic`, basicAuthConf });
    await expect(starting).rejects.toThrow(/the hash in line 3 is not supported; create it with "htpasswd -m"/);
  });
});

describe.each([
  ["a byte order mark", (text: string) => Buffer.from(`\ufeff${text}`)],
  ["CRLF", (text: string) => Buffer.from(text.replaceAll("\n", "\r\n"))],
  ["UTF-16", (text: string) => Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le")],
])("a file with %s", (form, saved) => {
  const token = { authenticationProviders: `${PROVIDERS}Token` };

  it("can contain users with any passwords", async () => {
    // From `openssl passwd -apr1`, in UTF-8.
    const file = saved("rené:$apr1$saltsalt$SmHxxO0JMgX0mABkrWrvJ1\n");
    const auth = await authenticator({ authenticationProviders: `${PROVIDERS}Basic`, basicAuthConf: "users" }, file);
    expect(await roleOf(auth, "basic", "rené:grün")).toBe("rené");
    expect(await roleOf(auth, "basic", "rené:grǼn")).toBe(undefined);
  });

  it("can contain a public key", async () => {
    const { privateKey, publicKey } = await generateKeyPair("ES256");
    const file = saved(`# For tests\n${await exportSPKI(publicKey)}\n`);
    const auth = await authenticator({ ...token, tokenPublicKey: "key", tokenPublicAlg: "ES256" }, file);
    expect(await roleOf(auth, "token", await signed({ sub: "app" }, privateKey, "ES256"))).toBe("app");
  });

  it("can contain a secret, which is all its bytes", async () => {
    const secret = "0123456789abcdef".repeat(2);
    const auth = await authenticator({ ...token, tokenSecretKey: "key" }, saved(`${secret}\n`));
    const keys = [saved(`${secret}\n`), Buffer.from(`${secret}\n`), Buffer.from(secret), SECRET];
    const roles = keys.map(async (key) => roleOf(auth, "token", await signed({ sub: "app" }, new Uint8Array(key))));
    expect(await Promise.all(roles)).toEqual(["app", undefined, undefined, undefined]);
    const hint = form === "CRLF" ? "ends with white space (CRLF)" : "starts with a byte order mark";
    expect(reasons.at(-1)).toContain(`tokenSecretKey (key) ${hint}, which is part of the key`);
  });

  it("without users is named in the log", async () => {
    const auth = await authenticator({ authenticationProviders: `${PROVIDERS}Basic`, basicAuthConf: "f" }, saved("\n"));
    expect(await roleOf(auth, "basic", "a:b")).toBe(undefined);
    expect(reasons).toEqual(["Rejected the client 10.0.0.1:1: basicAuthConf (f) has no users"]);
  });

  it("is named if it has other content", async () => {
    await expect(authenticator({ ...token, tokenPublicKey: "file:///100%.pem" }, saved("x\n"))).rejects.toThrow(
      "tokenPublicKey (/100%.pem) is not a public key",
    );
  });
});

it("several providers work side by side, and clients without credentials get the anonymous role", async () => {
  const authenticationProviders = [`${PROVIDERS}Token`, `${PROVIDERS}Tls`];
  const auth = await authenticator({ authenticationProviders, tokenSecretKey: secretKey, anonymousUserRole: "guest" });
  expect(await roleOf(auth, "token", await signed({ sub: "app" }))).toBe("app");
  for (const method of ["none", "", "kerberos"]) expect(await roleOf(auth, method, "")).toBe("guest");
  expect(await roleOf(auth, "tls", "")).toBe(undefined);
  expect(await roleOf(auth, "token", "wrong")).toBe(undefined);
  const overHttp = { transport: "http", remoteAddress: "", peerCertificate: undefined } as const;
  await expect(auth.authenticate("kerberos", new Uint8Array(0), overHttp)).rejects.toThrow("Failed to authenticate");
});

it.each<[Record<string, unknown>, RegExp]>([
  [{}, /authenticationEnabled needs authenticationProviders or anonymousUserRole/],
  [{ authenticationProviders: "x.MyProvider" }, /x\.MyProvider is not supported; the supported ones are org\.apache/],
  [{ authenticationProviders: "AuthenticationProviderBasik" }, /did you mean AuthenticationProviderBasic\?$/],
  [{ authenticationProviders: "AuthenticationProviderToken" }, /needs tokenSecretKey or tokenPublicKey/],
  [{ authenticationProviders: `${PROVIDERS}Token` }, /needs tokenSecretKey or tokenPublicKey/],
  [{ authenticationProviders: `${PROVIDERS}Token`, tokenSecretKey: "data:,short" }, /at least 32 bytes, not 5/],
  [
    { authenticationProviders: `${PROVIDERS}Token`, tokenSecretKey: "file:///missing" },
    /tokenSecretKey: cannot read the file \/missing: /,
  ],
  [{ authenticationProviders: `${PROVIDERS}Token`, tokenPublicKey: "data:,x" }, /is not a public key for RS256/],
  [{ authenticationProviders: `${PROVIDERS}Basic` }, /needs basicAuthConf/],
])("the settings %j prevent the start", async (settings, message) => {
  await expect(authenticator(settings)).rejects.toThrow(message);
});
