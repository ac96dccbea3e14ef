import { ProtocolError } from "./protocol-error.ts";

export type TopicDomain = "persistent" | "non-persistent" | "segment" | "topic";

const SCALABLE = "topic://";

const PARTITION_SUFFIX = "-partition-";
/** The last part of a segment's name: its first and last hash, and its id. */
const SEGMENT = /^([0-9a-f]{4})-([0-9a-f]{4})-(0|[1-9]\d{0,14})$/;

/**
 * The parts of a topic name: `persistent://tenant/namespace/local`. The older V1 names have a cluster before the namespace.
 * Short names (`local`, `tenant/namespace/local`) get the default domain `persistent` and namespace `public/default`.
 * A segment of a scalable topic has a name such as `segment://tenant/namespace/topic/0000-7fff-1`.
 */
export class TopicName {
  readonly domain: TopicDomain;
  readonly tenant: string;
  /** Only in V1 names. */
  readonly cluster: string | undefined;
  readonly namespacePortion: string;
  readonly localName: string;
  /** The number after `-partition-`, or -1. */
  readonly partitionIndex: number;

  private constructor(domain: TopicDomain, tenant: string, cluster: string | undefined, ns: string, local: string) {
    this.domain = domain;
    this.tenant = tenant;
    this.cluster = cluster;
    this.namespacePortion = ns;
    this.localName = local;
    this.partitionIndex = partitionIndexOf(local);
  }

  /** Parses a name. Throws a `ProtocolError` with the code `InvalidName`. */
  static parse(text: string): TopicName {
    const at = text.indexOf("://");
    if (at < 0) {
      const parts = text.split("/");
      if (parts.length === 1) return TopicName.#make("persistent", ["public", "default", text], text);
      if (parts.length === 3) return TopicName.#make("persistent", parts, text);
      throw invalid(text, "a short name is local or tenant/namespace/local");
    }
    const domain = text.slice(0, at);
    if (domain !== "persistent" && domain !== "non-persistent" && domain !== "segment") {
      throw invalid(text, `unknown domain ${domain}`);
    }
    const parts = text.slice(at + 3).split("/");
    if (domain === "segment") return TopicName.#segment(parts, text);
    if (parts.length < 3) throw invalid(text, "it needs tenant/namespace/local");
    return TopicName.#make(domain, parts, text);
  }

  /**
   * Parses the name of any topic, also of a scalable one, such as `topic://tenant/namespace/local`. Throws a
   * `ProtocolError` with the code `InvalidName`.
   */
  static parseAny(text: string): TopicName {
    if (!text.startsWith(SCALABLE)) return TopicName.parse(text);
    const parts = text.slice(SCALABLE.length).split("/");
    if (parts.length !== 3) throw invalid(text, "it needs tenant/namespace/local");
    return TopicName.#make("topic", parts, text);
  }

  static #segment(parts: readonly string[], text: string): TopicName {
    const [topic = "", segment = "", ...rest] = parts.slice(2);
    const [, start = "", end = ""] = SEGMENT.exec(segment) ?? [];
    if (end === "" || rest.length > 0) throw invalid(text, "it needs tenant/namespace/topic/0000-ffff-0");
    if (start > end) throw invalid(text, "the first hash of the segment is higher than the last one");
    const { tenant, namespacePortion } = TopicName.#make("segment", [...parts.slice(0, 2), topic], text);
    return new TopicName("segment", tenant, undefined, namespacePortion, `${topic}/${segment}`);
  }

  static #make(domain: TopicDomain, parts: readonly string[], text: string): TopicName {
    if (parts.slice(0, 3).some((p) => p.trim() === "")) throw invalid(text, "a part of it is empty");
    if (parts.length === 3) {
      const [tenant, ns, local] = parts as [string, string, string];
      checkEntity(tenant, text);
      checkEntity(ns, text);
      return new TopicName(domain, tenant, undefined, ns, local);
    }
    const [tenant, cluster, ns, ...rest] = parts as [string, string, string, ...string[]];
    const local = rest.join("/");
    if (local === "") throw invalid(text, "a part of it is empty");
    return new TopicName(domain, tenant, cluster, ns, local);
  }

  /** Whether the messages are stored. */
  get persistent(): boolean {
    return this.domain !== "non-persistent";
  }

  /** Whether this is the name of a scalable topic. */
  get scalable(): boolean {
    return this.domain === "topic";
  }

  /** The whole topic that a partition or segment belongs to. Other topics return themselves. */
  get whole(): TopicName {
    if (this.domain === "segment") {
      const topic = this.localName.slice(0, this.localName.lastIndexOf("/"));
      return new TopicName("persistent", this.tenant, undefined, this.namespacePortion, topic);
    }
    return this.partitionIndex < 0 ? this : TopicName.parse(this.partitionedTopicName);
  }

  /** `tenant/namespace`, or `tenant/cluster/namespace` in V1. */
  get namespace(): string {
    const { tenant, cluster, namespacePortion } = this;
    return cluster === undefined ? `${tenant}/${namespacePortion}` : `${tenant}/${cluster}/${namespacePortion}`;
  }

  /** The name without the suffix of a partition. */
  get partitionedTopicName(): string {
    return withoutPartition(this.toString());
  }

  /** The name of partition `index` of this topic. */
  partition(index: number): string {
    return partitionName(this.partitionedTopicName, index);
  }

  toString(): string {
    return `${this.domain}://${this.namespace}/${this.localName}`;
  }
}

/** Returns the name of a topic's partition. */
export function partitionName(topic: string, index: number): string {
  return `${topic}${PARTITION_SUFFIX}${index}`;
}

/** Returns the number after the last `-partition-` of a name, or -1 if there is no valid number. */
export function partitionIndexOf(name: string): number {
  const at = name.lastIndexOf(PARTITION_SUFFIX);
  if (at < 0) return -1;
  const digits = name.slice(at + PARTITION_SUFFIX.length);
  return /^(0|[1-9]\d{0,8})$/.test(digits) ? Number(digits) : -1;
}

/** Returns the name of the partitioned topic for the name of a partition, and any other name unchanged. */
export function withoutPartition(name: string): string {
  return partitionIndexOf(name) < 0 ? name : name.slice(0, name.lastIndexOf(PARTITION_SUFFIX));
}

const ENTITY = /^[-=:.\w]+$/;

function checkEntity(name: string, text: string): void {
  if (!ENTITY.test(name)) throw invalid(text, `"${name}" can only contain letters, digits and - = : . _`);
}

function invalid(text: string, why: string): ProtocolError {
  return new ProtocolError("InvalidName", `"${text}" is not a topic name: ${why}`);
}

/**
 * Pulsar creates a log named `<topic>-<subscription>` with this suffix before it accepts the first acknowledgement in a
 * transaction, and keeps it as long as the subscription.
 */
export const PENDING_ACK_SUFFIX = "__transaction_pending_ack";
