import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { clusterSettingNames, resolveOptions } from "../../cluster/options/resolved-options.ts";
import { type CliOptions, parseCommandLine } from "../options.ts";
import { UNUSED_SETTINGS } from "./pulsar-settings.ts";

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "pulsewire-settings-"));
});
afterAll(() => rmSync(folder, { recursive: true }));

function fileWith(content: string | Uint8Array, name = "broker.conf"): string {
  const file = join(folder, name);
  writeFileSync(file, content);
  return file;
}

const byConfig = (...lines: string[]): Promise<CliOptions> =>
  parseCommandLine(["--config", fileWith(lines.join("\n"))]);

const byEnv = (...lines: string[]): Promise<CliOptions> =>
  parseCommandLine([], Object.fromEntries(lines.map((line) => `PULSAR_PREFIX_${line}`.split(/=(.*)/s))));

const bySet = (...lines: string[]): Promise<CliOptions> => parseCommandLine(lines.flatMap((line) => ["--set", line]));

describe.each([
  ["--config", byConfig],
  ["the environment", byEnv],
  ["--set", bySet],
])("settings by %s", (_, parse) => {
  it("take effect, including names and ports", async () => {
    const { cluster, warnings } = await parse(
      "maxProducersPerTopic=7",
      "managedLedgerDefaultMarkDeleteRateLimit=0.1",
      "journalSyncData=false",
      "webServicePort=0",
      "advertisedAddress=pulsar.example.com",
      "allowedOrigins=https://a.example.com, https://b.example.com",
    );
    const resolved = resolveOptions(cluster);
    expect(resolved).toMatchObject({
      httpPort: 0,
      port: 6650,
      advertisedAddress: "pulsar.example.com",
      allowedOrigins: ["https://a.example.com", "https://b.example.com"],
      settings: { maxProducersPerTopic: 7, managedLedgerDefaultMarkDeleteRateLimit: 0.1 },
      storage: { bookie: { journalSyncData: false } },
    });
    expect(warnings).toEqual([]);
  });

  it("print a warning if they exist in Pulsar but have no effect in this server", async () => {
    const { cluster, warnings } = await parse("numIOThreads=4", "bindAddress=10.0.0.1", "ledgerStorageClass=x");
    expect(warnings).toEqual([
      "These settings have no effect in this server: numIOThreads, bindAddress, ledgerStorageClass. " +
        "Only this machine can connect; to listen on bindAddress, add --host 10.0.0.1",
    ]);
    expect(cluster).toMatchObject({ host: "127.0.0.1", settings: {} });
  });

  it.each([
    ["authenticationEnabld=true", "authenticationEnabled"],
    ["authorisationEnabled=false", "authorizationEnabled"],
    ["AUTHENTICATION_ENABLED=true", "authenticationEnabled"],
    ["superUserRole=admin", "superUserRoles"],
    ["tlsRequireTrustedClientCert=true", "tlsRequireTrustedClientCertOnConnect"],
  ])("are rejected with a suggestion if they misspell a security setting: %s", async (line, nearest) => {
    await expect(parse(line)).rejects.toThrow(UsageError);
    await expect(parse(line)).rejects.toThrow(`nknown setting "${line.split("=")[0]}"; did you mean ${nearest}?`);
  });

  it("accept Java's spellings of values", async () => {
    const { cluster, warnings } = await parse(
      "allowAutoTopicCreation=FALSE ",
      "allowAutoTopicCreationType=Partitioned",
      "maxProducersPerTopic= +07\t",
      "diskUsageThreshold=0.99f",
      "subscriptionTypesEnabled=Shared, key_shared ,",
      "defaultNumPartitions=",
      "clusterName=east ",
      "keepAliveIntervalSeconds=0",
      "maxMessagePublishBufferSizeInMB=-1",
    );
    expect(warnings).toEqual([]);
    expect(resolveOptions(cluster)).toMatchObject({
      clusterName: "east",
      settings: {
        allowAutoTopicCreation: false,
        allowAutoTopicCreationType: "partitioned",
        maxProducersPerTopic: 7,
        subscriptionTypesEnabled: ["Shared", "Key_Shared"],
        defaultNumPartitions: 1,
        keepAliveIntervalSeconds: 2 ** 31 - 1,
        maxMessagePublishBufferSizeInMB: 2 ** 31 - 1,
      },
      storage: { bookie: { diskUsageThreshold: 0.99 } },
    });
  });

  it("of the broker's own clients and of its metadata store do not prevent the start", async () => {
    const lines = [
      "brokerClientAuthenticationPlugin=org.apache.pulsar.client.impl.auth.AuthenticationToken",
      "brokerClientAuthenticationParameters=token:secret",
      "brokerClientTlsEnabled=true",
      "brokerClient_memoryLimitBytes=1",
      "metadataStoreUrl=zk:localhost:2181",
      "functionsWorkerEnabled=true",
    ];
    const { warnings } = await parse(...lines, "tlsProtocols=TLSv1.3, TLSv1.2");
    const names = lines.map((line) => line.split("=")[0]).join(", ");
    expect(warnings).toEqual([`These settings have no effect in this server: ${names}`]);
  });

  it("get enough bookies for their ensemble", async () => {
    expect(resolveOptions((await parse("managedLedgerDefaultEnsembleSize=5")).cluster).bookies).toBe(5);
  });

  it.each([
    "openIDAllowedTokenIssuers=https://issuer.example.com",
    "saslJaasClientAllowedIds=.*",
    "sslFactoryPlugin=x.MyFactory",
    "strictAuthMethod=true",
    "tlsProtocols=TLSv1.3",
    "tokenSettingPrefix=my",
  ])("are rejected if they would protect a cluster but are not supported: %s", async (line) => {
    await expect(parse(line)).rejects.toThrow(UsageError);
    await expect(parse(line)).rejects.toThrow(`${line} is not supported`);
  });

  it.each(["tlsEnabled=true", "tlsRequireTrustedClientCertOnConnect=true", "brokerServicePortTls=6651"])(
    "are rejected if they require TLS without a certificate: %s",
    async (line) => {
      await expect(parse(line)).rejects.toThrow(/needs --set tlsCertificateFilePath/);
    },
  );

  it("that protect a cluster accept TRUE and reject unsupported values", async () => {
    await expect(parse("tlsRequireTrustedClientCertOnConnect=TRUE")).rejects.toThrow(
      /needs --set tlsCertificateFilePath/,
    );
    await expect(parse("tlsRequireTrustedClientCertOnConnect=yes")).rejects.toThrow(/must be true or false, not "yes"/);
    await expect(parse("brokerServicePort=")).rejects.toThrow(/closes the port without TLS, which is not supported/);
  });

  it.each([
    "numIOThreads=4authenticationEnabled=true",
    "anonymousUserRole=authenticationEnabled=true",
    "superUserRoles=a,tlsEnabled = true",
    "brokerClientAuthenticationParameters=tlsEnabled=true",
    "metadataStoreUrl=zk:localhost?a=1authorizationEnabled: true",
    "clusterName=east authenticationEnabled true",
    "plugin=1strictAuthMethod=true",
  ])("are rejected if their value hides a security setting: %s", async (line) => {
    await expect(parse(line)).rejects.toThrow(`no effect, because it is part of the value of ${line.split("=")[0]}.`);
  });

  it.each([
    'brokerClientAuthenticationParameters={"tlsKeyFilePath":"/k","tlsEnabled":true}',
    "brokerClientAuthenticationParameters=tlsCertificateFilePath:/c,tlsKeyFilePath:/k",
    "brokerClientTlsFactoryConfig=a=1, tlsProtocols=TLSv1.3",
    "metadataStoreUrl=etcd:localhost?tlsEnabled=true",
    "tokenSecretKey=/run/secrets/tokenSecretKey",
    "superUserRoles=proxyRoles,superUserRoles",
  ])("can have the name of a security setting in a parameter, a path or a role: %s", async (line) => {
    await expect(parse(line)).resolves.toMatchObject({ cluster: { port: 6650 } });
  });

  it("that disable a protection are accepted without a warning", async () => {
    const { warnings } = await parse(
      "authenticationEnabled=false",
      "superUserRoles=",
      "authorizationProvider=org.apache.pulsar.broker.authorization.PulsarAuthorizationProvider",
    );
    expect(warnings).toEqual([]);
  });
});

it("--set overrides the environment, which overrides the file", async () => {
  const file = fileWith("maxTenants=1\nmaxProducersPerTopic=1\nmaxConsumersPerTopic=1\nwebServicePort=1");
  const { cluster } = await parseCommandLine(["--config", file, "--set", "maxTenants=3", "--http-port", "3"], {
    PULSAR_PREFIX_maxTenants: "2",
    PULSAR_PREFIX_maxProducersPerTopic: " 2 ",
    PULSAR_PREFIX_webServicePort: "2",
    maxConsumersPerTopic: "2",
  });
  expect(cluster.settings).toEqual({ maxTenants: "3", maxProducersPerTopic: "2", maxConsumersPerTopic: "1" });
  expect(cluster.httpPort).toBe(3);
});

describe("a repeated option", () => {
  const byFiles = (first: string, second: string): Promise<CliOptions> =>
    parseCommandLine(["--config", fileWith(first, "a.conf"), "--config", fileWith(second, "b.conf")]);

  it("--config merges its files in order", async () => {
    const { cluster, warnings } = await byFiles("authenticationEnabled=true\nmaxTenants=1", "maxTenants=2");
    expect([cluster.settings, warnings]).toEqual([{ authenticationEnabled: "true", maxTenants: "2" }, []]);
  });

  it.each(["false", ""])("--config warns if a later file turns protection off with %j", async (off) => {
    const { warnings } = await byFiles("authenticationEnabled=true", `\nauthenticationEnabled=${off}`);
    expect(warnings).toEqual([
      expect.stringMatching(/b.conf:2: authenticationEnabled is turned off, although .*a.conf:1 sets it/),
    ]);
  });

  it("adds to --seed and --replicate, and replaces --data-dir and --clusters with a warning", async () => {
    const values = {
      seed: ["a", "a", "b"],
      replicate: ["t/a", "t/b,t/a"],
      "data-dir": ["x", "y"],
      clusters: ["e", "e,w"],
    };
    const args = Object.entries(values).flatMap(([option, all]) => all.map((value) => `--${option}=${value}`));
    expect(await parseCommandLine(args)).toMatchObject({
      seeds: ["a", "b"],
      regions: { regions: ["e", "w"], replicatedNamespaces: ["t/a", "t/b"] },
      cluster: { dataDir: "y" },
      warnings: [
        "--data-dir is repeated. The server uses y, and ignores x.",
        "--clusters is repeated. The server uses e,w, and ignores e.",
      ],
    });
  });
});

describe("a backslash in a file", () => {
  it.each([
    ["tokenSecretKey", "keys\\token.key"],
    ["tokenSecretKey", "keys\\new"],
    ["tokenPublicKey", "\\\\server\\share\\public.key"],
    ["tokenPublicKey", "\\\\?\\C:\\u1234"],
    ["basicAuthConf", "file:\\users\\.htpasswd"],
    ["tokenSecretKey", "\\tools\\rp"],
  ])("stays in a path: %s=%s", async (name, value) => {
    const { cluster, warnings } = await byConfig(`${name}=${value}`);
    expect([cluster.settings, warnings]).toEqual([{ [name]: value }, []]);
  });

  it.each([
    ["superUserRoles", "CORP\\admin", "CORP\\admin", "keeps its backslash here, but not in Pulsar"],
    ["proxyRoles", "CORP\\\\a,\\\n  CORP\\tom", "CORP\\a,CORP\\tom", "keeps its backslash"],
    ["anonymousUserRole", "CORP\\ulla", "CORP\\ulla", "keeps its backslash"],
    ["tokenAudience", "CORP\\news", "CORP\\news", "keeps its backslash"],
    ["superUserRoles", "CORP\\u00411", "CORPA1", "has \\u and four digits"],
    ["superUserRoles", "a\\@b", "a@b", "loses a backslash"],
    ["tokenSecretKey", "file:///etc/a\\-b", "file:///etc/a-b", "loses a backslash"],
    ["internalListenerName", "a\\b", "ab", "loses a backslash"],
  ])("causes a warning if it is ambiguous: %s=%s", async (name, written, value, problem) => {
    const { cluster, warnings } = await byConfig("", `${name}=${written}`);
    expect(cluster.settings).toEqual({ [name]: value });
    expect(warnings).toEqual([expect.stringContaining(`broker.conf:2: ${name} ${problem}`)]);
  });

  it.each([
    ["superUserRoles", "CORP\\\\admin,\\tb\\n,\\r\\nc", "CORP\\admin,\tb\n,\r\nc"],
    ["tokenSecretKey", "C\\:\\\\my\\ keys\\\\t.key", "C:\\my keys\\t.key"],
    ["tokenSecretKey", "\\\\\\\\server\\\\t.key", "\\\\server\\t.key"],
    ["tokenSecretKey", `${"A".repeat(76)}\\nAA\\=\\=`, `${"A".repeat(76)}\nAA==`],
    ["tokenPublicKey", "data:;base64,AA\\nAA", "data:;base64,AA\nAA"],
  ])("is an escape in a value that is written for Java: %s=%s", async (name, written, value) => {
    const { cluster, warnings } = await byConfig(`${name}=${written}`);
    expect([cluster.settings, warnings]).toEqual([{ [name]: value }, []]);
  });

  it.each([
    ["journalDirectory=C:\\data\\", "authenticationEnabled=true"],
    ["journalDirectory=\\", "  tlsEnabled: true"],
    ["journalDirectory=data\\", "superUserRoles admin"],
  ])("prevents the start if it swallows a security setting: %s %s", async (...lines) => {
    await expect(byConfig("", ...lines, "journalDirectory=later")).rejects.toThrow(
      /broker.conf:2: \w+ has no effect, because it is part of the value of journalDirectory. Remove the backslash/,
    );
  });

  it("causes a warning if it swallows another setting", async () => {
    const { warnings } = await byConfig("tokenSecretKey=C:\\data\\", "maxTenants=1");
    expect(warnings).toEqual([expect.stringMatching(/conf:1: tokenSecretKey ends with a backslash.* maxTenants /)]);
  });
});

describe("an unknown name", () => {
  it("is printed in part if it is very long", async () => {
    expect((await byConfig("a".repeat(100_000))).warnings).toEqual([expect.stringMatching(/"a{160}…"$/)]);
  });

  it("prevents the start if it misspells a security setting after thousands of others", async () => {
    const others = Array.from({ length: 5000 }, (_, index) => `pluginSetting${index}=1`);
    await expect(byConfig(...others, "tlsEnabld=true")).rejects.toThrow(/conf:5001: .* did you mean tlsEnabled\?/);
  });

  it.each([
    ["maxProducerPerTopic=1", 'Unknown setting "maxProducerPerTopic"; did you mean maxProducersPerTopic?'],
    ["numIoThread=1", 'Unknown setting "numIoThread"; did you mean numIOThreads?'],
    ["xyzzy=1", 'Unknown setting "xyzzy"'],
  ])("is an error in --set: %s", async (line, message) => {
    await expect(bySet(line)).rejects.toThrow(new UsageError(message));
  });

  it("is a warning in a file and in the environment", async () => {
    expect(
      (await byConfig("# A comment", "maxProducerPerTopic=1", "brokerservicePort=1", "constructor=")).warnings,
    ).toEqual([
      expect.stringMatching(
        /broker.conf:2: ignoring the unknown setting "maxProducerPerTopic"; did you mean maxProducersPerTopic\?$/,
      ),
      expect.stringMatching(/broker.conf:3: .* did you mean brokerServicePort\?$/),
      expect.stringMatching(/broker.conf:4: ignoring the unknown setting "constructor"$/),
    ]);
    expect((await byEnv("maxTenant=1")).warnings).toEqual([
      'PULSAR_PREFIX_maxTenant: ignoring the unknown setting "maxTenant"; did you mean maxTenants?',
    ]);
  });

  it("is only counted after the tenth", async () => {
    const { warnings } = await byConfig(...Array.from({ length: 13 }, (_, index) => `x${index}=1`));
    expect(warnings.slice(10)).toEqual(["3 more settings are unknown."]);
  });

  it.each(['"authenticationEnabled": true', "PULSAR_PREFIX_tlsEnabled=true", "enableAuth=true"])(
    "prevents the start if it may stand for protection: %s",
    async (line) => {
      await expect(byConfig(line)).rejects.toThrow(/broker.conf:1: unknown setting .* does not start/);
    },
  );
});

describe("a configuration file", () => {
  it("is parsed like Java's properties", async () => {
    const { cluster, warnings } = await byConfig(
      "! A comment in C:\\",
      " maxTenants = 1 \rmaxProducersPerTopic: 2\r",
      "authenticationEnabled true",
      "superUserRoles=a,\\\r\n   b",
      "anonymousUserRole=team\\:ren\\u00e9",
      "tokenSecretKey=C:\\keys\\new.key",
      "tokenPublicKey=C:\\\\keys\\\\new.key",
      "=x",
    );
    expect(warnings).toEqual([]);
    expect(cluster.settings).toEqual({
      maxTenants: "1",
      maxProducersPerTopic: "2",
      authenticationEnabled: "true",
      superUserRoles: "a,b",
      anonymousUserRole: "team:rené",
      tokenSecretKey: "C:\\keys\\new.key",
      tokenPublicKey: "C:\\keys\\new.key",
    });
  });

  it.each([
    ["\ufeff", "utf8"],
    ["\ufeff", "utf16le"],
  ] as const)("is read in each encoding: %j %s", async (mark, encoding) => {
    const file = fileWith(Buffer.from(`${mark}anonymousUserRole=rené\r\n`, encoding));
    expect((await parseCommandLine(["--config", file])).cluster.settings).toEqual({ anonymousUserRole: "rené" });
  });

  it.each([
    [", line 1 is not UTF-8 text", Buffer.from([0x50, 0x4b, 3, 4, 0, 0])],
    [" is larger than 4 MB", Buffer.alloc(5 * 2 ** 20, "#")],
  ])("is rejected with the cause: broker.conf%s", async (cause, content) => {
    await expect(parseCommandLine(["--config", fileWith(content)])).rejects.toThrow(`broker.conf${cause}`);
  });

  it("with Pulsar's defaults causes one short warning, and does not open the server to the network", async () => {
    const lines = [...UNUSED_SETTINGS].map(([name, [byDefault = ""]]) => `${name}=${byDefault}`);
    const { cluster, warnings } = await byConfig(
      ...lines,
      "managedLedgerCacheEvictionFrequency=100.0",
      "ledgerStorageClass=org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage",
      "enableBusyWait=true",
    );
    expect(cluster.host).toBe("127.0.0.1");
    expect(warnings).toEqual([
      `${lines.filter((line) => !line.endsWith("=")).length} settings have no effect in this server. ` +
        "These differ from Pulsar's default: enableBusyWait. " +
        "Only this machine can connect; to listen on bindAddress, add --host 0.0.0.0",
    ]);
  });

  it("can mention security settings in comments", async () => {
    const lines = ["#tlsEnabled=true", "# Needs authenticationEnabled=true", "# PULSAR_PREFIX_tlsEnabled=true"];
    expect((await byConfig(...lines)).warnings).toEqual([]);
  });

  it("causes no advice about bindAddress if --host is given", async () => {
    const { warnings } = await parseCommandLine(["--config", fileWith("bindAddress=0.0.0.0"), "--host", "0.0.0.0"]);
    expect(warnings).toEqual([]);
  });

  it.each([
    ["maxProducersPerTopic", "-1", "0"],
    ["maxMessageSize", "2147483647", "1073741824"],
    ["allowAutoTopicCreation", "yes", "false"],
    ["journalSyncData", "off", "false"],
  ])("can have a value that only Pulsar accepts: %s=%s", async (name, value, used) => {
    const { cluster, warnings } = await byConfig(`${name}=${value}`);
    expect(cluster.settings).toEqual({ [name]: used });
    expect(warnings).toEqual([expect.stringContaining(`not "${value}". The server uses ${used}.`)]);
  });

  it.each([
    "advertisedListeners=pulsar://127.0.0.1:6650",
    "loadManagerClassName=com.example.OwnLoadManager",
    "managedLedgerOffloadDriver=aliyun-oss",
    "schemaCompatibilityStrategy=UNDEFINED",
  ])("can have a value without an effect: %s", async (line) => {
    const { cluster, warnings } = await byConfig(line);
    expect(cluster.settings).toEqual({});
    expect(warnings).toEqual([`These settings have no effect in this server: ${line.split("=")[0]}`]);
  });

  it.each([
    ["journalSyncData=true # must stay on", 'journalSyncData must be true or false, not "true # must stay on"'],
    ["brokerDeduplicationEnabled=yes", 'brokerDeduplicationEnabled must be true or false, not "yes"'],
    ["managedLedgerDefaultAckQuorum=0", "managedLedgerDefaultAckQuorum must be an integer from 1"],
    ["# The endauthenticationEnabled=true", "authenticationEnabled has no effect, because it is joined to a comment"],
    ["#numIOThreads=tlsEnabled=true", "tlsEnabled has no effect, because it is joined to a comment"],
    ["export tlsEnabled=true", "tlsEnabled has no effect, because it is part of the value of export. Remove the word"],
    ["maxTenants=many", 'maxTenants must be an integer from 0 to 2147483647, not "many"'],
    ["authenticationEnabled=true # for now", 'authenticationEnabled must be true or false, not "true # for now"'],
  ])("is rejected with the line of an invalid value: %s", async (line, message) => {
    await expect(byConfig("", line)).rejects.toThrow(`broker.conf:2: ${message}`);
  });
});

it("no setting of this server is listed as having no effect", () => {
  expect(clusterSettingNames().filter((name) => UNUSED_SETTINGS.has(name))).toEqual([]);
});
