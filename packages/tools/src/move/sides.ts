import { PulsarError } from "@pulsewire/client";
import { type ClusterData, PulsarAdmin } from "@pulsewire/client/admin";
import { RemoteCluster, RemoteSubscriptions } from "@pulsewire/client/replication";
import type { Clock, Codec, ServerRuntime } from "@pulsewire/runtime";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { openCertificates } from "../files/pem-files.ts";
import { printable } from "../printable.ts";
import { authenticationOf, certificateAuthentication } from "../target/authentication.ts";
import { adminOptionsOf, explainFailure } from "../target/open-cluster.ts";
import type { PrintedTarget } from "../target/printed-command.ts";
import { flagOf, type SettingKey } from "../target/sources.ts";
import { proxyOptionsOf, resolveTarget, type Target, targetOf } from "../target/target.ts";
import { checkedAdminUrl, checkedUrl, impliedAdminUrl, shownUrl, unknownAdminUrl, usesTls } from "../target/urls.ts";
import { MoveError } from "./move-error.ts";
import type { MoveOptions } from "./move-options.ts";
import type { Report } from "./report.ts";

export type Side = "source" | "target";

/** The two clusters of a move. */
export interface Sides extends AsyncDisposable {
  /** The cluster that has the topics before the move. */
  readonly source: PulsarAdmin;
  /** The cluster that has them afterwards. */
  readonly target: PulsarAdmin;
  /** How printed commands reach the clusters. */
  readonly printed: Readonly<Record<Side, PrintedTarget>>;
  readonly sourceName: string;
  /** The name that the target has itself. */
  readonly targetName: string;
  /** The name under which the source knows the target. */
  readonly targetAlias: string;
  /** The addresses and credentials with which the source connects to the target. */
  readonly targetData: ClusterData;
  /** The URL that clients use in the future. */
  readonly targetUrl: string;
  readonly targetSubscriptions: RemoteSubscriptions;
  /** The connections that read and acknowledge entries. */
  readonly brokers: Readonly<Record<Side, RemoteCluster>>;
  readonly codec: Codec;
  readonly clock: Clock;
  readonly report: Report;
}

/** Connects to both clusters. Rejects with a `UsageError` or a `MoveError`. */
export async function connectSides(options: MoveOptions, runtime: ServerRuntime, report: Report): Promise<Sides> {
  const { to: targetUrl, toToken, toTrustCerts } = options;
  const targetAdminUrl = adminUrlOfTarget(options);
  // The source's brokers need the certificates too, even if the admin URL has no TLS.
  if (toTrustCerts !== undefined) openCertificates(["--to-trust-certs", toTrustCerts]);
  const settings = { url: targetUrl, adminUrl: targetAdminUrl, token: toToken, tlsTrustCertPath: toTrustCerts };
  const label = (key: SettingKey): string =>
    key === "tlsTrustCertPath" ? "--to-trust-certs" : flagOf(key).replace("--", "--to-");
  const destination = targetOf([{ name: "the flags", settings, label }]);
  const targetOptions = adminOptionsOf(destination, runtime);
  const origin = await resolveTarget(options, process.env);
  const source = new PulsarAdmin(adminOptionsOf(origin, runtime));
  const target = new PulsarAdmin(targetOptions);
  const sourceName = await nameOf(source, (error) => explainFailure(origin, error));
  const targetName = await nameOf(target, ({ message, code }) => {
    const advice = /^Auth/.test(code)
      ? "Set --to-token to a token of a superuser"
      : "If this is the wrong URL, set --to-admin-url";
    return printable(`Cannot administer the cluster at ${targetAdminUrl}: ${message}. ${advice}`);
  });
  const brokers = { source: brokersOf(origin, runtime), target: brokersOf(destination, runtime) };
  return {
    source,
    target,
    printed: { source: origin, target: destination },
    sourceName,
    targetName,
    // Two clusters can have the same name, for example `standalone`, but not within one of them.
    targetAlias: targetName === sourceName ? `${targetName}-new` : targetName,
    targetData: clusterDataOf(options, targetAdminUrl),
    targetUrl,
    targetSubscriptions: new RemoteSubscriptions(targetOptions, runtime),
    clock: runtime.clock,
    report,
    brokers,
    codec: runtime.codec,
    async [Symbol.asyncDispose]() {
      await Promise.all([brokers.source.close(), brokers.target.close()]);
    },
  };
}

function brokersOf(cluster: Target, runtime: ServerRuntime): RemoteCluster {
  const serviceUrl = cluster.url.value;
  const tls = cluster.tlsFor(serviceUrl);
  const authentication = authenticationOf(cluster.credentials, runtime) ?? certificateAuthentication(tls);
  return new RemoteCluster({
    serviceUrl,
    runtime,
    authenticateRedirects: true,
    ...(authentication && { authentication }),
    ...(tls && { tls }),
    ...proxyOptionsOf(cluster),
  });
}

/** Returns the URL of the target's admin REST API. */
function adminUrlOfTarget({ to, toAdminUrl }: MoveOptions): string {
  const url = checkedUrl(to, "--to");
  if (!url.startsWith("pulsar")) {
    throw new UsageError(`--to must be a URL such as pulsar://pulsar.example.com:6650, not ${shownUrl(url)}`);
  }
  const adminUrl = toAdminUrl === undefined ? impliedAdminUrl(url) : checkedAdminUrl(toAdminUrl, "--to-admin-url");
  if (adminUrl === undefined) throw unknownAdminUrl(url, "--to-admin-url");
  return adminUrl;
}

async function nameOf(admin: PulsarAdmin, explain: (error: PulsarError) => string | undefined): Promise<string> {
  try {
    const { clusterName } = await admin.brokers.runtimeConfiguration();
    if (clusterName) return clusterName;
    throw new PulsarError("ProtocolViolation", "The cluster does not return its name");
  } catch (error) {
    if (!(error instanceof PulsarError)) throw error;
    throw new MoveError("ClusterUnavailable", explain(error) ?? error.message, { cause: error });
  }
}

/** Returns the data with which brokers connect to the target. */
function clusterDataOf({ to, toToken, toTrustCerts }: MoveOptions, adminUrl: string): ClusterData {
  const isFile = toToken?.startsWith("file:") === true;
  return {
    ...(adminUrl.startsWith("https") ? { serviceUrlTls: adminUrl } : { serviceUrl: adminUrl }),
    ...(usesTls(to) ? { brokerServiceUrlTls: to, brokerClientTlsEnabled: true } : { brokerServiceUrl: to }),
    ...(toTrustCerts === undefined ? {} : { brokerClientTrustCertsFilePath: toTrustCerts }),
    ...(toToken === undefined
      ? {}
      : {
          authenticationPlugin: "org.apache.pulsar.client.impl.auth.AuthenticationToken",
          authenticationParameters: isFile ? toToken : `token:${toToken}`,
        }),
  };
}
