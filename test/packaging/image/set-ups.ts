// The commands, environments and waits with which public projects run apachepulsar/pulsar. Keys, certificates and
// configuration files are our own.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { basicAuthentication, tokenAuthentication } from "@pulsewire/client";
import { SignJWT } from "jose";
import {
  ADDRESS,
  admin,
  bash,
  type Environment,
  exec,
  publish,
  publishedRoundTrip,
  Running,
  roundTrip,
  setting,
  sh,
} from "./container.ts";

/** Replays one container. Each has namespaces of its own. */
export type Replay = () => Promise<void>;

const APPLY = "bin/apply-config-from-env.py conf/standalone.conf";
const TESTCONTAINERS = bash(
  "/pulsar/bin/apply-config-from-env.py /pulsar/conf/standalone.conf && bin/pulsar standalone --no-functions-worker -nss",
);
const COORDINATORS = "/admin/v2/persistent/pulsar/system/transaction_coordinator_assign/partitions";
const PROVIDER = "org.apache.pulsar.broker.authentication.AuthenticationProvider";
const PLUGIN = "org.apache.pulsar.client.impl.auth.Authentication";
const JAVA_MEMORY = { PULSAR_MEM: " -Xms512m -Xmx512m -XX:MaxDirectMemorySize=1g" };

const publishedAdminUrl = async (): Promise<string> => `http://${(await publish(8080)).authority}`;
const withToken = (token: string) => ({ authentication: tokenAuthentication(token.trim()) });
const rejectsStrangers = () => assert.rejects(publishedRoundTrip(), { code: "AuthenticationError" });

async function testcontainers(environment: Environment, logLine?: string): Promise<void> {
  const { PULSAR_PREFIX_clusterName: cluster = "standalone", PULSAR_PREFIX_transactionCoordinatorEnabled: flag } =
    environment;
  const [pulsar, url] = [new Running(TESTCONTAINERS, environment), await publishedAdminUrl()];
  await pulsar.answers(`${url}/admin/v2/clusters`, { body: `["${cluster}"]` });
  if (logLine !== undefined) await pulsar.logs(logLine);
  if (flag !== undefined) await pulsar.answers(`${url}${COORDINATORS}`);
  else await assert.rejects(publishedRoundTrip({}, { topic: "other", inTransaction: true }), /disabled/);
  await publishedRoundTrip({}, { inTransaction: flag !== undefined });
}

/** Starts the container as Testcontainers for .NET does: it copies the script into the running container. */
async function dotnet(lines: readonly string[], environment: Environment = {}): Promise<Running> {
  const script = "/testcontainers.sh";
  const pulsar = new Running(sh(`while [ ! -f ${script} ]; do sleep 0.1; done; ${script}`), environment);
  const start = "bin/pulsar standalone --no-functions-worker --no-stream-storage";
  writeFileSync(`${script}.new`, ["#!/bin/bash", ...lines, start].join("\n"), { mode: 0o755 });
  await exec(["mv", `${script}.new`, script]);
  return pulsar;
}

/** Returns the commands that change settings with sed, and then start the server. */
const withSed = (settings: Environment, last: string): string[] =>
  bash(
    [
      ...Object.entries(settings).map(([key, value]) => `sed -i 's#^${key}=.*#${key}=${value}#' conf/standalone.conf`),
      `sed -i '/^${last.split("=")[0]}=.*/d' conf/standalone.conf`,
      `echo '${last}' >> conf/standalone.conf`,
      "bin/pulsar standalone -nfw -nss",
    ].join("\n"),
  );

/** A complete file in the style of older versions, with names that Pulsar has since removed. */
const OWN_FILE = `zookeeperServers=
globalZookeeperServers=
brokerServicePort=6650
webServicePort=8080
bindAddress=0.0.0.0
advertisedAddress=localhost
clusterName=standalone
clientLibraryVersionCheckAllowUnversioned=true
statusFilePath=/usr/local/apache/htdocs
authenticationEnabled=false
authenticationProviders=false
brokerClientAuthenticationPlugin=
brokerClientTlsEnabled=false
bookkeeperClientSpeculativeReadTimeoutInMillis=0
managedLedgerDefaultEnsembleSize=1
managedLedgerDefaultWriteQuorum=1
managedLedgerDefaultAckQuorum=1
managedLedgerCacheSizeMB=1024
loadBalancerPlacementStrategy=weightedRandomSelection
loadBalancerNamespaceBundleSplitIntervalMinutes=15
maxUnackedMessagesPerConsumer=49000
`;

/** The containers of each set-up. */
export const SET_UPS: Record<string, Record<string, Replay>> = {
  "Testcontainers for Java": {
    default: () => testcontainers({}),
    "with transactions and a cluster name": () =>
      testcontainers({ PULSAR_PREFIX_clusterName: "tc-cluster", PULSAR_PREFIX_transactionCoordinatorEnabled: "true" }),
  },
  "Testcontainers for Go": {
    "with transactions": () =>
      testcontainers(
        { PULSAR_PREFIX_transactionCoordinatorEnabled: "true" },
        "Successfully updated the policies on namespace public/default",
      ),
  },
  "Testcontainers for .NET": {
    async default() {
      await (await dotnet([])).answers(`${await publishedAdminUrl()}/admin/v2/namespaces/public/default`);
      await publishedRoundTrip();
    },
    async "with authentication"() {
      const lines = (apply: string) => [
        "bin/pulsar tokens create-secret-key --output secret.key",
        "token=$(bin/pulsar tokens create --secret-key $PULSAR_PREFIX_tokenSecretKey --subject $superUserRoles)",
        "export brokerClientAuthenticationParameters=token:$token CLIENT_PREFIX_authParams=token:$token",
        APPLY,
        `${apply} CLIENT_PREFIX_ conf/client.conf`,
      ];
      const older = "bin/apply-config-from-env-with-prefix.py CLIENT_PREFIX_ conf/client.conf";
      const pulsar = await dotnet([...lines("bin/apply-config-from-env.py --prefix"), older], {
        authenticateOriginalAuthData: "false",
        authenticationEnabled: "true",
        authorizationEnabled: "true",
        authenticationProviders: `${PROVIDER}Token`,
        brokerClientAuthenticationPlugin: `${PLUGIN}Token`,
        superUserRoles: "test-user",
        CLIENT_PREFIX_authPlugin: `${PLUGIN}Token`,
        PULSAR_PREFIX_authenticationRefreshCheckSeconds: "5",
        PULSAR_PREFIX_tokenSecretKey: "file:///pulsar/secret.key",
      });
      const create = "bin/pulsar tokens create --secret-key /pulsar/secret.key --subject test-user --expiry-time 3600s";
      let token = "";
      await pulsar.until("token", async () => (token = await exec(create.split(" "))));
      const headers = { authorization: `Bearer ${token.trim()}` };
      await pulsar.answers(`${await publishedAdminUrl()}/admin/v2/namespaces/public/default`, { headers });
      await publishedRoundTrip(withToken(token));
      await rejectsStrangers();
      assert.equal(await admin("brokers healthcheck"), "ok\n");
      await pulsar.healthy();
      assert.doesNotMatch(pulsar.stdout + pulsar.stderr, /eyJ/, "a token is in the log");
      assert.doesNotMatch(pulsar.stderr, /not found|Cannot/);
    },
  },
  "Testcontainers for Rust": {
    async "with a setting and admin commands"() {
      const environment = { PULSAR_PREFIX_allowAutoTopicCreation: "false" };
      const pulsar = new Running(sh(`${APPLY} && bin/pulsar standalone`), environment);
      await pulsar.logs("messaging service is ready");
      assert.match(pulsar.stdout, /HTTP Service started at.*messaging service is ready/s);
      const topic = "persistent://test/test-ns/test-topic";
      for (const line of ["tenants create test", "namespaces create test/test-ns", `topics create ${topic}`]) {
        await admin(line);
      }
      await publishedRoundTrip({}, { topic });
      await assert.rejects(publishedRoundTrip(), { code: "TopicNotFound" });
    },
  },
  "streamnative/pulsar-rs": {
    async "with variables that no script applies"() {
      const pulsar = new Running(["bin/pulsar", "standalone"], {
        CI: "true",
        PULSAR_PREFIX_advertisedAddress: "127.0.0.1",
        PULSAR_PREFIX_advertisedListeners: "pulsar://127.0.0.1:6650",
        PULSAR_PREFIX_brokerServicePort: "6650",
        PULSAR_PREFIX_webServicePort: "8080",
      });
      await pulsar.until("port", () => exec(bash(`echo > /dev/tcp/${ADDRESS}/6650`)).then(() => true));
      await pulsar.answers(`http://${ADDRESS}:8080/admin/v2/brokers/health`);
      await publishedRoundTrip();
      assert.match(pulsar.stderr, /PULSAR_PREFIX_advertisedListeners.*apply-config-from-env/);
    },
  },
  "spring-projects/spring-pulsar": {
    async default() {
      const pulsar = new Running(["bin/pulsar", "standalone", "--advertised-address", "localhost"]);
      await pulsar.answers(`${await publishedAdminUrl()}/admin/v2/clusters`);
      await publishedRoundTrip();
    },
  },
  "CleverCloud/pulsar4s": {
    async default() {
      const command = bash(`${APPLY} && bin/pulsar standalone --advertised-address standalone`);
      await new Running(command, { BOOKIE_MEM: JAVA_MEMORY.PULSAR_MEM }).answers("http://standalone:8080/metrics/");
      await publishedRoundTrip();
      await roundTrip({ serviceUrl: "http://standalone:8080" }, { topic: "over-http" });
    },
  },
  "polyzos/pulsar-flink-stateful-streams": {
    async default() {
      const flags = { systemTopicEnabled: "true", topicLevelPoliciesEnabled: "true" };
      const environment = { ...JAVA_MEMORY, ...flags, transactionCoordinatorEnabled: "true" };
      await new Running(bash(` ${APPLY} && bin/pulsar standalone`), environment).healthy();
      const topic = "persistent://public/default/users";
      await admin(`topics create ${topic}`);
      assert.match(await admin("topics list public/default"), /default\/users/);
      await admin(`topics set-retention -s -1 -t -1 ${topic}`);
      assert.match(await admin(`topics get-retention ${topic}`), /"retentionSizeInMB" : -1/);
      await roundTrip({ serviceUrl: "pulsar://pulsar:6650" }, { topic, inTransaction: true });
    },
  },
  "armadaproject/armada": {
    async "in a network"() {
      const pulsar = new Running(["bin/pulsar", "standalone"]);
      for (const host of ["pulsar", "pulsar.mynet", "pulsar.default"]) {
        await pulsar.answers(`http://${host}:8080/admin/v2/clusters`);
      }
      await roundTrip({ serviceUrl: "pulsar://pulsar:6650" });
    },
  },
  "profunktor/neutron": {
    async "with a mounted file"() {
      writeFileSync("/tmp/standalone.conf", OWN_FILE);
      await exec(["mount", "--bind", "/tmp/standalone.conf", "conf/standalone.conf"]);
      await new Running(bash("bin/pulsar standalone")).healthy();
      assert.equal(await setting("maxUnackedMessagesPerConsumer"), "49000");
      await publishedRoundTrip();
    },
  },
  "apache/pulsar-client-node": {
    async "as a daemon"() {
      mkdirSync("/pulsar/test-conf");
      const listeners = "advertisedListeners=localhost6650:pulsar://localhost:6650";
      writeFileSync("/pulsar/test-conf/standalone.conf", `${OWN_FILE}${listeners}\n`);
      const environment = { PULSAR_STANDALONE_CONF: "test-conf/standalone.conf", PULSAR_STANDALONE_USE_ZOOKEEPER: "1" };
      const flags = "--no-functions-worker --no-stream-storage --bookkeeper-dir data/bookkeeper";
      const wait = "until curl http://localhost:8080/metrics > /dev/null 2>&1; do sleep 1; done";
      await exec(bash(`set -e; bin/pulsar-daemon start standalone ${flags}; ${wait}`), environment);
      assert.equal(await setting("maxUnackedMessagesPerConsumer"), "49000");
      await roundTrip({ serviceUrl: "pulsar://localhost:6650", listenerName: "localhost6650" });
      await assert.rejects(exec(sh("bin/pulsar-daemon start standalone")), /already running/);
      await exec(sh("bin/pulsar-daemon stop standalone"));
      await assert.rejects(setting("clusterName"));
    },
  },
  "apache/pulsar-client-python": {
    async "with a public key"() {
      const { publicKey, privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
      const key = publicKey.export({ type: "spki", format: "der" }).toString("base64");
      const pulsar = new Running(bash(`${APPLY} && exec bin/pulsar standalone -nss -nfw`), {
        ...JAVA_MEMORY,
        metadataStoreUrl: "zk:localhost:2181",
        clusterName: "standalone-oauth2",
        advertisedAddress: "localhost",
        advertisedListeners: "external:pulsar://localhost:6650",
        PULSAR_PREFIX_authenticationEnabled: "true",
        PULSAR_PREFIX_authenticationProviders: `${PROVIDER}Token`,
        PULSAR_PREFIX_tokenPublicKey: `data:;base64,${key}`,
        PULSAR_PREFIX_brokerClientAuthenticationPlugin:
          "org.apache.pulsar.client.impl.auth.oauth2.AuthenticationOAuth2",
        PULSAR_PREFIX_brokerClientAuthenticationParameters: '{"issuerUrl":"https://localhost","privateKey":"data:,{}"}',
      });
      await pulsar.healthy();
      const token = await new SignJWT().setSubject("app").setProtectedHeader({ alg: "RS256" }).sign(privateKey);
      await publishedRoundTrip(withToken(token));
      await rejectsStrangers();
      await pulsar.stop();
    },
  },
  "fsprojects/pulsar-client-dotnet, without its steps for ZooKeeper": {
    async "with an init container"() {
      const pulsar = new Running(bash(`${APPLY} && bin/pulsar standalone`), {
        PULSAR_PREFIX_acknowledgmentAtBatchIndexLevelEnabled: "true",
        PULSAR_PREFIX_nettyMaxFrameSizeBytes: "5253120",
        PULSAR_PREFIX_transactionCoordinatorEnabled: "true",
      });
      await pulsar.answers("http://standalone:8080/admin/v2/clusters");
      await exec(sh("bin/apply-config-from-env.py conf/client.conf"), { webServiceUrl: "http://standalone:8080/" });
      const topic = "persistent://public/retention/partitioned";
      await admin("namespaces create public/retention");
      await admin("namespaces set-retention public/retention --time 3h --size 1G");
      await admin("namespaces set-deduplication public/retention --enable");
      await admin("namespaces set-schema-validation-enforce --enable public/default");
      await admin(`topics create-partitioned-topic ${topic} --partitions 3`);
      await publishedRoundTrip({}, { topic, inTransaction: true });
      const initialize = "bin/pulsar initialize-transaction-coordinator-metadata -cs standalone:2181 -c standalone";
      await assert.rejects(exec(sh(initialize)), /Pulsewire has no `pulsar initialize-transaction/);
    },
    async "with TLS"() {
      const create = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2";
      await exec(sh(`mkdir ssl && ${create} -subj /CN=admin -keyout ssl/key.pem -out ssl/cert.pem`));
      const [cert, key] = ["/pulsar/ssl/cert.pem", "/pulsar/ssl/key.pem"];
      const [authPlugin, authParams] = [`${PLUGIN}Tls`, `tlsCertFile:${cert},tlsKeyFile:${key}`];
      const pulsar = new Running(bash(`${APPLY} && bin/pulsar standalone -nfw`), {
        PULSAR_PREFIX_brokerServicePortTls: "6651",
        PULSAR_PREFIX_webServicePortTls: "8443",
        PULSAR_PREFIX_tlsCertificateFilePath: cert,
        PULSAR_PREFIX_tlsKeyFilePath: key,
        PULSAR_PREFIX_tlsTrustCertsFilePath: cert,
        PULSAR_PREFIX_maxMessageSize: "10500000",
        superUserRoles: "admin",
        brokerClientAuthenticationPlugin: authPlugin,
        brokerClientAuthenticationParameters: authParams,
        authenticationEnabled: "true",
        authenticationProviders: `${PROVIDER}Tls`,
        authorizationEnabled: "true",
        authorizationProvider: "org.apache.pulsar.broker.authorization.PulsarAuthorizationProvider",
      });
      await pulsar.healthy();
      const client = { webServiceUrl: "https://standaloneTls:8443/", authPlugin, authParams };
      await exec(sh("bin/apply-config-from-env.py conf/client.conf"), { ...client, tlsTrustCertsFilePath: cert });
      await admin("namespaces create public/secure");
      assert.match(await admin("namespaces list public"), /public\/secure/);
      await rejectsStrangers();
    },
  },
  "emqx/pulsar-client-erl": {
    async "behind a proxy"() {
      const pulsar = new Running(withSed({}, "advertisedAddress=toxiproxy"));
      await pulsar.healthy();
      await publishedRoundTrip();
    },
    async "with passwords"() {
      const hash = await exec(["openssl", "passwd", "-apr1", "secret"]);
      writeFileSync("/pulsar/conf/basic_auth", `super:${hash}`);
      const settings = {
        authenticationEnabled: "true",
        authenticationProviders: `${PROVIDER}Basic`,
        superUserRoles: "super",
        brokerClientAuthenticationPlugin: `${PLUGIN}Basic`,
        brokerClientAuthenticationParameters: '{"userId":"super","password":"secret"}',
      };
      const environment = { PULSAR_EXTRA_OPTS: "-Dpulsar.auth.basic.conf=/pulsar/conf/basic_auth" };
      await new Running(withSed(settings, "basicAuthConf=file:///pulsar/conf/basic_auth"), environment).healthy();
      await publishedRoundTrip({ authentication: basicAuthentication({ userId: "super", password: "secret" }) });
      await rejectsStrangers();
    },
    async "with tokens"() {
      const key = "/pulsar/conf/hs256_secret.key";
      await exec(["bin/pulsar", "tokens", "create-secret-key", "--output", key]);
      const token = await exec(["bin/pulsar", "tokens", "create", "--secret-key", key, "--subject", "admin"]);
      const settings = {
        authenticationEnabled: "true",
        authenticationProviders: `${PROVIDER}Token`,
        superUserRoles: "admin",
        brokerClientAuthenticationPlugin: `${PLUGIN}Token`,
        brokerClientAuthenticationParameters: `token:${token.trim()}`,
      };
      await new Running(withSed(settings, `tokenSecretKey=${key}`), { tokenSecretKey: key }).healthy();
      await publishedRoundTrip(withToken(token));
      await rejectsStrangers();
    },
  },
};
