import { TopicName } from "@pulsewire/protocol";
import { paths, topicOfLedger } from "../../broker/resources/names.ts";
import type { Resources } from "../../broker/resources/resources.ts";
import type { MetadataStore } from "../../metadata/index.ts";

/** Yields all stored topics, including partitions and the segments of scalable topics. */
export async function* storedTopics({
  resources,
  metadata,
}: {
  resources: Resources;
  metadata: MetadataStore;
}): AsyncGenerator<TopicName> {
  for (const tenant of await resources.tenants.list()) {
    for (const namespace of await resources.namespaces.list(tenant)) {
      for (const encoded of await metadata.children(paths.ledgers(namespace))) yield topicOfLedger(namespace, encoded);
      for (const encoded of await metadata.children(paths.scalableTopics(namespace))) {
        for (const name of await resources.topics.segments(topicOfLedger(namespace, encoded)))
          yield TopicName.parse(name);
      }
    }
  }
}
