/** Creates and deletes tenants, namespaces, topics and subscriptions. */

import { formatCount } from "@pulsewire/runtime/units";
import { ifAllowed, ifExists } from "@pulsewire/workbench/admin/requests";
import { CONSOLE_SUBSCRIPTION } from "@pulsewire/workbench/topics/own-subscriptions";
import { mistakeInTopicName, PARTITIONS_MAX } from "@pulsewire/workbench/topics/rules";
import { partitionIndex, retryTopicOf, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { Change } from "../access/use-preview.ts";
import { adminCommand } from "./change.ts";

/** Returns what is wrong with the name of a new tenant or namespace. */
export function mistakeInName(name: string, taken: readonly string[]): string | undefined {
  if (name === "") return "Enter a name.";
  if (!/^[-=:.\w]+$/.test(name) || /^\.\.?$/.test(name)) return "A name consists of letters, digits and - = : . _";
  return taken.includes(name) ? `${name} already exists.` : undefined;
}

/** Returns what is wrong with the last part of a new topic's name. */
export function mistakeInTopic(name: string, partitions: number, taken: readonly string[]): string | undefined {
  if (name === "") return "Enter a name.";
  return mistakeInTopicName(name, partitions) ?? (taken.includes(name) ? `${name} already exists.` : undefined);
}

export function mistakeInPartitions(partitions: number, least: number): string | undefined {
  if (Number.isInteger(partitions) && partitions >= least && partitions <= PARTITIONS_MAX) return undefined;
  return `Enter a number of partitions from ${least} to ${formatCount(PARTITIONS_MAX)}.`;
}

export function mistakeInSubscription(name: string, taken: readonly string[]): string | undefined {
  if (name === "") return "Enter a name.";
  if (name.startsWith(CONSOLE_SUBSCRIPTION)) return `Names that start with ${CONSOLE_SUBSCRIPTION} are reserved.`;
  return taken.includes(name) ? `${name} already exists.` : undefined;
}

const forced = (force: boolean): string[] => (force ? ["--force"] : []);

export function createTenant(name: string, adminRoles: readonly string[], allowedClusters: readonly string[]): Change {
  const roles = adminRoles.length === 0 ? [] : [`--admin-roles=${adminRoles.join(",")}`];
  return {
    command: adminCommand("tenants", "create", name, ...roles, `--allowed-clusters=${allowedClusters.join(",")}`),
    run: ({ admin }) => admin.tenants.create(name, { adminRoles, allowedClusters }),
  };
}

export function deleteTenant(name: string, force: boolean): Change {
  return {
    command: adminCommand("tenants", "delete", name, ...forced(force)),
    run: ({ admin }) => admin.tenants.delete(name, { force }),
  };
}

export function createNamespace(name: string): Change {
  return { command: adminCommand("namespaces", "create", name), run: ({ admin }) => admin.namespaces.create(name) };
}

export function deleteNamespace(name: string, force: boolean): Change {
  return {
    command: adminCommand("namespaces", "delete", name, ...forced(force)),
    run: ({ admin }) => admin.namespaces.delete(name, { force }),
  };
}

/** @param partitions 0 for a topic without partitions. */
export function createTopic({ name }: TopicRef, partitions: number): Change {
  if (partitions === 0) {
    return { command: adminCommand("topics", "create", name), run: ({ admin }) => admin.topics.create(name) };
  }
  return {
    command: adminCommand("topics", "create-partitioned-topic", name, `--partitions=${partitions}`),
    run: ({ admin }) => admin.topics.createPartitioned(name, partitions),
  };
}

export function growTopic({ name }: TopicRef, partitions: number): Change {
  return {
    command: adminCommand("topics", "update-partitioned-topic", name, `--partitions=${partitions}`),
    run: ({ admin }) => admin.topics.updatePartitions(name, partitions),
  };
}

export function deleteTopic({ name }: TopicRef, partitions: number, force: boolean): Change {
  return {
    command: adminCommand("topics", partitions === 0 ? "delete" : "delete-partitioned-topic", name, ...forced(force)),
    run: ({ admin }) => admin.topics[partitions === 0 ? "delete" : "deletePartitioned"](name, { force }),
  };
}

export function createSubscription({ name }: TopicRef, subscription: string, start: "earliest" | "latest"): Change {
  const options = [`--subscription=${subscription}`, `--messageId=${start}`];
  return {
    command: adminCommand("topics", "create-subscription", name, ...options),
    run: ({ admin }) => admin.subscriptions.create(name, subscription, start),
  };
}

/** Returns the retry topic whose subscription goes with a deleted one. The other partitions of a topic still need it. */
export function retryTopicToLeave({ name }: TopicRef, subscription: string): TopicRef | undefined {
  return partitionIndex(name) < 0 ? retryTopicOf(name, subscription) : undefined;
}

/** Also deletes the subscription of the retry topic, which would otherwise go on accepting returned letters. */
export function deleteSubscription(topic: TopicRef, subscription: string): Change {
  return {
    command: adminCommand("topics", "unsubscribe", topic.name, `--subscription=${subscription}`),
    async run({ admin }) {
      await admin.subscriptions.delete(topic.name, subscription);
      const retryTopic = retryTopicToLeave(topic, subscription);
      if (retryTopic) await ifAllowed(ifExists(admin.subscriptions.delete(retryTopic.name, subscription)));
    },
  };
}
