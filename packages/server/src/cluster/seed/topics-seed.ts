import type { WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import type { AdminContext } from "../../admin/admin-context.ts";
import { hasTopicPolicies } from "../../admin/policies/topic-policy-store.ts";
import { definitionText } from "../../broker/schemas/schema-definition.ts";
import { schemaTypeNamed } from "../../broker/schemas/schema-info.ts";
import type { ParsedSeed } from "./read-seed.ts";
import type { SeedTopic } from "./seed-record.ts";

/** Returns the seed that creates what `pulsewire apply` would, and also the topics that the definitions do not own. */
export function topicsSeed(admin: AdminContext, topics: readonly WantedTopic[]): ParsedSeed {
  const records = topics.map(
    ({ name, partitions, policies, idlePolicies, schema, subscriptions }): SeedTopic => ({
      topic: name,
      ...(partitions !== undefined && { partitions }),
      policies: { ...(hasTopicPolicies(admin) && idlePolicies), ...policies },
      ...(schema && {
        schema: {
          type: schema.type,
          schema: definitionText({ type: schemaTypeNamed(schema.type) ?? -1, data: schema.schema }),
          properties: schema.properties,
        },
      }),
      subscriptions: subscriptions.map((subscription) => subscription.name),
      subscriptionOptions: Object.fromEntries(
        subscriptions.map(({ name, initialPosition, properties }) => [name, { initialPosition, properties }]),
      ),
    }),
  );
  return { records, placeOf: (index) => (topics[index] as WantedTopic).origin };
}
