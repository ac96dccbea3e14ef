import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { afterAll, expect, it } from "vitest";
import { startRunningCluster } from "../../cluster/running-cluster.ts";
import { createCertificate, runCli } from "../cli-fixture.ts";
import { runAdmin } from "./run-admin.ts";
import { TABLE } from "./table.ts";

const NODE = createNodeRuntime();
const PLUGINS = "org.apache.pulsar.client.impl.auth";
const folder = mkdtempSync(join(tmpdir(), "admin-command-"));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

/** Runs the command. `answer` replaces the network. */
async function admin(
  args: readonly string[],
  { conf, answer }: { conf?: string | Uint8Array; answer?: (request: Request) => Response } = {},
): Promise<[code: number, output: string]> {
  const lines: string[] = [];
  const print = (text: string): void => void lines.push(text);
  const network = answer === undefined ? NODE.network : { ...NODE.network, fetch: async (r: Request) => answer(r) };
  const env = conf === undefined ? {} : { PULSAR_CLIENT_CONF: file("client.conf", conf) };
  return [await runAdmin(args, { runtime: { ...NODE, network }, env, out: print, err: print }), lines.join("\n")];
}

/** Answers with a list of what the request has. */
const echo = ({ url, headers }: Request): Response => Response.json([url, headers.get("authorization")]);
const never = (): Response => expect.unreachable();

it("runs as a command of pulsewire", async () => {
  await using cluster = await startRunningCluster();
  expect(await runCli("admin", "--admin-url", cluster.adminUrl, "brokers", "healthcheck")).toEqual([0, "ok"]);
  expect(await runCli("admin", "--admin-url", cluster.adminUrl, "brokers", "healthcheck", "-tv", "V2")).toEqual([
    0,
    "ok",
  ]);
});

it("reads client.conf, and lets options override it", async () => {
  const text = `\ufeff# Local\r\nwebServiceUrl = http://a:1/ \r\nauthPlugin=${PLUGINS}.AuthenticationToken\r\nauthParams=token:one\r\ntlsTrustCertsFilePath=\r\n`;
  for (const conf of [text, Buffer.from(text, "utf16le")]) {
    expect(await admin(["tenants", "list"], { conf, answer: echo })).toEqual([
      0,
      "http://a:1/admin/v2/tenants\nBearer one",
    ]);
  }
  const flags = ["--admin-url=http://b:2", "--auth-params", "token:two"];
  expect(await admin([...flags, "tenants", "list"], { conf: text, answer: echo })).toEqual([
    0,
    "http://b:2/admin/v2/tenants\nBearer two",
  ]);
});

it.each([
  ["AuthenticationToken", "a.b.c", "Bearer a.b.c"],
  ["AuthenticationToken", '{"token":"a.b.c"}', "Bearer a.b.c"],
  ["AuthenticationToken", `file://${file("token", "a.b.c\n")}`, "Bearer a.b.c"],
  ["AuthenticationBasic", '{"userId":"u","password":"p"}', `Basic ${btoa("u:p")}`],
  [
    "oauth2.AuthenticationOAuth2",
    JSON.stringify({
      issuerUrl: "http://issuer",
      privateKey: file("key.json", '{"client_id":"i","client_secret":"s"}'),
    }),
    "Bearer issued",
  ],
])("authenticates with %s (%#)", async (plugin, parameters, header) => {
  const issuer = { token_endpoint: "http://issuer/token", access_token: "issued" };
  const answer = (request: Request): Response =>
    request.url.includes("issuer") ? Response.json(issuer) : echo(request);
  const flags = ["--auth-plugin", `${PLUGINS}.${plugin}`, "--auth-params", parameters];
  expect(await admin([...flags, "tenants", "list"], { answer })).toEqual([0, expect.stringContaining(`\n${header}`)]);
});

it("verifies the server's certificate as the options say", async () => {
  const { certificate } = createCertificate(folder);
  const [cert, key] = await Promise.all(
    [certificate, join(folder, "key.pem")].map((path) => NODE.readTextFile?.(path)),
  );
  const tls = { cert: cert as string, key: key as string };
  const server = await NODE.network.listenHttp(
    { host: "127.0.0.1", port: 0, tls },
    { fetch: async () => new Response("ok") },
  );
  const check = async (host: string, flags: string[], conf = ""): Promise<number> =>
    (await admin(["--admin-url", `https://${host}:${server.port}`, ...flags, "brokers", "healthcheck"], { conf }))[0];
  try {
    const trust = ["--tls-trust-cert-path", certificate];
    expect(await check("localhost", [])).toBe(1);
    expect(await check("localhost", ["--tls-allow-insecure"])).toBe(0);
    expect(await check("localhost", trust)).toBe(0);
    expect(await check("localhost", [], `tlsTrustCertsFilePath=${certificate}`)).toBe(0);
    expect(await check("127.0.0.1", trust)).toBe(1);
    expect(await check("127.0.0.1", trust, "tlsEnableHostnameVerification=false")).toBe(0);
    expect(
      await check("127.0.0.1", [...trust, "--tls-enable-hostname-verification"], "tlsEnableHostnameVerification=false"),
    ).toBe(1);
  } finally {
    await server.close();
  }
});

it.each<[string[], string, RegExp]>([
  [["functions", "list"], "", /^pulsewire admin lacks the subcommand 'functions'\. `pulsewire admin --help` lists/],
  [["topics", "craete", "a"], "", /^pulsewire admin lacks the subcommand 'topics craete'\. Did you mean create\?$/],
  [["topics", "constructor"], "", /lacks the subcommand/],
  [["tenants", "delete", ".."], "", /^'\.\.' is not a valid name$/],
  [["namespaces", "delete", "a/.."], "", /^'\.\.' is not a valid name$/],
  [["namespaces", "unload", "a/b", "-b", "../c"], "", /^--bundle must be a range/],
  [["namespaces", "revoke-permission", "a/b", "--role", ""], "", /^'' is not a valid name$/],
  [["namespaces", "set-retention", "a/b", "-t", "1h", "-s", "99999t"], "", /'99999t' is too large/],
  [
    ["schemas", "upload", "a", "-f", file("avro.json", '{"type":"record"}')],
    "",
    /avro\.json must have a "type" such as/,
  ],
  [["--admin-url", "pulsar://a:6650", "tenants", "list"], "", /^--admin-url or webServiceUrl must be a URL such as/],
  [["tenants", "list"], "authPlugin=org.example.Kerberos", /^authPlugin org\.example\.Kerberos is not supported$/],
  [
    ["tenants", "list"],
    `authPlugin=${PLUGINS}.AuthenticationToken\nauthParams={token:secret}`,
    /^authParams is not valid JSON$/,
  ],
  [["tenants", "list"], "webServiceUrl=https://a\nuseKeyStoreTls=true", /^useKeyStoreTls is not supported/],
  [
    ["tenants", "list"],
    "webServiceUrl=https://a\ntlsTrustCertsFilePath=no.pem",
    /^tlsTrustCertsFilePath: cannot read no\.pem/,
  ],
  [["tenants", "list"], "PK\0\0\0\0 binary", /^PULSAR_CLIENT_CONF: .* is not a text file/],
])("rejects %j with the client.conf %j before it sends a request", async (args, conf, message) => {
  expect(await admin(args, { conf, answer: never })).toEqual([1, expect.stringMatching(message)]);
});

it("reports in one line that no cluster answers", async () => {
  const listener = await NODE.network.listen({ host: "127.0.0.1", port: 0 }, () => undefined);
  await listener.close();
  const url = `http://127.0.0.1:${listener.port}`;
  const refused = expect.stringMatching(/^cannot connect to http:\S+ connect ECONNREFUSED \S+$/);
  expect(await admin(["--admin-url", url, "tenants", "list"])).toEqual([1, refused]);
  const page = (): Response => new Response("<html>");
  expect(await admin(["tenants", "list"], { answer: page })).toEqual([
    1,
    expect.stringContaining("check the admin URL"),
  ]);
});

it("prints numbers exactly, and no control characters", async () => {
  const answer = (): Response =>
    new Response('{"a":9223372036854775807,"b":[{"c":1.0},[]],"d\u009b":"{\\"x\\":[1,2]}"}');
  expect(await admin(["tenants", "get", "a"], { answer })).toEqual([
    0,
    '{\n  "a" : 9223372036854775807,\n  "b" : [ {\n    "c" : 1.0\n  }, [ ] ],\n  "d\\u009b" : "{\\"x\\":[1,2]}"\n}',
  ]);
  expect(await admin(["tenants", "list"], { answer: () => Response.json(["a\u001b[2J\nb"]) })).toEqual([
    0,
    "a\\u001b[2J\\u000ab",
  ]);
});

it("has a help text for each subcommand, in which each spelling of an option occurs once", async () => {
  expect(await admin(["--help"])).toEqual([0, expect.stringContaining("topicPolicies")]);
  for (const [group, { rows }] of Object.entries(TABLE)) {
    for (const [name, { options }] of Object.entries(rows)) {
      const usage = expect.stringContaining(`Usage: pulsewire admin ${group} ${name} [options]`);
      expect(await admin([group, name, "-h"], { answer: never })).toEqual([0, usage]);
      const spellings = Object.values(options).flatMap(({ names }) => names.split(" "));
      expect([...new Set(spellings)], `${group} ${name}`).toEqual(spellings);
    }
  }
});
