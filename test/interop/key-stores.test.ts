// Starts the server with key stores that Java's keytool and OpenSSL have written.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startCluster } from "@pulsewire/server";
import { afterAll, beforeAll, expect, it } from "vitest";
import { parseCommandLine } from "../../packages/server/src/cli/options.ts";
import { runSync } from "../support/program.ts";

const PASSWORD = "changeit";
const folder = mkdtempSync(join(tmpdir(), "pulsewire-stores-"));
const text = (name: string): string => readFileSync(join(folder, name), "utf8");
const run = (line: string): void => {
  const [program = "", ...args] = line.split(" ");
  runSync(program, args, { cwd: folder });
};
const keytool = (line: string): void => run(`keytool -J-XX:TieredStopAtLevel=1 -noprompt ${line}`);

function certify(name: string, algorithm: "rsa" | "ec", issuer?: string): void {
  const key = algorithm === "rsa" ? "rsa:2048" : "ec -pkeyopt ec_paramgen_curve:P-256";
  const signed = issuer === undefined ? "" : ` -CA ${issuer}.pem -CAkey ${issuer}.key`;
  run(
    `openssl req -x509 -newkey ${key} -nodes -days 2 -subj /CN=${name} -keyout ${name}.key -out ${name}.pem${signed}`,
  );
}

beforeAll(() => {
  certify("root", "ec");
  certify("servers", "rsa", "root");
  certify("clients", "ec", "root");
  certify("rsa", "rsa", "servers");
  certify("ec", "ec", "servers");
  certify("admin", "ec", "clients");
  certify("sibling", "ec", "servers");
  certify("stranger", "ec");
  writeFileSync(join(folder, "chain.pem"), text("root.pem") + text("servers.pem"));
  const exported = `openssl pkcs12 -export -passout pass:${PASSWORD}`;
  for (const name of ["rsa", "ec"])
    run(`${exported} -in ${name}.pem -inkey ${name}.key -certfile chain.pem -out ${name}.p12`);
  run(`${exported} -legacy -in rsa.pem -inkey rsa.key -certfile chain.pem -out legacy.p12`);
  run(`${exported} -nokeys -in clients.pem -out openssl-trust.p12`);
  const passwords = `-srcstorepass ${PASSWORD} -deststorepass ${PASSWORD}`;
  keytool(`-importkeystore -srckeystore rsa.p12 -destkeystore rsa.jks -deststoretype JKS ${passwords}`);
  keytool(`-importcert -file clients.pem -keystore trust.jks -storetype JKS -storepass ${PASSWORD}`);
  writeFileSync(join(folder, "both.p12"), readFileSync(join(folder, "ec.p12")));
  keytool(`-importcert -alias clients -file clients.pem -keystore both.p12 -storepass ${PASSWORD}`);
  writeFileSync(join(folder, "short.jks"), readFileSync(join(folder, "rsa.jks")).subarray(0, 500));
});
afterAll(() => rmSync(folder, { recursive: true }));

function parse(keys: string, trusted: string | undefined, ...more: string[]): ReturnType<typeof parseCommandLine> {
  const settings = [
    "tlsEnabledWithKeyStore=true",
    `tlsKeyStore=${join(folder, keys)}`,
    `tlsKeyStorePassword=${PASSWORD}`,
    ...(trusted === undefined ? [] : [`tlsTrustStore=${join(folder, trusted)}`, `tlsTrustStorePassword=${PASSWORD}`]),
    "authenticationEnabled=true",
    "authenticationProviders=org.apache.pulsar.broker.authentication.AuthenticationProviderTls",
    ...more,
  ];
  return parseCommandLine(
    settings.flatMap((setting) => ["--set", setting]),
    {},
  );
}

/** Returns the clients that the server accepts. Each verifies the server's chain up to the root. */
async function accepted({ cluster: options }: Awaited<ReturnType<typeof parse>>): Promise<string[]> {
  await using cluster = await startCluster({ ...options, port: 0, httpPort: 0, tlsPort: 0, httpsPort: 0 });
  const names: string[] = [];
  for (const name of ["admin", "sibling", "stranger", "none"]) {
    const identity = name === "none" ? {} : { cert: text(`${name}.pem`), key: text(`${name}.key`) };
    const tls = { ca: text("root.pem"), verifyHostname: false, ...identity };
    const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrlTls as string, tls });
    if (await admin.tenants.list().catch(() => undefined)) names.push(name);
  }
  return names;
}

it.each([
  ["rsa.jks", "trust.jks"],
  ["rsa.p12", "openssl-trust.p12"],
  ["legacy.p12", "trust.jks"],
  ["both.p12", "both.p12"],
])("the server has the key in %s, and trusts only the authority in %s", async (keys, trusted) => {
  const options = await parse(keys, trusted);
  expect([await accepted(options), options.warnings]).toEqual([["admin"], []]);
});

it("the server trusts no client without a trust store, and says so", async () => {
  const options = await parse("ec.p12", undefined);
  expect([await accepted(options), options.warnings]).toEqual([[], [expect.stringContaining("rejects all clients")]]);
});

it("the server trusts any certificate with tlsAllowInsecureConnection, and says so", async () => {
  const options = await parse("ec.p12", undefined, "tlsAllowInsecureConnection=true");
  expect(await accepted(options)).toEqual(["admin", "sibling", "stranger"]);
  expect(options.warnings).toEqual([expect.stringContaining("any client can choose its role")]);
});

it("the server can require a certificate that it does not verify", async () => {
  const settings = ["tlsAllowInsecureConnection=true", "tlsRequireTrustedClientCertOnConnect=true"];
  const options = await parse("ec.p12", undefined, ...settings, "authenticationEnabled=false");
  expect(await accepted(options)).toEqual(["admin", "sibling", "stranger"]);
});

it.each([
  ["rsa.jks", "tlsKeyStorePassword=wrong", "is damaged, or tlsKeyStorePassword is wrong"],
  ["rsa.p12", "tlsKeyStorePassword=wrong", "is damaged, or tlsKeyStorePassword is wrong"],
  ["rsa.p12", "tlsKeyStorePassword=", "needs tlsKeyStorePassword"],
  ["rsa.jks", "tlsKeyStorePassword=", "has no key that tlsKeyStorePassword opens"],
  ["trust.jks", "tlsKeyStoreType=JKS", "has no key with a certificate"],
  ["short.jks", "tlsKeyStoreType=JKS", "cannot be read: it ends too early"],
  ["rsa.pem", "tlsKeyStoreType=PKCS12", "must be a JKS or PKCS12 file, but is in PEM format"],
  ["rsa.jks", "tlsKeyStoreType=JCEKS", 'tlsKeyStoreType must be JKS or PKCS12, not "JCEKS"'],
  ["rsa.jks", "tlsEnabledWithKeyStore=yes", "tlsEnabledWithKeyStore must be true or false"],
  ["rsa.jks", "tlsRequireTrustedClientCertOnConnect=true", "needs --set tlsTrustStore=FILE"],
])("the server does not start with %s and %s", async (keys, setting, problem) => {
  await expect(parse(keys, undefined, setting)).rejects.toThrow(problem);
});
