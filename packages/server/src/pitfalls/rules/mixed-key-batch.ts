import { CommandSubscribeSubType } from "@pulsewire/protocol";
import { clientText, quoted } from "../seen/names.ts";
import type { SeenMessage } from "../seen/seen.ts";
import type { Rule, RuleContext } from "./rule.ts";

const REMEDY =
  'Batch by key: batchingType "KeyBased" or none in TypeScript, batcherBuilder(BatcherBuilder.KEY_BASED) in Java, ' +
  "batching_type=BatchingType.KeyBased in Python, BatcherBuilderType: KeyBasedBatchBuilder in Go. Or turn batching off.";

/** Finds batches with several keys that go to a Key_Shared subscription. */
export function mixedKeyBatch({ sampler, report }: RuleContext): Rule {
  return {
    consumer(seen, { topic }) {
      if (seen.type !== CommandSubscribeSubType.Key_Shared) return undefined;
      const { subscription } = seen;
      let isFound = false;
      const check = (messages: readonly SeenMessage[], { producerName }: { producerName: string }): void => {
        if (!isMixed(messages)) return;
        isFound = true;
        report({
          code: "mixed-key-batch",
          topic: seen.topic.name,
          subscription,
          client: clientText("producer", producerName, topic.producers.get(producerName)?.session),
          harm:
            `A batch with several keys went to the Key_Shared subscription ${quoted(subscription)}. Pulsar delivers a ` +
            "whole batch by its first key, so several consumers will process one key at the same time and out of order.",
          remedy: REMEDY,
        });
      };
      return {
        delivered(deliveries) {
          for (const { entry } of deliveries) {
            if (isFound || entry.messageCount < 2) continue;
            if (sampler.takes(seen, entry.metadata, entry.data.length)) sampler.read(entry.data, check);
          }
        },
      };
    },
  };
}

/** Returns whether a message travels under a key that is not its own. A message without a key can go to any consumer. */
function isMixed(messages: readonly SeenMessage[]): boolean {
  const keys = messages.map(keyOf);
  return keys.some((key) => key !== undefined && key !== keys[0]);
}

/** Returns the bytes that a broker hashes, in base64. */
function keyOf({ metadata: { orderingKey, partitionKey, partitionKeyB64Encoded } }: SeenMessage): string | undefined {
  if (orderingKey !== undefined) return orderingKey.toBase64();
  if (partitionKey === undefined || partitionKey === "") return undefined;
  return partitionKeyB64Encoded === true ? partitionKey : new TextEncoder().encode(partitionKey).toBase64();
}
