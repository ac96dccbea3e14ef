import type { PulsarAdmin } from "@pulsewire/client/admin";
import { TopicName } from "@pulsewire/protocol/topic-name";
import { nearestName } from "@pulsewire/runtime";
import { ifAllowed, isMissing } from "@pulsewire/workbench/admin/requests";
import { parseTopic, type TopicRef, wholeName } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { printable } from "../printable.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import { type PrintedTarget, printedCommand } from "./printed-command.ts";

/** The cluster in which a name is looked up. */
export interface SearchedCluster {
  readonly admin: PulsarAdmin;
  readonly target: PrintedTarget;
}

/** A topic that exists. */
export interface FoundTopic {
  readonly topic: TopicRef;
  /** 0 for a topic without partitions. */
  readonly partitions: number;
}

/** Thrown for a topic or a namespace that does not exist. The message suggests a similar name, or how to create it. */
export class MissingError extends UsageError {
  /** The outermost part of the name that is missing, as far as the role may know. */
  readonly missing: "tenant" | "namespace" | "topic";

  constructor(missing: MissingError["missing"], message: string) {
    super(printable(message));
    this.missing = missing;
  }
}

/** Parses the name of a topic. Throws a `UsageError`. */
export function topicNamed(name: string): TopicRef {
  try {
    const topic = parseTopic(TopicName.parse(name).toString());
    if (topic !== undefined && !name.startsWith("topic://")) return topic;
  } catch (error) {
    if (!(error instanceof Error) || error.name !== "ProtocolError") throw error;
  }
  throw new UsageError(printable(`"${name}" is not the name of a topic. Use NAME or TENANT/NAMESPACE/NAME`));
}

/**
 * Looks a topic up without creating it. Rejects with a `MissingError`, a `UsageError` or an error of the client.
 * @param creation Says how to create a missing topic. Default: with `topics create`.
 */
export async function findTopic(cluster: SearchedCluster, name: string, creation?: string): Promise<FoundTopic> {
  const { admin } = cluster;
  const topic = topicNamed(name);
  try {
    const partitions = await admin.topics.partitions(topic.name);
    // Older brokers report 0 partitions for a missing topic too.
    if (partitions === 0) await ifAllowed(admin.topics.stats(topic.name));
    return { topic, partitions };
  } catch (error) {
    throw isMissing(error) ? await missingTopic(cluster, topic, creation) : error;
  }
}

/** Returns the error for a topic that the cluster does not know. */
export async function missingTopic(
  cluster: SearchedCluster,
  { name, namespace, localName, isPersistent }: TopicRef,
  creation: string = creationAdvice(cluster.target, name),
): Promise<Error> {
  const { admin } = cluster;
  let names: string[] | undefined;
  try {
    names = await ifAllowed(admin.topics.list(namespace, isPersistent ? "persistent" : "non-persistent"));
  } catch (error) {
    if (isMissing(error)) return missingNamespace(cluster, namespace);
    throw error;
  }
  const others = (names ?? []).map((other) => parseTopic(wholeName(other))?.localName ?? "");
  const nearest = nearestName(localName, others);
  const short = name.replace(/^persistent:\/\/(public\/default\/)?/, "");
  const advice =
    nearest === undefined || nearest === localName
      ? creation
      : `Did you mean ${short.slice(0, -localName.length)}${nearest}?`;
  return new MissingError("topic", `The topic ${name} does not exist. ${advice}`);
}

/** Returns what to do about a topic that does not exist. */
export function creationAdvice(target: PrintedTarget, topic: string): string {
  return `Check its name, or create it with \`${printedCommand(target, "topics create", [shownTopic(topic)])}\``;
}

/** Returns the error for a namespace that the cluster does not know. */
export async function missingNamespace({ admin, target }: SearchedCluster, namespace: string): Promise<Error> {
  const [tenant = ""] = namespace.split("/");
  const missing = (kind: "tenant" | "namespace", name: string, others: readonly string[] = []): Error => {
    const nearest = nearestName(name, others, 2);
    const creation = printedCommand(target, `admin ${kind}s create`, [name]);
    const advice = nearest ? `Did you mean ${nearest}?` : `Create it with \`${creation}\``;
    return new MissingError(kind, `The ${kind} ${name} does not exist. ${advice}`);
  };
  try {
    return missing("namespace", namespace, await ifAllowed(admin.namespaces.list(tenant)));
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
  try {
    return missing("tenant", tenant, await ifAllowed(admin.tenants.list()));
  } catch (error) {
    if (!isMissing(error)) throw error;
    return new UsageError("The answer is not from Pulsar's admin API. Check --admin-url");
  }
}
