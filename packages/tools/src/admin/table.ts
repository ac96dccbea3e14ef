import type { Rows } from "./row.ts";
import { BROKERS, CLUSTERS, TENANTS } from "./table/cluster-rows.ts";
import { NAMESPACES } from "./table/namespace-rows.ts";
import { NAMESPACE_POLICIES, OLDER_TOPIC_POLICIES, TOPIC_POLICIES } from "./table/policy-rows.ts";
import { SCHEMAS } from "./table/schema-rows.ts";
import { SUBSCRIPTIONS } from "./table/subscription-rows.ts";
import { TOPICS } from "./table/topic-rows.ts";

export interface Group {
  readonly summary: string;
  readonly rows: Rows;
}

/**
 * All subcommands of `pulsewire admin`. Parsing, help texts and requests follow from this table. To add a subcommand,
 * add its row, and a line to `test/commands/recordings/runs.jsonl` that compares it with `pulsar-admin`.
 */
export const TABLE: Readonly<Record<string, Group>> = {
  brokers: { summary: "health and configuration of brokers", rows: BROKERS },
  clusters: { summary: "the clusters that this cluster knows", rows: CLUSTERS },
  tenants: { summary: "tenants", rows: TENANTS },
  namespaces: { summary: "namespaces, their permissions and policies", rows: { ...NAMESPACES, ...NAMESPACE_POLICIES } },
  topics: {
    summary: "topics, their permissions and subscriptions",
    rows: { ...TOPICS, ...SUBSCRIPTIONS, ...OLDER_TOPIC_POLICIES },
  },
  topicPolicies: { summary: "policies of single topics", rows: TOPIC_POLICIES },
  schemas: { summary: "schemas of topics", rows: SCHEMAS },
};
