import { COMPACTION_CURSOR } from "@pulsewire/protocol";
import { DEAD_LETTER_SUFFIX, LETTER } from "@pulsewire/protocol/letters";
import { PersistentTopic } from "../../broker/topic/persistent-topic.ts";
import { isLetter, type SeenMessage } from "../seen/seen.ts";
import type { Rule, RuleContext } from "./rule.ts";

/** Words in the names that applications give to dead-letter topics. */
const TELLING_NAME = /dlq|dlt|dead|fail|error|poison|park|reject/i;

const HARM =
  "A dead letter was stored in a topic without a subscription and without retention. Pulsar will delete it before " +
  "anyone has looked at it.";
const REMEDY =
  "Name a subscription in the dead-letter policy: initialSubscriptionName in TypeScript and Java, " +
  "initial_subscription_name in Python, InitialSubscriptionName in Go. Or give the topic a retention policy.";

/** Finds dead letters that nothing keeps. A retry topic always has the subscription of its consumer. */
export function deadLettersNotKept({ report }: RuleContext): Rule {
  return {
    producer(seen, { topic }) {
      if (!(topic instanceof PersistentTopic)) return undefined;
      const hasUsualName = seen.topic.name.endsWith(DEAD_LETTER_SUFFIX);
      // A handler can pass the properties of a retried message on to its result.
      const isDead = ({ metadata }: SeenMessage): boolean =>
        isLetter(metadata) &&
        (TELLING_NAME.test(topic.name.localName) || !metadata.properties.some(({ key }) => key === LETTER.retries));
      return {
        read(messages) {
          if (!(hasUsualName || messages.some(isDead)) || keepsMessages(topic)) return;
          const { client } = seen;
          report({ code: "dead-letters-not-kept", topic: seen.topic.name, client, harm: HARM, remedy: REMEDY });
        },
      };
    },
  };
}

function keepsMessages({ policies, subscriptions, isClosing }: PersistentTopic): boolean {
  const { retention, replicationClusters } = policies;
  // A closing topic no longer lists its subscriptions, and another cluster can have one.
  if (isClosing || replicationClusters.length > 1) return true;
  if (retention.retentionTimeInMinutes !== 0 && retention.retentionSizeInMB !== 0) return true;
  return [...subscriptions.values()].some(({ name, cursor }) => cursor.durable && name !== COMPACTION_CURSOR);
}
