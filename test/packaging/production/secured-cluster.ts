// Starts Pulsar as companies run it: nginx → Pulsar's proxy → a broker, with tokens and a private authority.

import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { must } from "../../support/process.ts";
import { startProgram } from "../../support/program.ts";
import { freePort, realPulsarHome, startRealBroker, startRealProxy } from "../../support/real-broker.ts";

const NGINX = process.env.NGINX ?? "/usr/sbin/nginx";

/** Creates the authority, the certificates and the tokens, unless they exist. */
export const createSecrets = (): Promise<void> => must("bash", [join(realPulsarHome, "make-secure.sh")]);
/** Returns the path of one of these files. */
export const secret = (name: string): string => join(realPulsarHome, "secure", name);

export interface SecuredCluster {
  /** The proxy's port for messages. */
  readonly serviceUrl: string;
  /** The admin REST API, below a path of nginx. */
  readonly adminUrl: string;
  /** The broker's only port for messages, which needs the proxy's certificate. */
  readonly brokerUrl: string;
  /** A path of nginx that leads to `gatewayPort`. */
  readonly gatewayUrl: string;
  readonly gatewayPort: number;
  readonly caFile: string;
  /** The token of the administrator of the tenant `acme`, which has the namespace `shop`. */
  readonly token: string;
  readonly superToken: string;
}

/** Starts the cluster. Passes `atEnd` a function that stops each part. */
export async function startSecuredCluster(atEnd: (stop: () => Promise<unknown>) => void): Promise<SecuredCluster> {
  await createSecrets();
  const superToken = await readFile(secret("admin.token"), "utf8");
  const inner = { binary: await freePort(), web: await freePort() };
  const outer = { binary: await freePort(), web: await freePort() };
  const ports = { own: await freePort(), proxy: outer.web, gateway: await freePort() };
  const locations = `proxy_http_version 1.1;
    location / { return 404; }
    location /pulsar/ { proxy_pass https://127.0.0.1:${ports.proxy}/; }
    location /tools/pulsewire/ {
      proxy_pass http://127.0.0.1:${ports.gateway}/;
      proxy_set_header Host $http_host;
      proxy_set_header Upgrade $http_upgrade;
      proxy_set_header Connection $http_connection;
    }`;
  atEnd(await startNginx(ports.own, locations));
  const brokerUrl = `pulsar+ssl://127.0.0.1:${inner.binary}`;
  const broker = await startRealBroker(
    [
      ...securitySettings("client"),
      "brokerServicePort=",
      `brokerServicePortTls=${inner.binary}`,
      `webServicePortTls=${inner.web}`,
      "tlsRequireTrustedClientCertOnConnect=true",
      "brokerClientTlsEnabled=true",
      "authorizationEnabled=true",
      // The proxy's certificate has the name localhost.
      "superUserRoles=admin,localhost",
      "proxyRoles=localhost",
      "brokerDeleteInactiveTopicsEnabled=false",
    ],
    { hasDefaults: true, token: superToken },
  );
  atEnd(() => broker.stop());
  const proxySettings = [
    ...securitySettings("server"),
    `servicePortTls=${outer.binary}`,
    `webServicePortTls=${outer.web}`,
    "tlsEnabledWithBroker=true",
    `brokerServiceURLTLS=${brokerUrl}`,
    `brokerWebServiceURLTLS=https://127.0.0.1:${inner.web}`,
    `brokerProxyAllowedTargetPorts=${inner.binary}`,
  ];
  const proxy = await startRealProxy(broker, proxySettings, superToken);
  atEnd(() => proxy.stop());

  const adminUrl = `https://localhost:${ports.own}/pulsar`;
  const caFile = secret("ca.cert.pem");
  const tls = { ca: await readFile(caFile) };
  const admin = new PulsarAdmin({ serviceUrl: adminUrl, tls, authentication: tokenAuthentication(superToken) });
  const allowedClusters = await admin.clusters.list();
  await admin.tenants.create("acme", { allowedClusters, adminRoles: ["user"] });
  await admin.namespaces.create("acme/shop");
  return {
    serviceUrl: `pulsar+ssl://localhost:${outer.binary}`,
    adminUrl,
    brokerUrl,
    gatewayUrl: `https://localhost:${ports.own}/tools/pulsewire`,
    gatewayPort: ports.gateway,
    caFile,
    token: await readFile(secret("user.token"), "utf8"),
    superToken,
  };
}

/** Returns the settings that the broker and the proxy share. `identity` is the certificate for calls to the broker. */
function securitySettings(identity: "client" | "server"): string[] {
  const provider = "org.apache.pulsar.broker.authentication.AuthenticationProvider";
  const files = `tlsCertFile:${secret(`${identity}.cert.pem`)},tlsKeyFile:${secret(`${identity}.key-pk8.pem`)}`;
  return [
    `tlsCertificateFilePath=${secret("server.cert.pem")}`,
    `tlsKeyFilePath=${secret("server.key-pk8.pem")}`,
    `tlsTrustCertsFilePath=${secret("ca.cert.pem")}`,
    "authenticationEnabled=true",
    `authenticationProviders=${provider}Token,${provider}Tls`,
    `tokenSecretKey=file://${secret("token-secret.key")}`,
    `brokerClientTrustCertsFilePath=${secret("ca.cert.pem")}`,
    "brokerClientAuthenticationPlugin=org.apache.pulsar.client.impl.auth.AuthenticationTls",
    `brokerClientAuthenticationParameters=${files}`,
  ];
}

/** Starts nginx, and resolves with the function that stops it. */
export async function startNginx(port: number, locations: string): Promise<() => Promise<void>> {
  if (!existsSync(NGINX)) throw new Error("Install nginx (on Debian: apt-get install nginx), or set NGINX to its path");
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-nginx-"));
  const settings = `daemon off; master_process off; pid nginx.pid; events {}
    http {
      access_log off;
      ${["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((name) => `${name}_temp_path ${name};`).join(" ")}
      server {
        listen 127.0.0.1:${port} ssl;
        ssl_certificate "${secret("server.cert.pem")}";
        ssl_certificate_key "${secret("server.key.pem")}";
        ${locations}
      }
    }`;
  await writeFile(join(folder, "nginx.conf"), settings);
  const child = startProgram(NGINX, ["-p", folder, "-c", "nginx.conf", "-e", "stderr"], { output: "ignore" });
  return async () => {
    await child.stop("SIGKILL");
    await rm(folder, { recursive: true, force: true });
  };
}
