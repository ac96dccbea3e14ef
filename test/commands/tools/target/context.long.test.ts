import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative, resolve } from "node:path";
import { tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from "vitest";
import { createCertificate, runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { parseCommandLine } from "../../../../packages/server/src/cli/options.ts";
import { type RunningCluster, startRunningCluster } from "../../../../packages/server/src/cluster/running-cluster.ts";

const folder = mkdtempSync(join(tmpdir(), "pulsewire-context-"));
const key = join(folder, "secret.key");
let cluster: RunningCluster;
let certificate: string;
let config: string;
let tokens: { admin: string; app: string };

async function start(flags: readonly string[], settings: readonly string[]): Promise<RunningCluster> {
  const ports = ["--port", "--http-port", "--tls-port", "--https-port"].flatMap((flag) => [flag, "0"]);
  const args = [...ports, ...flags, ...settings.flatMap((one) => ["--set", one])];
  return startRunningCluster((await parseCommandLine(args, {})).cluster);
}

beforeAll(async () => {
  await runCli("token", "create-secret-key", "--output", key);
  const tokenOf = async (role: string): Promise<string> => (await runCli("token", "create", "-sk", key, "-s", role))[1];
  tokens = { admin: await tokenOf("admin"), app: await tokenOf("app") };
  const created = createCertificate(folder);
  certificate = created.certificate;
  const settings = [
    ...["authenticationEnabled=true", "authorizationEnabled=true", "superUserRoles=admin"],
    ...["authenticationProviders=org.apache.pulsar.broker.authentication.AuthenticationProviderToken"],
    ...[`tokenSecretKey=file://${key}`, "advertisedAddress=localhost"],
  ];
  cluster = await start(["--brokers", "2", ...created.tlsFlags], settings);
});
afterAll(async () => {
  await cluster.close();
  rmSync(folder, { recursive: true });
});
beforeEach(() => {
  config = join(mkdtempSync(join(folder, "home-")), "pulsewire");
  vi.stubEnv("PULSEWIRE_CONFIG_DIR", config);
});
afterEach(() => vi.unstubAllEnvs());

const context = (...args: string[]): Promise<[code: number, output: string]> => runCli("context", ...args);

it("stores a context that only its owner can read, and never prints its token", async () => {
  const printed = [
    await context("add", "prod", "--admin-url", cluster.adminUrl, "--token", tokens.admin, "--use"),
    await context("list"),
    await context("list", "--json"),
    await context("show"),
    await context("show", "prod", "--json"),
  ];
  for (const result of printed) expect(result).toEqual([0, expect.stringContaining("prod")]);
  expect(printed.join()).not.toContain(tokens.admin.split(".")[2]);
  const modes = ["", ...readdirSync(config, { recursive: true, encoding: "utf8" }).sort()].map(
    (name) => `${name} ${(statSync(join(config, name)).mode & 0o777).toString(8)}`,
  );
  expect(modes).toEqual([" 700", "contexts 700", "contexts/prod.json 600", "current-context 600"]);
  expect(await context("add", "prod", "--url", "pulsar://a")).toEqual([1, expect.stringContaining("--replace")]);
  expect(await context("add", "../a", "--url", "pulsar://a")).toEqual([
    1,
    expect.stringContaining("name of a context"),
  ]);
  await context("add", "other", "--url", "pulsar://a");
  expect(await context("remove", "other")).toEqual([1, expect.stringContaining("Add --yes")]);
  await context("remove", "other", "--yes");
  expect(await context("show")).toEqual([0, expect.stringContaining("prod")]);
  expect(await context("remove", "prod", "--yes")).toEqual([0, "Removed the context prod."]);
  expect(await context("list", "--json")).toEqual([0, "[]"]);
  expect(readdirSync(config)).toEqual(["contexts"]);
});

it("every command reaches a cluster with TLS and tokens through the current context", async () => {
  writeFileSync(join(folder, "admin.token"), `${tokens.admin}\r\n`);
  const files = ["--token-file", relative(".", join(folder, "admin.token")), "--tls-trust-cert-path", certificate];
  const urls = ["--url", cluster.serviceUrlTls as string, "--admin-url", cluster.adminUrlTls as string];
  expect((await context("add", "secure", ...urls, ...files, "--use"))[0]).toBe(0);
  expect(JSON.parse((await context("show", "--json"))[1]).tokenFile).toBe(join(folder, "admin.token"));
  for (const command of [
    "health",
    "topics create orders -p 8",
    "admin topics create-subscription orders -s billing",
    "send orders hello",
    "topics orders",
    // Another broker owns this partition or that one.
    ...[0, 1, 2, 3, 4, 5, 6, 7].map((index) => `explain orders-partition-${index} billing`),
    "schema list",
    "move --cancel",
  ]) {
    expect([command, ...(await runCli(...command.split(" ")))]).toEqual([command, 0, expect.any(String)]);
  }
});

it.each(["health", "topics", "explain orders billing", "schema list", "send orders hello"])(
  "%s says in one line which credentials are missing",
  async (command) => {
    const run = (...flags: string[]): Promise<unknown> =>
      runCli(...command.split(" "), "--admin-url", cluster.adminUrl, ...flags);
    await context("add", "other", "--admin-url", cluster.adminUrlTls as string, "--token", tokens.admin, "--use");
    expect(await run()).toEqual([1, expect.stringMatching(/^The cluster needs credentials.* other .* not sent.*$/)]);
    expect(await run("--token", `${tokens.app}x`)).toEqual([
      1,
      expect.stringMatching(/^The cluster rejects.* --token$/),
    ]);
    expect(await run("--token", tokens.app)).toEqual([
      1,
      expect.stringMatching(/^The role lacks a permission.*$|^This role cannot.*$/),
    ]);
  },
);

it("health reads a plugin from client.conf, and says which file a certificate needs", async () => {
  const plugin = "authPlugin=org.apache.pulsar.client.impl.auth.AuthenticationToken";
  const conf = join(folder, "client.conf");
  writeFileSync(conf, `webServiceUrl=${cluster.adminUrlTls}\n${plugin}\nauthParams=token:${tokens.admin}\n`);
  expect(await runCli("health", "--client-conf", conf)).toEqual([1, expect.stringContaining("--tls-trust-cert-path")]);
  await context("add", "copy", "--client-conf", conf, "--tls-trust-cert-path", certificate);
  expect(await runCli("health", "--context", "copy")).toEqual([0, "ok"]);
});

it("authenticates with a certificate, for messages and for the admin API", async () => {
  const own = mkdtempSync(join(folder, "tls-"));
  const { certificate: pem, tlsFlags } = createCertificate(own);
  const settings = [
    ...["authenticationEnabled=true", "advertisedAddress=localhost", `tlsTrustCertsFilePath=${pem}`],
    "authenticationProviders=org.apache.pulsar.broker.authentication.AuthenticationProviderTls",
  ];
  await using secured = await start(tlsFlags, settings);
  const urls = ["--url", secured.serviceUrlTls as string, "--admin-url", secured.adminUrlTls as string];
  const files = ["--tls-trust-cert-path", pem, "--tls-cert-path", pem, "--tls-key-path", join(own, "key.pem")];
  for (const command of [["health"], ["topics", "create", "orders"], ["send", "orders", "hello"]]) {
    expect(await runCli(...command, ...urls, ...files)).toEqual([0, expect.any(String)]);
  }
  expect(await runCli("topics", ...urls, ...files.slice(0, 4))).toEqual([1, expect.stringContaining("--tls-key-path")]);
});

it.each([
  ["Token", "file:a", { file: resolve("a") }],
  ["Token", "file://a", { file: resolve("a") }],
  ["Tls", "tlsCertFile:a,tlsKeyFile:/b", { tlsCertFile: resolve("a"), tlsKeyFile: "/b" }],
  ["OAuth2", '{"issuerUrl":"https://localhost","privateKey":"file:a"}', { privateKey: resolve("a") }],
  ["OAuth2", '{"issuerUrl":"https://localhost","privateKey":"file:///a"}', { privateKey: "file:///a" }],
  ["OAuth2", '{"issuerUrl":"https://localhost","privateKey":"data:,{}"}', { privateKey: "data:,{}" }],
])("stores the parameters of Authentication%s with absolute paths: %s", async (plugin, given, stored) => {
  await context(
    "add",
    "x",
    "--admin-url",
    cluster.adminUrl,
    "--auth-plugin",
    `Authentication${plugin}`,
    "--auth-params",
    given,
  );
  const { authParams } = JSON.parse(readFileSync(join(config, "contexts/x.json"), "utf8"));
  expect(JSON.parse(authParams)).toMatchObject(stored);
});

it("suggests --dead-letter-topic to a role that may not list the namespace", async () => {
  const as = (token: string, ...args: string[]): Promise<[code: number, output: string]> =>
    runCli(...args, "--url", cluster.serviceUrl, "--admin-url", cluster.adminUrl, "--token", token);
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, authentication: tokenAuthentication(tokens.admin) });
  for (const topic of ["jobs", "jobs-s-DLQ"]) {
    await admin.subscriptions.create(topic, "s");
    await admin.topics.grant(topic, "app", ["consume", "produce"]);
  }
  const advice = ["--dead-letter-topic", "jobs-s-DLQ"];
  expect(await as(tokens.app, "dead-letters", "jobs", "s")).toEqual([1, expect.stringContaining(advice.join(" "))]);
  expect(await as(tokens.app, "dead-letters", "jobs", "s", ...advice)).toEqual([0, expect.stringContaining("No dead")]);
});
