import { createHmac, generateKeyPairSync, verify } from "node:crypto";
import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import { createTokenProvider } from "../../broker/auth/providers/token-provider.ts";
import { createTestRuntime } from "../../broker/connection/protocol-client-fixture.ts";
import { parseSettings } from "../../broker/settings/broker-settings.ts";
import { name, optional } from "../../edges-fixture.ts";
import { token } from "./token.ts";

/** The ways to give a key. */
const FORMS = {
  data: (key) => `data:;base64,${key.toBase64()}`,
  base64: (key) => key.toBase64(),
  file: (key) => `file:///keys/${key.toHex()}%20.key`,
  path: (key) => `/keys/${key.toHex()} .key`,
};

async function readFile(path) {
  const [, content] = /^\/keys\/(\w+) \.key$/.exec(path) ?? [];
  if (content === undefined) throw Object.assign(new Error("no such file"), { code: "ENOENT" });
  return Uint8Array.fromHex(content);
}

const secrets = fc
  .tuple(fc.constantFrom(256, 384, 512), fc.uint8Array({ minLength: 32, maxLength: 34 }))
  .map(([bits, key]) => ({
    alg: `HS${bits}`,
    signing: ["--secret-key", key],
    checking: ["tokenSecretKey", key],
    isValid: (signed, signature) => createHmac(`sha${bits}`, key).update(signed).digest().equals(signature),
  }));

function pairOf(alg, { privateKey, publicKey }) {
  return {
    alg,
    signing: ["--private-key", privateKey.export({ type: "pkcs8", format: "der" })],
    checking: ["tokenPublicKey", publicKey.export({ type: "spki", format: "der" })],
    isValid: (signed, signature) =>
      verify(`sha${alg.slice(2)}`, Buffer.from(signed), { key: publicKey, dsaEncoding: "ieee-p1363" }, signature),
  };
}

const rsa = generateKeyPairSync("rsa", { modulusLength: 2048 });
const PAIRS = [
  ...["RS256", "RS384", "RS512"].map((alg) => pairOf(alg, rsa)),
  ...Object.entries({ ES256: "P-256", ES384: "P-384", ES512: "P-521" }).map(([alg, namedCurve]) =>
    pairOf(alg, generateKeyPairSync("ec", { namedCurve })),
  ),
];

const cases = fc.record({
  forms: fc.tuple(fc.constantFrom(...Object.values(FORMS)), fc.constantFrom(...Object.values(FORMS))),
  role: name,
  lifetime: optional(fc.constantFrom(["1s", 1], ["30m", 1800], ["12h", 43_200], ["1y", 31_536_000])),
  kid: optional(fc.constantFrom("", "a=b")),
  skewSeconds: fc.constantFrom(0, 5),
});

it.each([["a secret key", secrets, 6], ...PAIRS.map((pair) => [pair.alg, fc.constant(pair), 1])])(
  "creates a standard token with %s, which a broker accepts for its role until it expires",
  async (_, allKeys, numRuns) => {
    using printed = vi.spyOn(console, "log").mockReturnValue();
    const runtime = { ...createTestRuntime(), readFile };
    const property = fc.property(allKeys, cases, async (keys, { forms, role, lifetime, kid, skewSeconds }) => {
      const { alg, signing, checking, isValid } = keys;
      const options = [
        ...(lifetime ? ["--expiry-time", lifetime[0]] : []),
        ...(kid === undefined ? [] : ["-hs", `kid=${kid}`]),
      ];
      await token.run(["create", signing[0], forms[0](signing[1]), "-a", alg, "--subject", role, ...options], runtime);
      const [text] = printed.mock.lastCall;
      const [header, claims, signature] = text.split(".").map((part) => Buffer.from(part, "base64url"));
      const exp = lifetime && runtime.clock.now() / 1000 + lifetime[1];
      expect([JSON.parse(header), JSON.parse(claims)]).toEqual([
        { alg, kid },
        { sub: role, exp },
      ]);
      expect(isValid(text.slice(0, text.lastIndexOf(".")), signature)).toBe(true);

      const expiresAtMs = exp && (exp + skewSeconds) * 1000;
      let nowMs = (expiresAtMs ?? 2 ** 42) - 1;
      const settings = parseSettings({
        [checking[0]]: forms[1](checking[1]),
        tokenAllowedClockSkewSeconds: skewSeconds,
        ...(!alg.startsWith("HS") && { tokenPublicAlg: alg }),
      });
      const provider = await createTokenProvider(settings, { now: () => nowMs, readFile });
      const authenticate = (given) => provider.authenticate(Buffer.from(given), {});
      expect(await authenticate(text)).toEqual({ role, expiresAtMs });
      if (alg.startsWith("HS")) {
        await token.run(["validate", signing[0], forms[0](signing[1]), "--json", text], runtime);
        expect(JSON.parse(printed.mock.lastCall[0])).toEqual({
          role,
          expiresAt: exp ? new Date(exp * 1000).toISOString() : null,
        });
        await token.run(["show", "--json", text], runtime);
        expect(JSON.parse(printed.mock.lastCall[0])).toEqual({ header: { alg, kid }, claims: { sub: role, exp } });
      }
      const otherClaims = Buffer.from(JSON.stringify({ sub: "admin", exp })).toString("base64url");
      await expect(authenticate(text.split(".").with(1, otherClaims).join("."))).rejects.toThrow("signature");
      nowMs++;
      if (exp !== undefined) await expect(authenticate(text)).rejects.toThrow('"exp"');
    });
    await fc.assert(property, { seed: 1, numRuns });
  },
);
