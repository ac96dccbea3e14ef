import { PulsarError } from "@pulsewire/client";
import { AdminError, type PulsarAdmin } from "@pulsewire/client/admin";
import { each, isDenied, isMissing } from "@pulsewire/workbench/admin/requests";
import { type ListedTopic, listTopics } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { missingNamespace } from "./find-topic.ts";
import type { OpenCluster } from "./open-cluster.ts";
import { printedCommand } from "./printed-command.ts";
import { shortReason } from "./remedies.ts";

export interface Listing {
  /** The command that needs the list. */
  readonly command: "topics" | "queues";
  /** Undefined for all namespaces. */
  readonly namespace: string | undefined;
  /** Gets a sentence for each part of the cluster that is left out. */
  readonly notes: string[];
}

/** Returns the namespace that an argument such as `acme/shop` names, or `undefined` for the name of a topic. */
export function namespaceNamed(name: string): string | undefined {
  return /^([^/]+\/[^/]+)\/?$/.exec(name)?.[1];
}

/** Resolves with the topics of a namespace, or of all that the role may list, in alphabetical order. */
export function listedTopics(cluster: OpenCluster, listing: Listing): Promise<ListedTopic[]> {
  const { namespace } = listing;
  if (namespace === undefined) return allTopics(cluster, listing);
  return topicsIn(cluster.admin, namespace).catch(async (error: unknown) => {
    throw isMissing(error) ? await missingNamespace(cluster, namespace) : error;
  });
}

/** Returns whether the admin client has rejected a name that brokers accept from other clients, such as `..`. */
export function isUnaddressable(error: unknown): boolean {
  return (
    error instanceof PulsarError &&
    !(error instanceof AdminError) &&
    /^Invalid(Configuration|TopicName)$/.test(error.code)
  );
}

async function allTopics({ admin, target }: OpenCluster, { command, notes }: Listing): Promise<ListedTopic[]> {
  let tenants: string[];
  try {
    tenants = await admin.tenants.list();
  } catch (error) {
    if (!isDenied(error)) throw error;
    notes.push(
      `This role cannot list tenants, so these are the ${command} of public/default. Name another namespace to see its ${command}.`,
    );
    return topicsIn(admin, "public/default").catch((denied: unknown) => {
      if (!(denied instanceof AdminError)) throw denied;
      const named = (name: string): string => printedCommand(target, command, [name]);
      const queue = command === "queues" ? `, or its queue: ${named("TENANT/NAMESPACE/QUEUE")}` : "";
      throw new UsageError(
        `This role cannot list all ${command}. Name its namespace: ${named("TENANT/NAMESPACE")}${queue}`,
      );
    });
  }
  const skipping = <T>(name: string, list: Promise<T[]>): Promise<T[]> =>
    list.catch((error: unknown) => {
      if (isUnaddressable(error))
        notes.push(`The ${command} of ${name} are missing: no URL of the admin API can name it`);
      else if (!(error instanceof AdminError)) throw error;
      else if (!isMissing(error)) notes.push(`The ${command} of ${name} are missing: ${shortReason(error.reason)}`);
      return [];
    });
  const namespaces = await each(tenants, (tenant) => skipping(tenant, admin.namespaces.list(tenant)));
  // Names with a cluster in the middle are those of Pulsar 1, which the brokers' own health checks still use.
  const current = namespaces
    .flat()
    .filter((name) => name.split("/").length === 2)
    .sort();
  return (await each(current, (name) => skipping(name, topicsIn(admin, name)))).flat();
}

async function topicsIn(admin: PulsarAdmin, namespace: string): Promise<ListedTopic[]> {
  const domains = ["persistent", "non-persistent"] as const;
  const lists = domains.map(async (domain) => {
    const [names, partitioned] = await Promise.all([
      admin.topics.list(namespace, domain),
      admin.topics.listPartitioned(namespace, domain),
    ]);
    return listTopics(names, partitioned);
  });
  return (await Promise.all(lists)).flat();
}
