import { BoundedMap } from "@pulsewire/runtime";
import { PersistentTopic } from "../../broker/topic/persistent-topic.ts";
import { comparePositions, type Position } from "../../managed-ledger/position.ts";
import { identityOf, type Pitfall } from "../pitfall.ts";
import { quoted } from "../seen/names.ts";
import type { SeenClient, SeenConsumer } from "../seen/seen.ts";
import { REMEMBERED_MAX, type Rule } from "./rule.ts";

const CODE = "missed-before-subscription";
const REMEDY =
  "Create the subscription before the producers start, or subscribe at the earliest position: initialPosition in " +
  "TypeScript, subscriptionInitialPosition in Java, initial_position in Python, SubscriptionInitialPosition in Go.";

interface Partition {
  hadSubscription: boolean;
  /** The first message that was stored since a reader has last got one. */
  firstUnread: Position | undefined;
}

/** Finds the first subscription of a topic if it starts behind messages that no consumer or reader has got. */
export function missedBeforeSubscription(): Rule {
  const partitions = new BoundedMap<Partition>(REMEMBERED_MAX);
  /** The findings, each with the last position that was skipped in a partition. */
  const missed = new BoundedMap<{ pitfall: Pitfall; skipped: Map<number, Position> }>(REMEMBERED_MAX);

  function partitionOf({ topic, partition }: SeenClient): Partition {
    const key = `${topic.id} ${partition}`;
    const state = partitions.get(key) ?? { hadSubscription: false, firstUnread: undefined };
    partitions.renew(key, state);
    return state;
  }

  return {
    producer(seen, { topic }) {
      if (!(topic instanceof PersistentTopic)) return undefined;
      const state = partitionOf(seen);
      return {
        stored({ metadata }, position) {
          // A transaction can still be aborted.
          if (state.hadSubscription || metadata.txnidLeastBits !== undefined) return;
          state.firstUnread ??= position;
        },
      };
    },
    consumer(seen, { topic, isNew }) {
      if (!(topic instanceof PersistentTopic)) return undefined;
      const state = partitionOf(seen);
      if (!seen.isDurable) {
        return {
          delivered() {
            state.firstUnread = undefined;
          },
        };
      }
      const key = identityOf({ code: CODE, topic: seen.topic.name, subscription: seen.subscription });
      const start = topic.subscriptions.get(seen.subscription)?.cursor.markDeleted;
      const { firstUnread, hadSubscription } = state;
      state.hadSubscription = true;
      // A replicated topic can have subscriptions in other clusters.
      const durable = [...topic.subscriptions.values()].filter(({ cursor }) => cursor.durable);
      const isOnly = durable.length === 1 && topic.policies.replicationClusters.length <= 1;
      const isFirst = isNew && !hadSubscription && isOnly;
      if (isFirst && firstUnread !== undefined && start !== undefined && comparePositions(firstUnread, start) <= 0) {
        const finding = missed.get(key) ?? { pitfall: pitfallOf(seen), skipped: new Map() };
        finding.skipped.set(seen.partition, start);
        missed.renew(key, finding);
      }
      const skipped = missed.get(key)?.skipped.get(seen.partition);
      if (skipped === undefined) return undefined;
      return {
        // A consumer that seeks back has chosen its start.
        delivered([first]) {
          if (first !== undefined && comparePositions(first.entry, skipped) <= 0) missed.delete(key);
        },
      };
    },
    pending: () => [...missed.values()].map(({ pitfall }) => pitfall),
  };
}

function pitfallOf({ topic, subscription, client }: SeenConsumer): Pitfall {
  const harm =
    `The first subscription, ${quoted(subscription)}, started behind messages that no consumer has read. Messages will ` +
    "be lost whenever a producer starts before this consumer, for example in a new environment.";
  return { code: CODE, topic: topic.name, subscription, client, harm, remedy: REMEDY };
}
