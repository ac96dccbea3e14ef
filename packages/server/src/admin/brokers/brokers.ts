import { profileOf } from "../../broker/settings/profiles.ts";
import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";

export function listBrokers({ context }: AdminCall): string[] {
  return context.brokers.map((broker) => broker.brokerId);
}

/**
 * Returns `ok`, or status 500 with the problems that prevent the cluster from storing messages. Lists damaged topics only
 * with `damage=true`, because Pulsar's tools take any other text for a failure.
 */
export async function checkHealth({ c, server }: AdminCall): Promise<Response> {
  const problems = await server.problems(c.env.brokerId);
  if (problems.length > 0) throw new AdminError(500, problems.join("; "));
  const damage = c.req.query("damage") === "true" ? await server.damage() : undefined;
  return damage === undefined ? c.text("ok") : c.json(damage);
}

export function isReady({ c }: AdminCall): Response {
  return c.text("ok");
}

export function getVersion({ c, context }: AdminCall): Response {
  return c.text(profileOf(context.settings).release);
}

export function getLeader({ context }: AdminCall): unknown {
  const [leader] = context.brokers;
  if (leader === undefined) throw new AdminError(404, "Couldn't find leader broker");
  return { serviceUrl: leader.webServiceUrl, brokerId: leader.brokerId };
}

/** Returns the bundles that a broker owns. */
export function getOwnedBundles({ context, c }: AdminCall): unknown {
  const brokerId = c.req.param("brokerId") ?? "";
  const owned = context.ownedBundles(brokerId);
  if (owned === undefined) throw new AdminError(404, `Broker id '${brokerId}' not found in available brokers.`);
  const status = { broker_assignment: "shared", is_controlled: false, is_active: true };
  return Object.fromEntries(owned.map((bundle) => [bundle, status]));
}

/** Applies the backlog quotas of all topics now, instead of at the next periodic check. */
export function checkBacklogQuotas({ context }: AdminCall): void {
  context.checkBacklogs();
}

/** Returns where the metadata is stored. The server has no separate metadata service. */
export function getInternalConfiguration(): unknown {
  return {
    metadataStoreUrl: "memory:local",
    configurationMetadataStoreUrl: "memory:local",
    zookeeperServers: "memory:local",
    configurationStoreServers: "memory:local",
    ledgersRootPath: "/ledgers",
  };
}

/** Closes the broker that receives the request. The client gets the answer first. */
export function shutDown({ c, server }: AdminCall): void {
  server.shutDownBroker(c.env.brokerId);
}
