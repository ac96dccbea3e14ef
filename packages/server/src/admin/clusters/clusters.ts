import type { ClusterData } from "../../broker/policies/cluster-data.ts";
import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";
import { listOf, text } from "../policies/values.ts";
import { isRecord } from "../request-body.ts";
import { RESOURCE_NAME } from "../resource-name.ts";

/** Fields that Pulsar returns for each cluster. */
const SHOWN_ALWAYS = {
  brokerClientTlsEnabled: false,
  tlsAllowInsecureConnection: false,
  brokerClientTlsEnabledWithKeyStore: false,
};

/** The URLs in the data of a cluster: field, scheme, name in errors, and port in examples. */
const URLS = [
  ["serviceUrl", "http", "service", 8080],
  ["serviceUrlTls", "https", "service tls", 8443],
  ["brokerServiceUrl", "pulsar", "broker service", 6650],
  ["brokerServiceUrlTls", "pulsar+ssl", "broker service tls", 6651],
] as const;

/** Returns the data of a cluster. Rejects with status 404 if the cluster does not exist. */
async function existing({ context }: AdminCall, name: string): Promise<ClusterData> {
  const stored = await context.resources.clusters.get(name);
  if (stored !== undefined) return stored;
  if (name !== context.clusterName || context.resources.isOwnClusterDeleted)
    throw new AdminError(404, "Cluster does not exist");
  const [broker] = context.brokers;
  return {
    serviceUrl: broker?.webServiceUrl ?? "",
    brokerServiceUrl: broker?.serviceUrl ?? "",
    ...(broker?.serviceUrlTls === undefined ? {} : { brokerServiceUrlTls: broker.serviceUrlTls }),
    brokerClientTlsTrustStoreType: "JKS",
    brokerClientTlsKeyStoreType: "JKS",
    brokerClientSslFactoryPlugin: "org.apache.pulsar.common.util.DefaultPulsarSslFactory",
  };
}

/** Rejects with `status` if the cluster in the path does not exist. */
export async function requireCluster(call: AdminCall, status: 404 | 412 = 412): Promise<string> {
  const name = call.param("cluster");
  if ((await listClusters(call)).includes(name)) return name;
  throw new AdminError(status, `Cluster ${name} does not exist.`);
}

export async function listClusters({ context }: AdminCall): Promise<string[]> {
  const { clusters, isOwnClusterDeleted } = context.resources;
  return [...new Set([...(isOwnClusterDeleted ? [] : [context.clusterName]), ...(await clusters.list())])].sort();
}

export async function getCluster(call: AdminCall): Promise<unknown> {
  return { ...SHOWN_ALWAYS, ...(await existing(call, call.param("cluster"))) };
}

async function clusterData(call: AdminCall): Promise<ClusterData> {
  const body = await call.json();
  if (!isRecord(body)) throw new AdminError(400, "cluster data is required");
  for (const [field, scheme, name, example] of URLS) {
    const url = body[field];
    if (!url || (typeof url === "string" && url.startsWith(`${scheme}://`))) continue;
    throw new AdminError(400, `Illegal ${name} url, example: ${scheme}://pulsar.example.com:${example}`);
  }
  return body;
}

export async function createCluster(call: AdminCall): Promise<Response> {
  const name = call.param("cluster");
  const data = await clusterData(call);
  if (!RESOURCE_NAME.test(name)) throw new AdminError(412, "Cluster name is not valid");
  if ((await listClusters(call)).includes(name)) throw new AdminError(409, "Cluster already exists");
  await call.context.resources.clusters.put(name, data);
  return call.empty();
}

export async function updateCluster(call: AdminCall): Promise<Response> {
  const name = call.param("cluster");
  const data = await clusterData(call);
  await existing(call, name);
  await call.context.resources.clusters.put(name, data);
  return call.empty();
}

export async function deleteCluster(call: AdminCall): Promise<void> {
  const name = call.param("cluster");
  await existing(call, name);
  const { tenants, clusters } = call.context.resources;
  const used = await Promise.all((await tenants.list()).map((tenant) => tenants.get(tenant)));
  if (used.some((tenant) => tenant?.allowedClusters.includes(name))) {
    throw new AdminError(412, "Cluster not empty");
  }
  if ((await clusters.get(name)) !== undefined) await clusters.delete(name);
  if (name === call.context.clusterName) call.context.resources.isOwnClusterDeleted = true;
}

export async function getPeers(call: AdminCall): Promise<unknown> {
  return (await existing(call, call.param("cluster"))).peerClusterNames ?? call.empty();
}

export async function setPeers(call: AdminCall): Promise<void> {
  const name = call.param("cluster");
  const peers = listOf(text)((await call.json()) ?? [], "The body");
  const data = await existing(call, name);
  const known = await listClusters(call);
  for (const peer of peers) {
    if (peer === name) throw new AdminError(412, `${name} itself can't be part of peer-list`);
    if (!known.includes(peer)) throw new AdminError(412, `Peer cluster ${peer} does not exist`);
  }
  await call.context.resources.clusters.put(name, { ...data, peerClusterNames: peers });
}
