// Starts Pulsar as a platform team runs it: TLS, tokens, permissions, and no automatic creation of topics or subscriptions.
import { randomBytes, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "node:tls";
import { tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { SignJWT } from "jose";
import { until } from "../../interop/client/kit.ts";
import { freePort, startRealBroker, type Version } from "../../support/real-broker.ts";
import { issueCertificates } from "./authority.ts";
import { mountSecret } from "./mounted-secret.ts";

/** Outlasts every test. */
export const DAY_MS = 86_400_000;

export interface LockedCluster extends AsyncDisposable {
  readonly serviceUrl: string;
  readonly adminUrl: string;
  /** The authority's current certificate. */
  readonly caFile: string;
  /** The admin client of the platform team, whose role `platform` is the super user. */
  readonly admin: PulsarAdmin;
  /** Mounts or replaces the token of a role, and resolves with the path of its file. */
  issueToken(role: string, lifeMs?: number): Promise<string>;
  /** Replaces the certificates of the authority and the broker. Resolves when the broker presents its new one. */
  renewCertificates(lifeMs: number): Promise<void>;
  restart(): Promise<void>;
}

export async function startLockedCluster({
  version = "4.2.4",
  settings: further = [],
}: {
  version?: Version;
  settings?: readonly string[];
} = {}): Promise<LockedCluster> {
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-locked-"));
  const tlsFile = (name: string): string => join(folder, "tls", name);
  const mountCertificates = (lifeMs: number): X509Certificate => {
    const files = issueCertificates(join(folder, "authority"), new Date(Date.now() + lifeMs));
    mountSecret(join(folder, "tls"), files);
    return new X509Certificate(files["tls.crt"]);
  };
  const key = randomBytes(32);
  const sign = (role: string, lifeMs: number): Promise<string> =>
    new SignJWT({ sub: role, exp: Math.floor((Date.now() + lifeMs) / 1000) })
      .setProtectedHeader({ alg: "HS256" })
      .sign(key);

  mountCertificates(DAY_MS);
  const token = await sign("platform", DAY_MS);
  const ports = { binary: await freePort(), web: await freePort() };
  const settings = [
    `brokerServicePortTls=${ports.binary}`,
    `webServicePortTls=${ports.web}`,
    `tlsCertificateFilePath=${tlsFile("tls.crt")}`,
    `tlsKeyFilePath=${tlsFile("tls.key")}`,
    `tlsTrustCertsFilePath=${tlsFile("ca.crt")}`,
    "tlsCertRefreshCheckDurationSec=1",
    "authenticationEnabled=true",
    "authenticationProviders=org.apache.pulsar.broker.authentication.AuthenticationProviderToken",
    `tokenSecretKey=data:;base64,${key.toString("base64")}`,
    "authenticationRefreshCheckSeconds=2",
    "authorizationEnabled=true",
    "superUserRoles=platform",
    "brokerClientAuthenticationPlugin=org.apache.pulsar.client.impl.auth.AuthenticationToken",
    `brokerClientAuthenticationParameters=token:${token}`,
    "allowAutoTopicCreation=false",
    "allowAutoSubscriptionCreation=false",
    "brokerDeleteInactiveTopicsEnabled=false",
  ];
  const broker = await startRealBroker([...settings, ...further], { version, hasDefaults: true, token });
  const adminUrl = `https://localhost:${ports.web}`;
  const caFile = tlsFile("ca.crt");
  return {
    serviceUrl: `pulsar+ssl://localhost:${ports.binary}`,
    adminUrl,
    caFile,
    admin: new PulsarAdmin({ serviceUrl: adminUrl, tls: { caFile }, authentication: tokenAuthentication(token) }),
    async issueToken(role, lifeMs = DAY_MS) {
      const mount = join(folder, "tokens", role);
      mountSecret(mount, { token: await sign(role, lifeMs) });
      return join(mount, "token");
    },
    async renewCertificates(lifeMs) {
      const { serialNumber } = mountCertificates(lifeMs);
      for (const port of Object.values(ports)) {
        await until("the broker's new certificate", 30_000, async () => (await serialNumberAt(port)) === serialNumber);
      }
    },
    restart: () => broker.restart(),
    async [Symbol.asyncDispose]() {
      await broker.stop();
      await rm(folder, { recursive: true });
    },
  };
}

/** Resolves with the serial number of the certificate that a port presents, whether or not it is valid. */
async function serialNumberAt(port: number): Promise<string> {
  const socket = connect({ host: "127.0.0.1", port, rejectUnauthorized: false });
  await once(socket, "secureConnect");
  const { serialNumber } = socket.getPeerCertificate();
  socket.destroy();
  return serialNumber;
}
