import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { afterAll, expect, it, vi } from "vitest";
import { createCertificate, runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { startRunningCluster } from "../../../../packages/server/src/cluster/running-cluster.ts";
import { runAdmin } from "../../../../packages/tools/src/admin/run-admin.ts";
import { TABLE } from "../../../../packages/tools/src/admin/table.ts";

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

it.each([
  ["maybe\nY\n", 0, ["POST /admin/v2/namespaces/a/b/clearBacklog"]],
  ["no\n", 0, []],
  ["", 1, []],
])("clears the backlog of a namespace only if the answer %j is yes", async (typed, code, expected) => {
  using _stdin = vi.spyOn(process, "stdin", "get").mockReturnValue(Readable.from([typed]) as never);
  using _stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const requests: string[] = [];
  const answer = ({ method, url }: Request): Response => {
    requests.push(`${method} ${new URL(url).pathname}`);
    return new Response(null, { status: 204 });
  };
  expect([(await admin(["namespaces", "clear-backlog", "a/b"], { answer }))[0], requests]).toEqual([code, expected]);
});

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
  const sent = async (...flags: string[]): Promise<unknown> => {
    const answer = ({ url, headers }: Request): Response => Response.json([`${url} ${headers.get("authorization")}`]);
    return (await admin([...flags, "tenants", "list"], { conf: text, answer }))[1];
  };
  expect(await sent("--auth-params", "token:two")).toBe("http://a:1/admin/v2/tenants Bearer two");
  expect(await sent("--admin-url=http://b:2", "--token", "two")).toBe("http://b:2/admin/v2/tenants Bearer two");
  expect(await sent("--admin-url=http://b:2")).toBe("http://b:2/admin/v2/tenants Bearer one");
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
  [["topics", "peek-messages", "a"], "", /'topics peek-messages'\. The command tail with --until-end prints/],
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
  [["--admin-url", "pulsar://a:6650", "tenants", "list"], "", /^--admin-url must be a URL such as/],
  [
    ["tenants", "list"],
    "authPlugin=org.example.Kerberos",
    /^authPlugin in .*client.conf org\.example\.Kerberos is not supported$/,
  ],
  [
    ["tenants", "list"],
    `authPlugin=${PLUGINS}.AuthenticationToken\nauthParams={token:secret}`,
    /^authParams in .*client.conf is not valid JSON$/,
  ],
  [["tenants", "list"], "webServiceUrl=https://a\nuseKeyStoreTls=true", /^useKeyStoreTls is not supported/],
  [
    ["tenants", "list"],
    "webServiceUrl=https://a\ntlsTrustCertsFilePath=no.pem",
    /^tlsTrustCertsFilePath in .*: cannot read no\.pem/,
  ],
  [["tenants", "list"], "PK\0\0\0\0 binary", /^PULSAR_CLIENT_CONF: .*, line 1 is not UTF-8 text/],
])("rejects %j with the client.conf %j before it sends a request", async (args, conf, message) => {
  expect(await admin(args, { conf, answer: never })).toEqual([1, expect.stringMatching(message)]);
});

it("reports in one line that no cluster answers", async () => {
  const listener = await NODE.network.listen({ host: "127.0.0.1", port: 0 }, () => undefined);
  await listener.close();
  const url = `http://127.0.0.1:${listener.port}`;
  const refused = expect.stringMatching(/^No cluster answers at http:\S+ connect ECONNREFUSED .* check --admin-url$/);
  expect(await admin(["--admin-url", url, "tenants", "list"])).toEqual([1, refused]);
  const page = (): Response => new Response("<html>");
  expect(await admin(["tenants", "list"], { answer: page })).toEqual([
    1,
    expect.stringContaining("check the admin URL"),
  ]);
});

const TOKEN = ["--auth-plugin", `${PLUGINS}.AuthenticationToken`, "--auth-params"];

it.each<[string[], string]>([
  [
    [...TOKEN, `file://${file("wrapped", "eyJS3CR3T\nS3CR3T")}`, "tenants", "list"],
    "wrapped must contain only one line",
  ],
  [[...TOKEN, `file://${file("empty", "")}`, "tenants", "list"], `the token file ${join(folder, "empty")} is empty`],
  [[...TOKEN, "S3CR3T\nS3CR3T", "tenants", "list"], "the token contains a line break"],
  [[...TOKEN, "file:eyJS3CR3T", "tenants", "list"], "expected a file's path"],
  [[...TOKEN, "token:", "S3CR3T", "tenants", "list"], "lacks the subcommand '***'"],
  [["--auth-params", "userId:u", "password:S3CR3T", "tenants", "list"], "lacks the subcommand '***'"],
  [["--auth-plugin", "token:S3CR3T", "tenants", "list"], "--auth-plugin must be a class name"],
  [["--auth-plugin", "--auth-params=S3CR3T", "tenants", "list"], "but found '--auth-params=***'"],
  [["--tokens=S3CR3T", "tenants", "list"], "Unknown option: '--tokens=***'"],
  [["--admin-url", "http://u:S3CR3T@a", "tenants", "list"], "must not contain credentials"],
  [["tenants", "list", "--auth-params", "S3CR3T"], "'--auth-params', '***'\nPut --auth-params before the group"],
  [["topics", "list", "a/b", "--admin-url=http://a"], "\nPut --admin-url before the group"],
  [["topics", "--admin-url", "http://a", "list", "a/b"], "Put --admin-url before the group"],
  [
    [
      "--admin-url",
      "https://a",
      "--tls-trust-cert-path",
      file("cut.pem", "-----BEGIN CERTIFICATE-----\nMII"),
      "tenants",
      "list",
    ],
    "cut.pem): certificate 1 is damaged or incomplete",
  ],
])("explains the mistake in %j, and prints no secret", async (args, message) => {
  const [code, output] = await admin(args, { answer: never });
  expect([code, output]).toEqual([1, expect.stringContaining(message)]);
  expect(output).not.toContain("S3CR3T");
});

it("accepts a host whose name resembles credentials", async () => {
  const args = ["--admin-url", "http://pulsar-token:8080", "tenants", "list"];
  expect(await admin(args, { answer: () => Response.json(["a"]) })).toEqual([0, "a"]);
});

it("warns that --auth-params needs --auth-plugin", async () => {
  expect(await admin(["--auth-params", "token:a", "tenants", "list"], { answer: () => Response.json([]) })).toEqual([
    0,
    expect.stringMatching(/^Warning: --auth-params has no effect without --auth-plugin/),
  ]);
});

it("waits for a compaction if asked to, and fails if the compaction failed", async () => {
  const statuses = ["RUNNING", "RUNNING", "ERROR"];
  const answer = (): Response => Response.json({ status: statuses.shift(), lastError: "no space" });
  expect(await admin(["topics", "compaction-status", "a"], { answer })).toEqual([0, "Compaction is currently running"]);
  expect(await admin(["topics", "compaction-status", "a", "-w"], { answer })).toEqual([
    1,
    "Error in compaction\nError compacting: no space",
  ]);
});

it("waits for an offload if asked to, and fails if the offload failed", async () => {
  const statuses = ["RUNNING", "RUNNING", "SUCCESS", "ERROR"];
  const answer = (): Response => Response.json({ status: statuses.shift(), lastError: "no bucket" });
  expect(await admin(["topics", "offload-status", "a"], { answer })).toEqual([0, "Offload is currently running"]);
  expect(await admin(["topics", "offload-status", "a", "-w"], { answer })).toEqual([0, "Offload was a success"]);
  expect(await admin(["topics", "offload-status", "a"], { answer })).toEqual([
    1,
    "Error in offload\nError offloading: no bucket",
  ]);
});

it.each([
  ["0", [9]],
  ["1G", [9]],
  ["3G", [7]],
  ["6G", [7]],
  ["7G", [4]],
  ["8G", []],
])("offloads the ledgers that do not fit into the newest %s", async (threshold, firstKept) => {
  const GIB = 2 ** 30;
  const sizes = { 2: GIB, 4: 4 * GIB, 7: 2 * GIB, 9: 0 };
  const ledgers = Object.entries(sizes).map(([ledgerId, size]) => ({ ledgerId: Number(ledgerId), size }));
  const sent = [];
  const answer = (request: Request): Response => {
    if (request.method === "GET") return Response.json({ ledgers, currentLedgerSize: GIB });
    sent.push(request.json());
    return new Response(null, { status: 204 });
  };
  expect((await admin(["topics", "offload", "a", "-s", threshold], { answer }))[0]).toBe(0);
  expect(await Promise.all(sent)).toMatchObject(firstKept.map((ledgerId) => ({ ledgerId, entryId: 0 })));
});

it("groups the partitions of a topic by broker", async () => {
  const answer = ({ url }: Request): Response =>
    Response.json(url.endsWith("partitions") ? { partitions: 18 } : { brokerUrl: /-(1|17)$/.test(url) ? "b" : "a" });
  const [code, output] = await admin(["topics", "partitioned-lookup", "t", "-s"], { answer });
  expect([code, output.replaceAll("persistent://public/default/t-partition-", "")]).toEqual([
    0,
    "a    [0, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16]\nb    [1, 17]",
  ]);
});

it("prints numbers exactly, and no control characters", async () => {
  const answer = (): Response =>
    new Response('{"allowedClusters":9223372036854775807,"b":[{"c":1.0},[]],"d\u009b":"{\\"x\\":[1,2]}"}');
  expect(await admin(["tenants", "get", "a"], { answer })).toEqual([
    0,
    '{\n  "allowedClusters" : 9223372036854775807,\n  "b" : [ {\n    "c" : 1.0\n  }, [ ] ],\n  "d\\u009b" : "{\\"x\\":[1,2]}"\n}',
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
