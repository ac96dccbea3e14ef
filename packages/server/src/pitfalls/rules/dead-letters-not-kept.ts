import { COMPACTION_CURSOR } from "@pulsewire/protocol";
import { PersistentTopic } from "../../broker/topic/persistent-topic.ts";
import { isDeadLetter } from "../seen/dead-letter.ts";
import type { Rule, RuleContext } from "./rule.ts";

const HARM =
  "A dead letter was stored in a topic without a subscription and without retention. Pulsar will delete it before " +
  "anyone has looked at it.";
const REMEDY =
  "Name a subscription in the dead-letter policy: initialSubscriptionName in TypeScript and Java, " +
  "initial_subscription_name in Python, InitialSubscriptionName in Go. Or give the topic a retention policy.";

/** Finds dead letters that nothing keeps. A retry topic always has the subscription of its consumer. */
export function deadLettersNotKept({ report, trustsDefaultRetention }: RuleContext): Rule {
  return {
    producer(seen, { topic }) {
      if (!(topic instanceof PersistentTopic)) return undefined;
      return {
        read(messages, publication) {
          if (keepsMessages(topic, trustsDefaultRetention())) return;
          if (!messages.some((message) => isDeadLetter(message, publication))) return;
          const { client } = seen;
          report({ code: "dead-letters-not-kept", topic: seen.topic.name, client, harm: HARM, remedy: REMEDY });
        },
      };
    },
  };
}

function keepsMessages({ policies, subscriptions, isClosing }: PersistentTopic, trustsDefault: boolean): boolean {
  const { retention, hasRetentionPolicy, replicationClusters } = policies;
  // A closing topic no longer lists its subscriptions, and another cluster can have one.
  if (isClosing || replicationClusters.length > 1) return true;
  const retains = retention.retentionTimeInMinutes !== 0 && retention.retentionSizeInMB !== 0;
  if (retains && (hasRetentionPolicy || trustsDefault)) return true;
  return [...subscriptions.values()].some(({ name, cursor }) => cursor.durable && name !== COMPACTION_CURSOR);
}
