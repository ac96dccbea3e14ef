import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { Contexts } from "./contexts.ts";
import { readToken } from "./secret-files.ts";
import { proxyOptionsOf, resolveTarget } from "./target.ts";
import type { Environment, TargetOptions } from "./target-options.ts";

const folder = mkdtempSync(join(tmpdir(), "pulsewire-target-"));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const STORED = { PULSEWIRE_CONFIG_DIR: folder };
const contexts = new Contexts(STORED);
contexts.write("prod", { url: "pulsar://prod:6650", adminUrl: "http://admin:80", token: "of-prod" });
contexts.write("test", { url: "pulsar://localhost", token: "of-test" });
contexts.use("prod");
const CONF = file(
  "client.conf",
  "brokerServiceUrl=pulsar://conf:6650/\nwebServiceUrl=http://conf:1/\nauthPlugin=Plugin\nauthParams=of-conf\n",
);

/** Returns the two URLs and the credentials. */
async function resolved(options: TargetOptions, env: Environment = {}): Promise<string> {
  const { url, adminUrl, credentials } = await resolveTarget(options, env);
  const secret = credentials?.kind === "plugin" ? credentials.parameters : credentials?.given;
  return [url, adminUrl, secret].map((given) => given?.value ?? "-").join(" ");
}

it.each<[TargetOptions, string]>([
  [{}, "pulsar://127.0.0.1:6650 http://127.0.0.1:8080 -"],
  [{ url: "pulsar+ssl://a:6651,b" }, "pulsar+ssl://a:6651,b https://a:8443,b:8443 -"],
  [{ url: "pulsar://[::1]:6650/" }, "pulsar://[::1]:6650 http://[::1]:8080 -"],
  [{ url: "pulsar://a:7000" }, "pulsar://a:7000 - -"],
  [{ url: "wss://a:9/ws/binary" }, "wss://a:9/ws/binary https://a:9 -"],
  [{ adminUrl: "HTTP://a:9/admin/v2" }, "http://a:9 http://a:9 -"],
])("derives the other URL only where it is certain: %j", async (options, expected) => {
  expect(await resolved(options)).toBe(expected);
});

it.each<[TargetOptions, Environment, string]>([
  [{}, {}, "pulsar://prod:6650 http://admin:80 of-prod"],
  [{}, { PULSAR_CLIENT_CONF: CONF }, "pulsar://conf:6650 http://conf:1 of-conf"],
  [{}, { PULSAR_CLIENT_CONF: CONF, PULSEWIRE_CONTEXT: "prod" }, "pulsar://prod:6650 http://admin:80 of-prod"],
  [{}, { PULSEWIRE_TOKEN: "of-env", PULSEWIRE_URL: "" }, "pulsar://prod:6650 http://admin:80 of-env"],
  [{ token: "of-flag" }, { PULSEWIRE_TOKEN: "of-env" }, "pulsar://prod:6650 http://admin:80 of-flag"],
  [
    { context: "prod" },
    { PULSEWIRE_URL: "pulsar://env", PULSEWIRE_TOKEN: "of-env" },
    "pulsar://prod:6650 http://admin:80 of-prod",
  ],
  [{ clientConf: CONF, tokenFile: "t" }, {}, "pulsar://conf:6650 http://conf:1 t"],
  [{ url: "pulsar://PROD" }, {}, "pulsar://PROD http://admin:80 of-prod"],
  [
    { adminUrl: "http://127.0.0.1:8080" },
    { PULSEWIRE_CONTEXT: "test" },
    "pulsar://localhost http://127.0.0.1:8080 of-test",
  ],
  [{ adminUrl: "http://b:1" }, { PULSEWIRE_TOKEN: "of-env" }, "http://b:1 http://b:1 of-env"],
])("takes each setting from the first place with it: %j %j", async (options, env, expected) => {
  expect(await resolved(options, { ...STORED, ...env })).toBe(expected);
});

it.each<[TargetOptions, Environment]>([
  [{ adminUrl: "http://other:80" }, {}],
  [{ adminUrl: "http://admin:81" }, {}],
  [{ adminUrl: "http://admin:80,other:80" }, {}],
  [{ url: "pulsar://prod:6650", adminUrl: "http://other:80" }, {}],
  [{ url: "pulsar://other" }, { PULSAR_CLIENT_CONF: CONF }],
  [{}, { PULSEWIRE_URL: "pulsar://other" }],
  [{ url: "pulsar://other" }, { PULSEWIRE_URL: "pulsar+ssl://other", PULSEWIRE_TOKEN: "of-env" }],
])("keeps credentials from another cluster: %j %j", async (options, env) => {
  expect(await resolveTarget(options, { ...STORED, ...env })).toMatchObject({
    credentials: undefined,
    withheld: expect.any(String),
  });
});

it.each<[TargetOptions, Environment, string]>([
  [{ context: "prod", url: "pulsar://other" }, {}, "is not that of the context prod"],
  [{ context: "prd" }, {}, "The context prd does not exist. Did you mean prod?"],
  [{ context: "../contexts/prod" }, {}, "does not exist"],
  [{ url: "" }, {}, "--url must be a URL such as"],
  [{ url: "pulsar://a:99999" }, {}, "--url must be a URL such as"],
  [{}, { PULSEWIRE_ADMIN_URL: "a:8080?key=S3CR3T" }, "PULSEWIRE_ADMIN_URL must be a URL such as"],
  [{ url: "pulsar://u:S3CR3T@a" }, {}, "--url must not contain credentials"],
  [{}, { PULSEWIRE_TLS_ALLOW_INSECURE: "maybe" }, "must be true or false"],
  [{ clientConf: join(folder, "missing") }, {}, "--client-conf: cannot read"],
])("explains the mistake in %j %j, and quotes no secret", async (options, env, message) => {
  const error = await resolveTarget(options, { ...STORED, ...env }).catch((thrown: Error) => thrown.message);
  expect(error).toContain(message);
  expect(error).not.toContain("S3CR3T");
});

it.each([
  ['{"url":"pulsar://a","token":S3CR3T}', "is not valid JSON"],
  ['{"url":"pulsar://a","tokn":"S3CR3T"}', "has an unknown setting, which resembles token"],
  ['{"url":["S3CR3T"]}', "needs a string for url"],
  ['{"token":"S3CR3T"}', "needs url or adminUrl"],
])("rejects the context %s", (text, message) => {
  file("contexts/broken.json", text);
  expect(() => contexts.read("broken")).toThrow(message);
  expect(() => contexts.read("broken")).not.toThrow("S3CR3T");
});

it("reads a client.conf with comments after its URLs, and names a value in quotes", async () => {
  const clientConf = file(
    "commented.conf",
    "serviceUrl = http://a:1/  # Staging\r\ntlsAllowInsecureConnection=false ; No",
  );
  expect(await resolved({ clientConf })).toBe("http://a:1 http://a:1 -");
  await expect(resolved({ clientConf: file("quoted.conf", 'authParams="token:a"') })).rejects.toThrow(
    /^authParams in .* has quotes around its value/,
  );
});

it("reads a token file as editors and Windows save it", () => {
  for (const content of ["a.b.c", "\ufeffa.b.c\r\n\r\n", Buffer.from("\ufeffa.b.c\r\n", "utf16le")]) {
    expect(readToken("tokenFile", { value: file("token", content), label: "--token-file" })).toBe("a.b.c");
  }
  expect(() => readToken("tokenFile", { value: "eyJa.b.c", label: "--token-file" })).toThrow(/not its content$/);
});

it("uses the proxy of a client.conf, or says why it cannot", async () => {
  const warnings: string[] = [];
  const optionsOf = async (url: string, proxy: string): Promise<object> => {
    const clientConf = file("proxy.conf", `brokerServiceUrl=${url}\nproxyServiceUrl=${proxy}\nproxyProtocol=SNI\n`);
    return proxyOptionsOf(await resolveTarget({ clientConf }, {}), (line) => warnings.push(line));
  };
  expect(await optionsOf("pulsar+ssl://a", "pulsar+ssl://p:1")).toEqual({ proxyServiceUrl: "pulsar+ssl://p:1" });
  expect(await optionsOf("pulsar+ssl://a", "")).toEqual({});
  await expect(optionsOf("pulsar+ssl://a", "pulsar://p:1")).rejects.toThrow(/proxyServiceUrl in .* must be/);
  expect(await optionsOf("pulsar://a", "pulsar+ssl://p:1")).toEqual({});
  expect(warnings).toEqual([expect.stringMatching(/proxyServiceUrl in .* has no effect/)]);
});
