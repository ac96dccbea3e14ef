import { PulsarError } from "@pulsewire/client";
import { AdminError, type PulsarAdmin } from "@pulsewire/client/admin";
import { counted } from "@pulsewire/runtime/units";
import { each, isDenied, isMissing } from "@pulsewire/workbench/admin/requests";
import { readTopic } from "@pulsewire/workbench/topics/contents";
import { isSystemTopic, type ListedTopic, listTopics } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { printable } from "../printable.ts";
import { missingNamespace } from "../target/find-topic.ts";
import type { OpenCluster } from "../target/open-cluster.ts";
import { printedCommand } from "../target/printed-command.ts";
import { shortReason } from "../target/remedies.ts";
import type { RateMeter } from "./rate-meter.ts";
import { summaryOf, type TopicSummary } from "./topic-summary.ts";

/** A topic whose statistics the cluster does not return. */
interface UnreadTopic {
  readonly topic: string;
  readonly error: string;
}

export type ListRow = TopicSummary | UnreadTopic;

interface Scope {
  /** Undefined for all namespaces. */
  readonly namespace: string | undefined;
  readonly withSystem: boolean;
}

/** Reads the topics in alphabetical order. The notes say what is missing. */
export async function readList(
  cluster: OpenCluster,
  { namespace, withSystem }: Scope,
  meter: RateMeter,
  onRead: () => void,
): Promise<{ topics: ListRow[]; notes: string[] }> {
  const { admin, target } = cluster;
  const notes: string[] = [];
  const listed =
    namespace === undefined
      ? await allTopics(cluster, notes)
      : await topicsIn(admin, namespace).catch(async (error: unknown) => {
          throw isMissing(error) ? await missingNamespace(cluster, namespace) : error;
        });
  const wanted = listed.filter((topic) => withSystem || !isSystemTopic(topic));
  const rows = await each(wanted, async ({ name, isPartitioned }): Promise<ListRow[]> => {
    try {
      const contents = await readTopic(admin, name, isPartitioned ? {} : { partitions: 0 });
      return contents === undefined ? [] : [await summaryOf(cluster, contents, meter)];
    } catch (error) {
      if (isUnaddressable(error)) return [{ topic: name, error: `no URL of the admin API can name ${name}` }];
      if (!(error instanceof AdminError)) throw error;
      return [{ topic: name, error: shortReason(error.reason) }];
    } finally {
      onRead();
    }
  });
  const topics = rows.flat();
  const unread = topics.filter((row) => "error" in row);
  if (unread[0]) notes.push(`The figures of ${counted(unread.length, "topic")} are missing: ${unread[0].error}`);
  const create = printedCommand(target, "topics create", ["NAME"]);
  if (topics.length === 0) notes.push(`There are no topics. Create one with \`${create}\`.`);
  return { topics, notes: notes.map(printable) };
}

/** Returns whether the admin client has rejected a name that brokers accept from other clients, such as `..`. */
function isUnaddressable(error: unknown): boolean {
  return (
    error instanceof PulsarError &&
    !(error instanceof AdminError) &&
    /^Invalid(Configuration|TopicName)$/.test(error.code)
  );
}

async function allTopics({ admin, target }: OpenCluster, notes: string[]): Promise<ListedTopic[]> {
  let tenants: string[];
  try {
    tenants = await admin.tenants.list();
  } catch (error) {
    if (!isDenied(error)) throw error;
    notes.push(
      "This role cannot list tenants, so these are the topics of public/default. Name another namespace to see its topics.",
    );
    return topicsIn(admin, "public/default").catch((denied: unknown) => {
      if (!(denied instanceof AdminError)) throw denied;
      const command = printedCommand(target, "topics", ["TENANT/NAMESPACE"]);
      throw new UsageError(`This role cannot list all topics. Name its namespace: ${command}`);
    });
  }
  const skipping = <T>(name: string, list: Promise<T[]>): Promise<T[]> =>
    list.catch((error: unknown) => {
      if (isUnaddressable(error)) notes.push(`The topics of ${name} are missing: no URL of the admin API can name it`);
      else if (!(error instanceof AdminError)) throw error;
      else if (!isMissing(error)) notes.push(`The topics of ${name} are missing: ${shortReason(error.reason)}`);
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
