import { crc32c, type TopicName } from "@pulsewire/protocol";
import type { MetadataStat, MetadataStore } from "../../metadata/metadata-store.ts";
import { managedLedgerName, paths, topicOfLedger } from "./names.ts";

/** Reports that a persistent topic was created or deleted. */
export interface TopicListEvent {
  type: "created" | "deleted";
  topic: string;
}

/** Lists the persistent topics. A topic exists if its managed ledger exists in the metadata store. */
export class TopicList {
  readonly #store: MetadataStore;

  constructor(store: MetadataStore) {
    this.#store = store;
  }

  /** Returns the full names of a namespace's persistent topics, including each partition, sorted. */
  async list(namespace: string): Promise<string[]> {
    const names = await this.#store.children(paths.ledgers(namespace));
    return names.map((name) => topicOfLedger(namespace, name).toString()).sort();
  }

  /** Returns the full names of the stored segments of a scalable topic. */
  async segments(topic: TopicName): Promise<string[]> {
    const { namespace, localName } = topic.whole;
    const names = await this.#store.children(paths.segmentLedgers(topic.whole));
    return names.map((name) => `segment://${namespace}/${localName}/${name}`);
  }

  exists(topic: TopicName): Promise<boolean> {
    return this.#store.exists(`/managed-ledgers/${managedLedgerName(topic)}`);
  }

  /** Returns the version and the times of the list of a topic's ledgers. */
  async stat(topic: TopicName): Promise<MetadataStat | undefined> {
    return (await this.#store.get(paths.ledger(topic)))?.stat;
  }

  watch(namespace: string, listener: (event: TopicListEvent) => void): Disposable {
    const prefix = `${paths.ledgers(namespace)}/`;
    return this.#store.watch(prefix, ({ type, key }) => {
      const encoded = key.slice(prefix.length);
      if ((type !== "created" && type !== "deleted") || encoded.includes("/")) return;
      listener({ type, topic: topicOfLedger(namespace, encoded).toString() });
    });
  }
}

/** Returns Pulsar's hash of a list of topics: the CRC32C of the sorted names joined by commas, as little-endian hex. */
export function topicsHash(topics: readonly string[]): string {
  if (topics.length === 0) return "00000000";
  const crc = crc32c(new TextEncoder().encode([...topics].sort().join(",")));
  const hex = crc.toString(16).padStart(8, "0");
  return hex.slice(6, 8) + hex.slice(4, 6) + hex.slice(2, 4) + hex.slice(0, 2);
}
