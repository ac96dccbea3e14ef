import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, expect, it } from "vitest";
import { resolveOptions } from "../../cluster/options/resolved-options.ts";
import { parseCommandLine } from "../options.ts";
import { standaloneFile } from "./standalone-file.ts";
import { standaloneStart } from "./standalone-start.ts";

const folder = mkdtempSync(join(tmpdir(), "pulsewire-standalone-"));
afterAll(() => rmSync(folder, { recursive: true }));

async function started(text: string, flags: string[] = [], env: NodeJS.ProcessEnv = {}) {
  const file = join(folder, "standalone.conf");
  writeFileSync(file, text);
  const { args, fileSettings, hints, notes } = await standaloneStart(flags, { PULSAR_STANDALONE_CONF: file, ...env });
  // The file must not be read again.
  rmSync(file);
  const { cluster, warnings } = await parseCommandLine(args, {}, fileSettings);
  return { ...resolveOptions(cluster), warnings, hints, notes };
}

it("starts from the image's file without a warning, and with Pulsar's defaults", async () => {
  const options = await started(standaloneFile(), ["--in-container", "-nfw", "-nss"]);
  expect(options).toMatchObject({ host: "0.0.0.0", bookies: 1, port: 6650, httpPort: 8080, warnings: [], notes: [] });
  expect(options.allowedHosts).toContain("*");
  expect(options.settings).toEqual({
    ...resolveOptions({ bookies: 1 }).settings,
    transactionCoordinatorEnabled: false,
    brokerDeleteInactiveTopicsEnabled: true,
  });
});

it("syncs the journal with the image's file", async () => {
  expect(standaloneFile()).toContain("\njournalSyncData=true\n");
  const { storage } = await started(standaloneFile());
  expect(storage.bookie?.journalSyncData).not.toBe(false);
});

it("takes the defaults of a chosen version despite the image's file", async () => {
  const { settings } = await started(standaloneFile(), ["--pulsar-version", "3.2"]);
  expect(settings).toMatchObject({
    pulsarVersion: "3.2",
    acknowledgmentAtBatchIndexLevelEnabled: false,
    webSocketServiceEnabled: true,
  });
  expect((await started("pulsarVersion=4.0.3")).settings.pulsarVersion).toBe("4.0");
  await expect(started("", ["--pulsar-version", "3.1"])).rejects.toThrow("must be one of 2.10, 3.0, 3.2, 4.0");
});

it("stays private outside a container", async () => {
  const options = await started(standaloneFile());
  expect(options).toMatchObject({ host: "127.0.0.1", allowedHosts: [], warnings: [] });
  expect(options.hints).toEqual([expect.stringContaining("add --host 0.0.0.0")]);
});

it("merges several configuration files in order", async () => {
  const base = join(folder, "base.conf");
  writeFileSync(base, "maxTenants=4\nmaxNamespacesPerTenant=5");
  const { settings } = await started("maxTenants=6", ["-c", base, "-c", join(folder, "standalone.conf")]);
  expect(settings).toMatchObject({ maxTenants: 6, maxNamespacesPerTenant: 5 });
});

it("prefers the file to its own defaults", async () => {
  const text = "bindAddress=127.0.0.1\nallowedHosts=a.example\ntransactionCoordinatorEnabled=true";
  const options = await started(`${text}\nmanagedLedgerDefaultEnsembleSize=2`, ["--in-container"]);
  expect(options).toMatchObject({ host: "127.0.0.1", allowedHosts: ["a.example"], bookies: 2 });
  expect(options.settings.transactionCoordinatorEnabled).toBe(true);
});

it("prefers flags to the file", async () => {
  const flags = ["-a", "pulsar", "--num-bookies", "4", "--port", "0", "--bookkeeper-dir", folder];
  expect(await started("advertisedAddress=other\nbrokerServicePort=7000", flags)).toMatchObject({
    advertisedAddress: "pulsar",
    bookies: 4,
    port: 0,
  });
});

it("prefers --set to the file", async () => {
  const { settings } = await started("maxProducersPerTopic=1", ["--set", "maxProducersPerTopic=2"]);
  expect(settings.maxProducersPerTopic).toBe(2);
});

it("names missing files by their absolute paths", async () => {
  await expect(started("", ["-c", "missing.conf"])).rejects.toThrow(resolve("missing.conf"));
  await expect(started("tlsCertificateFilePath=a.pem\ntlsKeyFilePath=a.pem")).rejects.toThrow(resolve("a.pem"));
  const stores = "tlsEnabledWithKeyStore=true\ntlsKeyStore=a.p12\ntlsKeyStoreType=PKCS12";
  await expect(started(stores)).rejects.toThrow(resolve("a.p12"));
});

it.each(["authenticationEnabled", "authorizationEnabled"])("rejects %s if it had no line to replace", async (name) => {
  await expect(started("", [], { [name]: "true" })).rejects.toThrow(`The variable ${name} has no effect`);
  expect(await started("", ["-nfw"], { [name]: "false" })).toMatchObject({ notes: [] });
});

it("names security variables without a prefix that were not applied", async () => {
  const env = { authenticationEnabled: "true", superUserRoles: "admin", proxyRoles: "proxy" };
  const { notes } = await started("authenticationEnabled=false\nproxyRoles=proxy", ["-nfw"], env);
  expect(notes).toEqual([expect.stringContaining("no effect: authenticationEnabled, superUserRoles. ")]);
});

it("finds the password file in the options of Java", async () => {
  const { settings } = await started("", [], { PULSAR_EXTRA_OPTS: '-Xmx1g -Dpulsar.auth.basic.conf=/conf/users"' });
  expect(settings.basicAuthConf).toBe("/conf/users");
});

it("names variables that were not applied, and data of Pulsar", async () => {
  mkdirSync(join(folder, "standalone", "bookkeeper"), { recursive: true });
  const env = { PULSAR_PREFIX_maxProducersPerTopic: "7", PULSAR_PREFIX_clusterName: "dev " };
  const { notes, settings } = await started("clusterName=dev", ["-nfw", "--bookkeeper-dir", folder], env);
  expect(settings.maxProducersPerTopic).toBe(0);
  expect(notes).toEqual([
    expect.stringContaining("no effect: PULSAR_PREFIX_maxProducersPerTopic. "),
    expect.stringContaining("contains data of Apache Pulsar"),
  ]);
});
