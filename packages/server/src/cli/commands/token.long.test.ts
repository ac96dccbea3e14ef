import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runCli } from "../cli-fixture.ts";

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "pulsewire-token-"));
});
afterAll(() => rmSync(folder, { recursive: true }));

describe("the token command", () => {
  it("creates a secret key, and tokens that are valid for it", async () => {
    const key = join(folder, "secret.key");
    expect(await runCli("token", "create-secret-key", "--output", key)).toEqual([0, ""]);
    const [, text] = await runCli("token", "create", "--secret-key", key, "--subject", "app", "--expiry-time", "1y");
    const [code, output] = await runCli("token", "validate", "--secret-key", `file://${key}`, text);
    expect([code, output]).toEqual([0, expect.stringMatching(/^The token is valid for the role app and expires at 2/)]);
    const json = async (...args: string[]): Promise<unknown> =>
      JSON.parse((await runCli("token", ...args, text, "--json"))[1]);
    expect(await json("validate", "--secret-key", key)).toEqual({
      role: "app",
      expiresAt: expect.stringMatching(/^2.*Z$/),
    });
    expect(await json("show")).toMatchObject({ header: { alg: "HS256" }, claims: { sub: "app" } });
    expect(await runCli("token", "validate", "--secret-key", key, `${text}x`)).toEqual([
      1,
      expect.stringContaining("invalid token"),
    ]);
    expect(await runCli("token", "create-secret-key", "--output", key)).toEqual([1, expect.stringContaining("EEXIST")]);
    expect(readFileSync(key).length).toBe(32);
  });

  it.each(["RS256", "ES384"])("creates a key pair for %s", async (algorithm) => {
    const [key, publicKey] = [join(folder, `${algorithm}.key`), join(folder, `${algorithm}.pub`)];
    const type = ["--signature-algorithm", algorithm];
    const files = ["--output-private-key", key, "--output-public-key", publicKey];
    expect(await runCli("token", "create-key-pair", ...files, ...type)).toEqual([0, ""]);
    const [, text] = await runCli("token", "create", "--private-key", key, "--subject", "app", ...type);
    const [code, output] = await runCli("token", "validate", "--public-key", publicKey, ...type, text);
    expect([code, output]).toEqual([0, "The token is valid for the role app and does not expire."]);
  });

  it("accepts the flags of pulsar tokens, and replaces a key under that name", async () => {
    const [key, file] = [join(folder, "replaced.key"), join(folder, "app.token")];
    await runCli("tokens", "create-secret-key", "-o", key);
    expect(await runCli("tokens", "create-secret-key", "-a", "HS512", "-o", key)).toEqual([0, ""]);
    expect(readFileSync(key).length).toBe(64);
    const [, text] = await runCli("tokens", "create", "-sk", key, "-s", "app", "-a", "HS512", "-hs", "kid=1");
    writeFileSync(file, `${text}\r\n`);
    expect(await runCli("tokens", "show", "-f", file)).toEqual([0, '{"kid":"1","alg":"HS512"}\n---\n{"sub":"app"}']);
    expect(await runCli("tokens", "validate", `-sk=${key}`, "-f", file)).toEqual([0, expect.stringContaining("app")]);
  });

  it("prints a key in Base64, which a data: URL can hold", async () => {
    const [, key] = await runCli("tokens", "create-secret-key", "--base64");
    expect(Buffer.from(key, "base64").length).toBe(32);
    const [, text] = await runCli("tokens", "create", "-sk", `data:;base64,${key}`, "-s", "app");
    expect(await runCli("tokens", "validate", "-sk", key, text)).toEqual([0, expect.stringContaining("app")]);
  });

  it.each([
    [["show", "abc"], "three parts"],
    [["create", "--subject", "app"], "needs either --secret-key or --private-key"],
    [["create", "--subject", "app", "--expiry-time", "soon", "--secret-key", "x"], "such as 30m, 12h or 1y"],
    [["create", "--secret-key", "x"], "--subject"],
    [["invent"], "unknown command 'invent'"],
  ])("rejects %j", async (args, message) => {
    expect(await runCli("token", ...args)).toEqual([1, expect.stringContaining(message)]);
  });
});
