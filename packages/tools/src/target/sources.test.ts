import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import dotProperties from "dot-properties";
import * as fc from "fast-check";
import { afterAll, expect, it } from "vitest";
import { Contexts } from "./contexts.ts";
import { fromClientConf, fromEnvironment, SETTINGS } from "./sources.ts";

const folder = mkdtempSync(join(tmpdir(), "pulsewire-sources-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** The names in Pulsar's `client.conf`. It has none for a token. */
const IN_CONF = {
  url: "brokerServiceUrl",
  adminUrl: "webServiceUrl",
  authPlugin: "authPlugin",
  authParams: "authParams",
  tlsTrustCertPath: "tlsTrustCertsFilePath",
  tlsCertPath: "tlsCertificateFilePath",
  tlsKeyPath: "tlsKeyFilePath",
  tlsAllowInsecure: "tlsAllowInsecureConnection",
  tlsEnableHostnameVerification: "tlsEnableHostnameVerification",
  proxyServiceUrl: "proxyServiceUrl",
};

const piece = fc.constantFrom(..."\\:=#!\"' ü😀", "\\n", " #", "x".repeat(70));
const values = Object.entries(SETTINGS).map(([key, { type }]) => {
  if (type === "boolean") return [key, fc.boolean()];
  if (/url$/i.test(key)) return [key, fc.nat(9).map((port) => `pulsar://${key}:${port}`)];
  return [key, fc.array(piece, { maxLength: 4 }).map((pieces) => `${key}${pieces.join("")}.`)];
});
const all = fc.record(Object.fromEntries(values), { requiredKeys: ["url"] });

it("reads each setting back from the environment and from a client.conf", async () => {
  const property = fc.property(all, async (settings) => {
    const entries = Object.entries(settings);
    const variables = entries.map(([key, value]) => [
      `PULSEWIRE_${key.split(/(?=[A-Z])/).join("_")}`.toUpperCase(),
      `${value}`,
    ]);
    expect(fromEnvironment(Object.fromEntries(variables)).settings).toEqual(settings);

    const known = entries.filter(([key]) => !key.startsWith("token"));
    const path = join(folder, "client.conf");
    writeFileSync(path, dotProperties.stringify(known.map(([key, value]) => [IN_CONF[key], `${value}`])));
    expect((await fromClientConf("--client-conf", path)).settings).toEqual(Object.fromEntries(known));
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
});

it("keeps the settings of contexts apart whose names start alike", async () => {
  const names = ["a", "a.json", "ab"];
  const property = fc.property(fc.tuple(all, all, all), fc.nat(2), (stored, removed) => {
    const contexts = new Contexts({ PULSEWIRE_CONFIG_DIR: folder });
    for (const [i, name] of names.entries()) contexts.write(name, stored[i]);
    contexts.use("ab");
    contexts.remove(names[removed]);
    const read = contexts.names().map((name) => [name, contexts.read(name).settings]);
    expect(read).toEqual(names.map((name, i) => [name, stored[i]]).toSpliced(removed, 1));
    expect(contexts.current()).toBe(removed === 2 ? undefined : "ab");
  });
  await fc.assert(property, { seed: 1, numRuns: 3 });
});
