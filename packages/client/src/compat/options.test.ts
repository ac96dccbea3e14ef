// Each option of the official API, with the options of this client that it must become.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { UNCHECKED_LETTERS } from "@pulsewire/protocol/letters";
import * as fc from "fast-check";
import { afterAll, afterEach, expect, it, vi } from "vitest";
import { certify } from "../../../runtime/src/node/certificate-fixture.ts";
import * as oauth2 from "../auth/oauth2-authentication.ts";
import * as clientOptions from "../core/client-options.ts";
import * as failover from "../failover/auto-cluster-failover.ts";
import { MessageId as CoreMessageId } from "../messages/message-id.ts";
import { memoryRuntime } from "../testing/fixture.ts";
import { AuthenticationBasic, AuthenticationOauth2, AuthenticationToken } from "./authentication.ts";
import { Client } from "./client.ts";
import { consumerOptions, readerOptions } from "./consumer-mapping.ts";
import { FileKeyReader } from "./crypto-key-reader.ts";
import { COMPAT, DROP_IN } from "./edition.ts";
import { wrapId } from "./message-id.ts";
import { producerOptions } from "./producer-mapping.ts";
import { coreMessage } from "./producer-message.ts";

const RUNS = { seed: 1, numRuns: 50 };

const folder = mkdtempSync(join(tmpdir(), "pulsewire-compat-"));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => {
  vi.restoreAllMocks();
  Client.setLogHandler(null);
});

/** Returns the path of a file, whose content is then in `contents`. */
function file(name: string, content: string): string {
  writeFileSync(join(folder, name), content);
  contents.set(join(folder, name), content);
  return join(folder, name);
}
const contents = new Map<string, string>();

/**
 * The values of an option, and what it becomes: an option of another name, or the result of a function of the value and
 * all options. Without the second part, it keeps its name.
 */
type Row = [values: fc.Arbitrary<unknown>, becomes?: string | ((value, config) => object | false | undefined)];

const nothing = (): undefined => undefined;
const flag = fc.boolean();
const text = fc.nat().map((n) => `text-${n}`);
const from = (min: number) => fc.oneof(fc.constant(min), fc.integer({ min, max: 1e6 }), fc.integer({ min, max: 1e6 }));
const one = (...values: unknown[]) => fc.constantFrom(...values);
const some = (fields: object, ...requiredKeys: string[]) => fc.record(fields, { requiredKeys, noNullPrototype: true });
const properties = fc.dictionary(one("a", "ab", ""), one("", "0", "v"), { noNullPrototype: true });

/** The row of an option whose values have other names here. */
function named(name: string, names: Record<string, string>): Row {
  return [one(...Object.keys(names)), (value) => ({ [name]: names[value] })];
}

function configsOf(rows: Record<string, Row>, ...required: string[]): fc.Arbitrary<object> {
  return some(Object.fromEntries(Object.entries(rows).map(([name, [values]]) => [name, values])), ...required);
}

/** Later rows replace the results of earlier ones. */
function expectedOf(rows: Record<string, Row>, config: object): object {
  const parts = Object.entries(rows)
    .filter(([name]) => name in config)
    .map(([name, [, to = name]]) => (typeof to === "string" ? { [to]: config[name] } : to(config[name], config)));
  return Object.assign({}, ...parts);
}

/** Converts a config, and checks that each option that the conversion looks for has a row. */
function converted<T>(rows: Record<string, Row>, config: object, convert: (config) => T): T {
  const asked = new Set<string>();
  const result = convert(new Proxy(config, { get: (target, name) => asked.add(name) && target[name] }));
  expect([...asked].sort()).toEqual(Object.keys(rows).sort());
  return result;
}

/** Replaces a schema with what it registers, and a reader of files with its key. */
function comparable({ schema, cryptoKeyReader: reader, ...options }, getKey: string): object {
  const info = schema && { ...schema.info, schema: Buffer.from(schema.info.schema).toString() };
  const cryptoKeyReader = reader instanceof FileKeyReader ? String(reader[getKey]("name", {}).key) : reader;
  return { ...options, schema: info, cryptoKeyReader };
}

const SCHEMA_TYPES = {
  ...{ String: "STRING", Json: "JSON", Avro: "AVRO", KeyValue: "KEY_VALUE" },
  ...{ Protobuf: "PROTOBUF", ProtobufNative: "PROTOBUF_NATIVE", None: undefined, Int32: undefined, Bytes: undefined },
};
const SCHEMA: Row = [
  some({ schemaType: one(...Object.keys(SCHEMA_TYPES)), name: text, schema: text, properties }, "schemaType"),
  ({ schemaType, name = schemaType, schema = "", properties = {} }) =>
    SCHEMA_TYPES[schemaType] && { schema: { name, type: SCHEMA_TYPES[schemaType], schema, properties } },
];
const keyReader = one({ getPublicKey: nothing });
const isEncrypted = (c): boolean => (c.encryptionKey ?? c.encryptionKeys) && (c.publicKeyPath ?? c.cryptoKeyReader);

const PRODUCER: Record<string, Row> = {
  topic: [text],
  producerName: [text],
  sendTimeoutMs: [from(1)],
  initialSequenceId: [from(0)],
  maxPendingMessages: [from(1)],
  maxPendingMessagesAcrossPartitions: [from(1)],
  blockIfQueueFull: [flag],
  messageRoutingMode: named("messageRoutingMode", {
    UseSinglePartition: "SinglePartition",
    RoundRobinDistribution: "RoundRobinPartition",
    CustomPartition: "SinglePartition",
  }),
  messageRouter: [
    one((message, { numPartitions }) => numPartitions - message.getPartitionKey().length),
    (_, c) => c.messageRoutingMode === "CustomPartition" && { messageRoutingMode: "CustomPartition", messageRouter: 5 },
  ],
  hashingScheme: named("hashingScheme", {
    Murmur3_32Hash: "Murmur3_32Hash",
    BoostHash: "BoostHash",
    JavaStringHash: "CppStringHash",
  }),
  compressionType: [one("None", "Zlib", "LZ4", "ZSTD", "SNAPPY"), (type) => ({ compressionType: type.toUpperCase() })],
  batchingEnabled: [flag],
  batchingMaxPublishDelayMs: [from(1)],
  batchingMaxMessages: [from(1)],
  batchingMaxAllowedSizeInBytes: [from(1), "batchingMaxBytes"],
  batchingType: named("batchingType", { DefaultBatching: "Default", KeyBasedBatching: "KeyBased" }),
  accessMode: [one("Shared", "Exclusive", "WaitForExclusive", "ExclusiveWithFencing")],
  properties: [properties],
  schema: SCHEMA,
  chunkingEnabled: [
    flag,
    (chunkingEnabled) => ({ chunkingEnabled, ...(chunkingEnabled && { batchingEnabled: false }) }),
  ],
  encryptionKey: [text, (name, c) => isEncrypted(c) && { encryptionKeys: [name] }],
  encryptionKeys: [
    fc.tuple(text, text),
    (names, c) => isEncrypted(c) && { encryptionKeys: [c.encryptionKey ?? [], ...names].flat() },
  ],
  publicKeyPath: [one(file("public.pem", "public")), (_, c) => isEncrypted(c) && { cryptoKeyReader: "public" }],
  cryptoKeyReader: [keyReader, (cryptoKeyReader, c) => isEncrypted(c) && { cryptoKeyReader }],
  cryptoFailureAction: [one("FAIL", "SEND"), (cryptoFailureAction, c) => isEncrypted(c) && { cryptoFailureAction }],
};

it("converts each option of a producer", async () => {
  const property = fc.property(configsOf(PRODUCER, "topic"), one(COMPAT, DROP_IN), (config, edition) => {
    const options = converted(PRODUCER, config, (c) => producerOptions(c, edition, nothing));
    const messageRouter = options.messageRouter?.({ key: "ab" }, 7);
    expect({ ...comparable(options, "getPublicKey"), messageRouter }).toEqual({
      messageRoutingMode: "RoundRobinPartition",
      hashingScheme: edition === COMPAT ? "JavaStringHash" : "BoostHash",
      batchingType: "Default",
      batchingMaxPublishDelayMs: 10,
      maxPendingMessages: 1000,
      maxPendingMessagesAcrossPartitions: 50_000,
      queueFullGraceMs: 1000,
      ...expectedOf(PRODUCER, config),
    });
  });
  await fc.assert(property, RUNS);
});

const RECEIVING: Record<string, Row> = {
  topic: [text],
  readCompacted: [flag],
  listener: [one(nothing), nothing],
  privateKeyPath: [one(file("private.pem", "private")), () => ({ cryptoKeyReader: "private" })],
  cryptoKeyReader: [keyReader],
  cryptoFailureAction: [one("FAIL", "DISCARD", "CONSUME")],
};
const limit = fc.oneof(one(-1, 0), from(1));
const range = fc.tuple(fc.nat(100), fc.nat(2)).map(([start, length]) => ({ start, end: start + length }));

const CONSUMER: Record<string, Row> = {
  ...RECEIVING,
  topics: [fc.array(text, { maxLength: 2 }), (topics) => topics.length > 0 && { topics, topic: undefined }],
  topicsPattern: [
    fc.oneof(one(""), text),
    (topicsPattern) => topicsPattern !== "" && { topicsPattern, topic: undefined, topics: undefined },
  ],
  regexSubscriptionMode: [
    one("PersistentOnly", "NonPersistentOnly", "AllTopics"),
    (subscriptionTopicsMode, c) => c.topicsPattern && { subscriptionTopicsMode },
  ],
  subscription: [text],
  subscriptionType: [
    one("Exclusive", "Failover", "Shared", "KeyShared", "KeyShared"),
    (type) => ({ type: type.replace("Key", "Key_") }),
  ],
  subscriptionInitialPosition: [one("Latest", "Earliest"), "initialPosition"],
  ackTimeoutMs: [fc.oneof(one(0), from(10_000))],
  nAckRedeliverTimeoutMs: [from(0), (ms) => ({ negativeAckRedeliveryDelayMs: Math.max(ms, 100) })],
  receiverQueueSize: [from(0)],
  receiverQueueSizeAcrossPartitions: [from(1), "maxTotalReceiverQueueSizeAcrossPartitions"],
  consumerName: [text],
  properties: [properties],
  maxPendingChunkedMessage: [from(1)],
  autoAckOldestChunkedMessageOnQueueFull: [flag],
  schema: SCHEMA,
  batchIndexAckEnabled: [flag],
  replicateSubscriptionState: [flag],
  deadLetterPolicy: [
    some({ deadLetterTopic: text, maxRedeliverCount: from(1), initialSubscriptionName: text }),
    (policy, c) => {
      const usual = { maxRedeliverCount: 2 ** 31 - 1, reason: false, keepLetters: "initialSubscriptionName" in policy };
      return /Shared/.test(c.subscriptionType) && { deadLetterPolicy: { ...usual, ...policy } };
    },
  ],
  batchReceivePolicy: [
    some({ maxNumMessages: limit, maxNumBytes: limit, timeoutMs: limit }).filter(
      ({ maxNumMessages = 0, maxNumBytes = 1, timeoutMs = 1 }) => Math.max(maxNumMessages, maxNumBytes, timeoutMs) > 0,
    ),
    (policy) => {
      const limits = Object.entries({ maxNumBytes: 10_485_760, timeoutMs: 100, ...policy }).filter(([, n]) => n > 0);
      return { batchReceivePolicy: { timeoutMs: 0, ...Object.fromEntries(limits) } };
    },
  ],
  keySharedPolicy: [
    some({ keyShareMode: one("AutoSplit", "Sticky"), allowOutOfOrderDelivery: flag, stickyRanges: fc.array(range) }),
    ({ keyShareMode: mode = "AutoSplit", allowOutOfOrderDelivery, stickyRanges = [] }, c) => {
      const ranges = mode === "Sticky" ? stickyRanges.map(({ start, end }) => [start, end]) : undefined;
      return c.subscriptionType === "KeyShared" && { keySharedPolicy: { mode, allowOutOfOrderDelivery, ranges } };
    },
  ],
};

it("converts each option of a consumer", async () => {
  const property = fc.property(configsOf(CONSUMER, "topic", "subscription"), (config) => {
    const options = converted(CONSUMER, config, (c) => consumerOptions(c, nothing));
    const usual = {
      ackTimeoutMs: 0,
      batchIndexAckEnabled: false,
      initialPosition: "Latest",
      [UNCHECKED_LETTERS]: true,
    };
    expect(comparable(options, "getPrivateKey")).toEqual({ ...usual, ...expectedOf(CONSUMER, config) });
  });
  await fc.assert(property, { ...RUNS, numRuns: 80 });
});

const START = CoreMessageId.of({ ledgerId: 3, entryId: 4, batchIndex: 5 });
const READER: Record<string, Row> = {
  ...RECEIVING,
  startMessageId: [one(wrapId(START)), () => ({ startMessageId: START })],
  receiverQueueSize: [from(0), (size) => ({ receiverQueueSize: size || 1 })],
  readerName: [text],
  subscriptionRolePrefix: [text],
};

it("converts each option of a reader", async () => {
  const property = fc.property(configsOf(READER, "topic", "startMessageId"), (config) => {
    const options = converted(READER, config, (c) => readerOptions(c, nothing));
    expect(comparable(options, "getPrivateKey")).toEqual(expectedOf(READER, config));
  });
  await fc.assert(property, { ...RUNS, numRuns: 20 });
});

const LOCAL = { disableReplication: true, replicationClusters: undefined };
const MESSAGE: Record<string, Row> = {
  data: [
    one(Buffer.of(), Buffer.of(1, 2), new DataView(Uint8Array.of(1, 2, 3).buffer, 1, 1)),
    (data) => ({ data: data instanceof DataView ? Uint8Array.of(2) : data }),
  ],
  properties: [properties],
  eventTimestamp: [fc.oneof(from(0), one(1.8e18)), "eventTime"],
  sequenceId: [from(0)],
  partitionKey: [one("", "key", "key\0more"), "key"],
  orderingKey: [one("", "order", "\0order")],
  deliverAfter: [from(0), "deliverAfterMs"],
  deliverAt: [from(0)],
  replicationClusters: [
    fc.array(text, { maxLength: 2 }),
    (names) => (names[0] ? { replicationClusters: names } : LOCAL),
  ],
  disableReplication: [flag, (isLocal) => isLocal && LOCAL],
};

it("converts each field of a message", async () => {
  const property = fc.property(configsOf(MESSAGE), one(COMPAT, DROP_IN), (message, edition) => {
    const expected = { data: "", ...expectedOf(MESSAGE, message) };
    if (edition === DROP_IN) for (const name of ["key", "orderingKey"]) expected[name] = expected[name]?.split("\0")[0];
    expect(converted(MESSAGE, message, (m) => coreMessage(m, edition, nothing))).toEqual(expected);
  });
  await fc.assert(property, RUNS);
});

const { runtime } = memoryRuntime();
const IDENTITY = certify("client");
const [CERT, KEY] = [file("cert.pem", IDENTITY.cert), file("key.pem", IDENTITY.key)];
const authority = one(...["a", "b"].map((name) => file(`${name}.pem`, certify(name).cert)));
const CREDENTIALS = new Map([
  [new AuthenticationToken({ token: "fixed\n" }), "token fixed"],
  [new AuthenticationToken({ token: async () => "called" }), "token called"],
  [new AuthenticationBasic({ username: "user", password: "secret" }), "basic user:secret"],
]);
const credentials = one(...CREDENTIALS.keys());

const CLIENT: Record<string, Row> = {
  serviceUrl: [one("pulsar://a:1", "pulsar+ssl://a:1,b:2", "https://a:3", "wss://a:4/path")],
  serviceUrlProvider: [one(undefined)],
  operationTimeoutSeconds: [from(1), (seconds) => ({ operationTimeoutMs: seconds * 1000 })],
  connectionTimeoutMs: [from(1)],
  listenerName: [text, (listenerName, c) => !c.serviceUrl?.startsWith("http") && { listenerName }],
  authenticateRedirects: [flag],
  redactPayloads: [flag],
  runtime: [one(runtime), nothing],
  // `securityOf` has the results of these.
  authentication: [credentials, nothing],
  tlsTrustCertsFilePath: [authority, nothing],
  tlsCertificateFilePath: [one(CERT), nothing],
  tlsPrivateKeyFilePath: [one(KEY), nothing],
  tlsValidateHostname: [flag, nothing],
  tlsAllowInsecureConnection: [flag, nothing],
  // These stay in the compatible client.
  log: [one(nothing), nothing],
  logLevel: [fc.nat(3), nothing],
  messageListenerThreads: [from(1), nothing],
  ioThreads: [from(1), nothing],
  concurrentLookupRequest: [from(1), nothing],
  statsIntervalInSeconds: [from(1), nothing],
  useTls: [flag, nothing],
};

/** Returns the credentials and TLS settings that the options of a client mean for a cluster. */
function securityOf(c): object {
  const tls = {
    verifyHostname: c.tlsValidateHostname ?? !(c.tlsTrustCertsFilePath || c.tlsAllowInsecureConnection),
    allowInsecure: c.tlsAllowInsecureConnection,
    ca: contents.get(c.tlsTrustCertsFilePath),
    identity: c.tlsCertificateFilePath && c.tlsPrivateKeyFilePath && IDENTITY,
  };
  return { credentials: CREDENTIALS.get(c.authentication), tls: c.serviceUrl.startsWith("pulsar:") ? undefined : tls };
}

async function securityIn(authentication, tls): Promise<object> {
  const { renewed, ...checks } = tls ?? {};
  return {
    credentials: authentication && `${authentication.methodName} ${await authentication.authData()}`,
    tls: tls && { ...checks, ca: renewed?.ca?.(), identity: renewed?.identity?.() },
  };
}

it("converts each option of a client", async () => {
  const resolving = vi.spyOn(clientOptions, "resolveClientOptions");
  const property = fc.property(configsOf(CLIENT, "serviceUrl", "runtime"), async (config) => {
    await converted(CLIENT, config, (c) => new Client(c)).close();
    const { authentication, tls, logger, runtime: used, ...options } = resolving.mock.lastCall[0];
    expect(options).toEqual({ memoryLimitBytes: 0, ...expectedOf(CLIENT, config) });
    expect(used).toBe(runtime);
    expect(await securityIn(authentication, tls)).toEqual(securityOf(config));
    const levels = [];
    Client.setLogHandler((level, _file, _line, name) => levels.push(`${level} ${name}`));
    for (const name of ["debug", "info", "warn", "error"]) logger[name](name);
    expect(levels).toEqual(["0 debug", "1 info", "2 warn", "3 error"].slice(config.logLevel ?? 1));
  });
  await fc.assert(property, { ...RUNS, numRuns: 20 });
});

const cluster = (name: string) => {
  const serviceUrl = one(`pulsar://${name}:1`, `pulsar+ssl://${name}:2`);
  const own = some({ serviceUrl, authentication: credentials, tlsTrustCertsFilePath: authority }, "serviceUrl");
  return fc.oneof(serviceUrl, own);
};
const infoOf = (info) => (typeof info === "string" ? { serviceUrl: info } : info);
const checks = (name: string): Row => [
  fc.integer({ min: 1, max: 1000 }),
  (count, c) => ({ [name]: count * (c.checkIntervalMs ?? 30_000) }),
];

const FAILOVER: Record<string, Row> = {
  primary: [cluster("east"), (info) => ({ primary: infoOf(info).serviceUrl })],
  secondary: [
    fc.tuple(cluster("west"), cluster("west2")),
    (all) => ({ secondaries: all.map((i) => infoOf(i).serviceUrl) }),
  ],
  checkIntervalMs: [from(1), (ms) => ({ checkIntervalMs: ms, failoverDelayMs: ms, switchBackDelayMs: ms })],
  failoverThreshold: checks("failoverDelayMs"),
  switchBackThreshold: checks("switchBackDelayMs"),
};

it("converts each option of a failover, and gives each cluster its own credentials and authorities", async () => {
  const creating = vi.spyOn(failover, "autoClusterFailover");
  const shared = some({ authentication: credentials, tlsTrustCertsFilePath: authority, tlsValidateHostname: flag });
  const property = fc.property(configsOf(FAILOVER, "primary", "secondary"), shared, async (config, ofClient) => {
    await converted(FAILOVER, config, (c) => new Client({ ...ofClient, serviceUrlProvider: c }, runtime)).close();
    const [{ primaryAuthentication, primaryTls, secondaryAuthentication, secondaryTls, ...options }] =
      creating.mock.lastCall;
    const usual = { checkIntervalMs: 30_000, failoverDelayMs: 30_000, switchBackDelayMs: 30_000 };
    expect(options).toEqual({ ...usual, ...expectedOf(FAILOVER, config) });
    const others = options.secondaries.map((url) => securityIn(secondaryAuthentication[url], secondaryTls[url]));
    expect(await Promise.all([securityIn(primaryAuthentication, primaryTls), ...others])).toEqual(
      [config.primary, ...config.secondary].map((info) => securityOf({ ...ofClient, ...infoOf(info) })),
    );
  });
  await fc.assert(property, { ...RUNS, numRuns: 15 });
});

it("converts each parameter of OAuth 2.0, also from JSON text", async () => {
  const creating = vi.spyOn(oauth2, "oauth2Authentication").mockReturnValue({});
  const fields = {
    issuer_url: text,
    client_id: text,
    client_secret: text,
    private_key: text,
    audience: text,
    scope: text,
  };
  const certificate = { tls_cert_file: "cert", tls_key_file: "key" };
  const more = one({}, certificate, { ...certificate, tokenEndpointAuthMethod: "tls_client_auth" });
  const all = some(fields, "issuer_url", "client_id", "client_secret");
  const property = fc.property(all, more, flag, (p, more, isText) => {
    const params = { type: "client_credentials", ...p, ...more };
    const surroundings = { openFiles: (files) => ({ identity: files }), onIgnored: nothing };
    new AuthenticationOauth2(isText ? JSON.stringify(params) : params).credentials(surroundings);
    const secret = p.private_key ?? { client_id: p.client_id, client_secret: p.client_secret };
    expect(creating.mock.lastCall[0]).toEqual({
      issuerUrl: p.issuer_url,
      credentials: more.tokenEndpointAuthMethod ? { client_id: p.client_id } : secret,
      audience: p.audience,
      scope: p.scope,
      tls: more.tls_cert_file && { renewed: { identity: { certFile: "cert", keyFile: "key" } } },
    });
  });
  await fc.assert(property, { ...RUNS, numRuns: 20 });
});
