import { createPrivateKey } from "node:crypto";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { connect } from "node:tls";
import { autoClusterFailover, oauth2Authentication, PulsarClient, tlsAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import Pulsar from "@pulsewire/client/compat";
import { commonNameOf } from "@pulsewire/runtime";
import { startCluster } from "@pulsewire/server";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { runCli, runCliUntil } from "../../../packages/server/src/cli/cli-fixture.ts";
import { runSync } from "../../support/program.ts";
import { killAll, spawnCli } from "../../support/spawn-cli.ts";

const root = mkdtempSync(join(tmpdir(), "pulsewire-renewal-"));
afterAll(() => rmSync(root, { recursive: true }));

/** Each certificate has signed itself, so it is its own authority. */
function certify(name) {
  const folder = join(root, name);
  mkdirSync(folder);
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -days 2 -nodes -keyout key -out cert";
  const names = ["-subj", `/CN=${name}`, "-addext", "subjectAltName=IP:127.0.0.1"];
  runSync("openssl", [...request.split(" "), ...names], { cwd: folder });
  const [cert, key] = ["cert", "key"].map((file) => readFileSync(join(folder, file), "utf8"));
  return { name, folder, cert, key };
}
const [old, renewed] = ["old", "renewed"].map(certify);

/** A folder that `renew` replaces as Kubernetes does a secret, by moving a link. */
function mount(first) {
  const folder = mkdtempSync(join(root, "mount-"));
  const renew = (next) => {
    const version = mkdtempSync(join(folder, "version-"));
    cpSync(next.folder, version, { recursive: true });
    symlinkSync(version, join(folder, "next"));
    renameSync(join(folder, "next"), join(folder, "data"));
  };
  renew(first);
  return { certFile: join(folder, "data/cert"), keyFile: join(folder, "data/key"), renew };
}

function recorder() {
  const warnings = [];
  const note = (line) => void (/previous certificates/.test(line) && warnings.push(line));
  return { warnings, logger: { debug: () => undefined, info: () => undefined, warn: note, error: note } };
}

/** Starts a cluster that has both clients' certificates as authorities, and notes the names that it sees. */
async function startMutual(own = mount(old), options = {}) {
  const seen = [];
  const authenticator = {
    async authenticate(_method, _data, { peerCertificate }) {
      seen.push(peerCertificate && commonNameOf(peerCertificate));
      return "app";
    },
  };
  const { certFile, keyFile } = own;
  const cluster = await startCluster({
    tls: { certFile, keyFile, ca: [old.cert, renewed.cert], requireClientCertificate: true },
    settings: { tlsCertRefreshCheckDurationSec: 0 },
    authenticator,
    ...options,
  });
  onTestFinished(() => cluster.close());
  return { cluster, seen };
}

async function servedName(url) {
  const socket = connect({ host: "127.0.0.1", port: Number(new URL(url).port), rejectUnauthorized: false, ...old });
  await once(socket, "secureConnect");
  const { subject } = socket.getPeerCertificate();
  socket.destroy();
  return subject.CN;
}

describe.each(["serviceUrlTls", "adminUrlTls", "webSocketUrlTls"])("over %s", (url) => {
  it("a renewal on both sides closes no connection, and the next connection uses the new files", async () => {
    const [server, own] = [mount(old), mount(old)];
    const { cluster, seen } = await startMutual(server);
    const changes = [];
    await using client = new PulsarClient({
      serviceUrl: cluster[url],
      tls: { caFile: server.certFile, certFile: own.certFile, keyFile: own.keyFile },
      onConnectionChange: ({ state }) => changes.push(state),
    });
    const producer = await client.createProducer({ topic: "t" });
    server.renew(renewed);
    own.renew(renewed);
    expect(await servedName(cluster[url])).toBe("renewed");
    await producer.send("on the old connection");
    expect(changes).not.toContain("disconnected");
    await cluster.faults.broker(0).disconnectClients();
    await producer.send("on a new connection");
    expect(seen.at(-1)).toBe("renewed");
  });

  it("a missing client certificate is named, without OpenSSL's codes", async () => {
    const { cluster } = await startMutual();
    const { logger } = recorder();
    await using client = new PulsarClient({
      serviceUrl: cluster[url],
      tls: { ca: old.cert },
      operationTimeoutMs: 300,
      logger,
    });
    await expect(client.createProducer({ topic: "t" })).rejects.toThrow(
      /the server needs a valid client certificate that it trusts \([\w ]+\)$/,
    );
  });
});

const ACCIDENTS = [
  ["a missing key", ({ keyFile }) => rmSync(keyFile), "cannot read"],
  ["a key of another certificate", ({ keyFile }) => writeFileSync(keyFile, renewed.key), "is not the key of"],
  ["half a certificate", ({ certFile }) => writeFileSync(certFile, renewed.cert.slice(0, 300)), "damaged"],
];

const CLIENTS = {
  tls: (serviceUrl, { certFile, keyFile }, logger) =>
    new PulsarClient({ serviceUrl, tls: { ca: old.cert, certFile, keyFile }, logger }),
  tlsAuthentication: (serviceUrl, { certFile, keyFile }, logger) =>
    new PulsarClient({
      serviceUrl,
      tls: { ca: old.cert },
      authentication: tlsAuthentication({ certificatePath: certFile, privateKeyPath: keyFile }),
      logger,
    }),
  compat: (serviceUrl, { certFile, keyFile }, logger) =>
    new Pulsar.Client({
      serviceUrl,
      tlsTrustCertsFilePath: join(old.folder, "cert"),
      tlsCertificateFilePath: certFile,
      tlsPrivateKeyFilePath: keyFile,
      log: (_level, _file, _line, line) => logger.warn(line),
    }),
};

describe.each(ACCIDENTS)("with %s during a renewal", (_, happen, reason) => {
  it.each(Object.keys(CLIENTS))(
    "%s keeps the last good pair, warns once, and takes the next good one",
    async (kind) => {
      const { cluster, seen } = await startMutual();
      const own = mount(old);
      const { warnings, logger } = recorder();
      const client = CLIENTS[kind](cluster.adminUrlTls, own, logger);
      onTestFinished(() => client.close());
      await client.createProducer({ topic: "before" });
      happen(own);
      await client.createProducer({ topic: "during" });
      await client.createProducer({ topic: "still" });
      expect(new Set(seen)).toEqual(new Set(["old"]));
      await expect.poll(() => warnings).toEqual([expect.stringContaining(reason)]);
      own.renew(renewed);
      await client.createProducer({ topic: "after" });
      expect(seen).toContain("renewed");
    },
  );

  it("the server does the same on all its ports", async () => {
    const own = mount(old);
    const { warnings, logger } = recorder();
    const { cluster } = await startMutual(own, { logger });
    const served = () => Promise.all([cluster.serviceUrlTls, cluster.adminUrlTls].map(servedName));
    happen(own);
    expect(await served()).toEqual(["old", "old"]);
    expect(warnings).toEqual([expect.stringContaining(reason)]);
    own.renew(renewed);
    expect(await served()).toEqual(["renewed", "renewed"]);
  });
});

it("the admin client takes new authorities while its own certificate is unusable", async () => {
  const [server, own] = [mount(old), mount(old)];
  const { cluster } = await startMutual(server);
  const tls = { caFile: server.certFile, certFile: own.certFile, keyFile: own.keyFile };
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrlTls, tls });
  rmSync(own.keyFile);
  server.renew(renewed);
  expect(await admin.tenants.list()).toContain("public");
});

it("a bundle can join its authorities without a line break", async () => {
  const { cluster } = await startMutual();
  const caFile = join(root, "joined.crt");
  writeFileSync(caFile, renewed.cert.trimEnd() + old.cert);
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrlTls, tls: { caFile, cert: old.cert, key: old.key } });
  expect(await admin.tenants.list()).toContain("public");
});

it("the server reads its files only every tlsCertRefreshCheckDurationSec, by default 300", async () => {
  const own = mount(old);
  const { cluster } = await startMutual(own, { settings: {} });
  own.renew(renewed);
  expect(await servedName(cluster.serviceUrlTls)).toBe("old");
});

it("the command renews PEM files and key stores", async () => {
  const own = mount(old);
  const store = join(root, "store.p12");
  const pack = ({ folder }) =>
    runSync("openssl", `pkcs12 -export -in cert -inkey key -passout pass:secret -out ${store}`.split(" "), {
      cwd: folder,
    });
  pack(old);
  for (const [settings, renew] of [
    [[`tlsCertificateFilePath=${own.certFile}`, `tlsKeyFilePath=${own.keyFile}`], own.renew],
    [["tlsEnabledWithKeyStore=true", `tlsKeyStore=${store}`, "tlsKeyStorePassword=secret"], pack],
  ]) {
    const names = [];
    const check = async ({ serviceUrlTls }) => {
      names.push(await servedName(serviceUrlTls));
      renew(renewed);
      names.push(await servedName(serviceUrlTls));
      process.emit("SIGTERM");
    };
    const flags = [...settings, "tlsCertRefreshCheckDurationSec=0"].flatMap((setting) => ["--set", setting]);
    const ports = ["--port", "--http-port", "--tls-port", "--https-port"].flatMap((flag) => [flag, "0"]);
    const [code, output] = await runCliUntil(check, ...ports, ...flags);
    expect([code, names]).toEqual([0, ["old", "renewed"]]);
    expect(output).not.toContain("CertRefresh");
  }
});

it("the gateway renews its own certificate, and the authorities of its cluster", async () => {
  onTestFinished(killAll);
  const [server, own] = [mount(old), mount(old)];
  const { cluster } = await startMutual(server, { tls: { certFile: server.certFile, keyFile: server.keyFile } });
  const target = ["--url", cluster.serviceUrlTls, "--admin-url", cluster.adminUrlTls, "--trust-certs", server.certFile];
  const gateway = spawnCli(
    "gateway",
    ...target,
    "--cert",
    own.certFile,
    "--key",
    own.keyFile,
    "--port",
    "0",
    "--http-port",
    "0",
  );
  let serviceUrl: string | undefined;
  while (serviceUrl === undefined) serviceUrl = (await gateway.line()).match(/wss:\S+/)?.[0];
  expect(await servedName(serviceUrl)).toBe("old");
  server.renew(renewed);
  own.renew(renewed);
  await using client = new PulsarClient({ serviceUrl, tls: { ca: renewed.cert } });
  await client.send("t", "through the gateway");
}, 180_000);

describe("at the start", () => {
  const missing = join(root, "missing.crt");
  const halved = join(root, "halved.crt");
  writeFileSync(halved, old.cert.slice(0, 300));
  const serviceUrl = "pulsar+ssl://127.0.0.1:1";
  const failover = { primary: serviceUrl, secondaries: [`${serviceUrl}0`] };
  const secondaryTls = { [`${serviceUrl}0`]: { caFile: missing } };

  it.each([
    ["a client", () => new PulsarClient({ serviceUrl, tls: { caFile: missing } })],
    ["an admin client", () => new PulsarAdmin({ serviceUrl: "https://127.0.0.1:1", tls: { caFile: missing } })],
    [
      "a secondary cluster",
      () => new PulsarClient({ serviceUrlProvider: autoClusterFailover({ ...failover, secondaryTls }) }),
    ],
    ["a cluster", () => startCluster({ tls: { cert: old.cert, key: old.key, caFile: missing } })],
  ])("a missing file of %s is an error with its path", async (_, start) => {
    await expect(async () => start()).rejects.toThrow(`tls.caFile: cannot read ${missing}`);
  });

  it.each([
    [{ certFile: join(old.folder, "cert") }, "needs both a certificate"],
    [{ cert: old.cert, certFile: missing, key: old.key }, "either tls.cert or tls.certFile"],
    [{ cert: old.cert, keyFile: join(renewed.folder, "key") }, "is not the key of the first certificate in tls.cert"],
    [{ caFile: join(old.folder, "key") }, "must contain a certificate in PEM format"],
    [{ cert: old.cert, keyFile: btoa(old.key) }, /tls\.keyFile must be the path of a file, not its content$/],
    [{ caFile: halved }, `tls.caFile (${halved}): certificate 1 is damaged or incomplete`],
    [{ caFile: "/dev/zero" }, "is larger than 4 MB"],
    [{ cert: old.cert, keyFile: old.key }, /tls\.keyFile must be the path of a file, not its content$/],
  ])("a client rejects %#", (tls, message) => {
    expect(() => new PulsarClient({ serviceUrl, tls })).toThrow(message);
  });
});

it("tlsAuthentication names the files of a pair that does not fit", async () => {
  const { cluster } = await startMutual();
  const files = { certFile: join(old.folder, "cert"), keyFile: join(renewed.folder, "key") };
  await using client = CLIENTS.tlsAuthentication(cluster.serviceUrlTls, files, recorder().logger);
  await expect(client.createProducer({ topic: "t" })).rejects.toThrow(
    `privateKeyPath (${files.keyFile}) is not the key`,
  );
});

it("a command without the certificate that a cluster needs says so", async () => {
  const { cluster } = await startMutual();
  const trust = ["--tls-trust-cert-path", join(old.folder, "cert")];
  const outcome = await runCli("send", "t", "a", "--url", cluster.serviceUrlTls, ...trust);
  expect(outcome).toEqual([1, expect.stringMatching(/^TLS fails .* needs a valid client certificate/)]);
});

it("an encrypted key needs its passphrase, as a file, as text and in tlsAuthentication", async () => {
  const key = createPrivateKey(old.key).export({
    type: "pkcs8",
    format: "pem",
    cipher: "aes-128-cbc",
    passphrase: "open",
  });
  const keyFile = join(root, "encrypted.key");
  writeFileSync(keyFile, key);
  const { cert } = old;
  await using cluster = await startCluster({
    tls: { cert, keyFile, passphrase: "open", ca: cert, requireClientCertificate: true },
  });
  const send = async (tls, more) => {
    await using client = new PulsarClient({
      serviceUrl: cluster.serviceUrlTls,
      tls: { ca: [renewed.cert, cert], ...tls },
      ...more,
    });
    return await client.send("t", "a");
  };
  await send({ cert, keyFile, passphrase: "open" });
  await send({ cert, key, passphrase: "open" });
  await send({}, { authentication: tlsAuthentication({ certificate: cert, privateKey: key, passphrase: "open" }) });
  for (const given of [{ key }, { keyFile }]) {
    await expect(send({ cert, ...given })).rejects.toThrow("is protected by a passphrase; set passphrase beside it");
    await expect(send({ cert, ...given, passphrase: "wrong" })).rejects.toThrow("the passphrase is wrong");
  }
});

describe("tls_client_auth", () => {
  /** As RFC 8705 allows, the issuer takes certificates only at a second address. */
  async function startIssuer() {
    const requests = [];
    const tls = {
      cert: old.cert,
      key: old.key,
      ca: [old.cert, renewed.cert],
      requestCert: true,
      rejectUnauthorized: false,
    };
    const issuer = createServer(tls, async (request, response) => {
      const aliases = { token_endpoint: `${url}/mtls` };
      if (request.method === "GET")
        return response.end(JSON.stringify({ token_endpoint: `${url}/token`, mtls_endpoint_aliases: aliases }));
      const name = request.socket.getPeerCertificate().subject?.CN;
      requests.push([request.url, name, await text(request), request.headers.authorization]);
      response.end(JSON.stringify({ access_token: "token", expires_in: 0.001 }));
    });
    await once(issuer.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void issuer.close());
    const url = `https://127.0.0.1:${issuer.address().port}`;
    const cluster = await startCluster();
    onTestFinished(() => cluster.close());
    return { url, requests, cluster, caFile: join(old.folder, "cert"), own: mount(old) };
  }
  const request = (name, id) => ["/mtls", name, `grant_type=client_credentials&client_id=${id}`, undefined];

  it("sends the certificate in place of a secret, also after its renewal", async () => {
    const { url, requests, cluster, caFile, own } = await startIssuer();
    const tls = { caFile, certFile: own.certFile, keyFile: own.keyFile };
    const authentication = oauth2Authentication({ issuerUrl: url, credentials: { client_id: "billing" }, tls });
    const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, authentication });
    await admin.tenants.list();
    own.renew(renewed);
    await expect
      .poll(async () => (await admin.tenants.list()) && requests.at(-1))
      .toEqual(request("renewed", "billing"));
    expect(requests[0]).toEqual(request("old", "billing"));
  });

  it.each([{ client_id: "billing", client_secret: "" }, 'data:,{"client_id":"billing","client_secret":""}'])(
    "takes an empty secret for none: %j",
    async (credentials) => {
      const { url, requests, cluster, caFile, own } = await startIssuer();
      const tls = { caFile, certFile: own.certFile, keyFile: own.keyFile };
      const authentication = oauth2Authentication({ issuerUrl: url, credentials, tls });
      await new PulsarAdmin({ serviceUrl: cluster.adminUrl, authentication }).tenants.list();
      expect(requests).toEqual([request("old", "billing")]);
    },
  );

  it("works through compat, which also presents the certificate beside a secret", async () => {
    const { url, requests, cluster, caFile, own } = await startIssuer();
    const files = { issuer_url: url, tls_cert_file: own.certFile, tls_key_file: own.keyFile };
    const firstRequest = async (params) => {
      const authentication = new Pulsar.AuthenticationOauth2({ ...files, ...params });
      const client = new Pulsar.Client({
        serviceUrl: cluster.serviceUrl,
        tlsTrustCertsFilePath: caFile,
        authentication,
        log: () => undefined,
      });
      await client.createProducer({ topic: "t" });
      await client.close();
      return requests.splice(0)[0];
    };
    expect(await firstRequest({ tokenEndpointAuthMethod: "tls_client_auth" })).toEqual(request("old", "pulsar-client"));
    const withSecret = await firstRequest({ client_id: "billing", client_secret: "s" });
    expect(withSecret).toEqual(["/token", "old", expect.stringContaining("client_secret=s"), undefined]);
    await expect(firstRequest({ tokenEndpointAuthMethod: "tls_client_auth", tls_key_file: "" })).rejects.toThrow(
      "tls_client_auth needs tls_cert_file and tls_key_file",
    );
  });

  it("works through client.conf", async () => {
    const { url, requests, cluster, caFile, own } = await startIssuer();
    const parameters = {
      issuerUrl: url,
      tokenEndpointAuthMethod: "tls_client_auth",
      clientId: "billing",
      tlsCertFile: own.certFile,
      tlsKeyFile: own.keyFile,
      trustCertsFilePath: caFile,
    };
    const plugin = "org.apache.pulsar.client.impl.auth.oauth2.AuthenticationOAuth2";
    const conf = join(root, "client.conf");
    writeFileSync(
      conf,
      `webServiceUrl=${cluster.adminUrl}\nauthPlugin=${plugin}\nauthParams=${JSON.stringify(parameters)}\n`,
    );
    expect((await runCli("topics", "--client-conf", conf))[0]).toBe(0);
    expect(requests[0]).toEqual(request("old", "billing"));
  });
});
