import type { MetadataStore } from "../../metadata/metadata-store.ts";
import type { TopicPolicies } from "../policies/policies.ts";
import { JsonResource } from "./json-resource.ts";
import { paths } from "./names.ts";

type Stored = Pick<TopicPolicies, "persistence" | "global">;

/**
 * Converts the policies of releases up to 0.2.0, once. They stored a mark-delete rate of 0 for "the broker's setting",
 * which is -1 in Pulsar, where 0 removes the limit. Call it before a broker starts. It can be repeated after a crash.
 */
export async function upgradePolicies(store: MetadataStore): Promise<void> {
  if (await store.exists(paths.upgradedPolicies)) return;
  const json = new JsonResource<Stored>(store);
  for (const root of [paths.tenants, paths.allTopicPolicies]) await upgradeBelow(json, root);
  await json.put(paths.upgradedPolicies, {});
}

async function upgradeBelow(json: JsonResource<Stored>, parent: string): Promise<void> {
  for (const name of await json.children(parent)) {
    const key = `${parent}/${name}`;
    const stored = (await json.get(key)) ?? {};
    for (const persistence of [stored.persistence, stored.global?.persistence]) {
      if (persistence?.managedLedgerMaxMarkDeleteRate !== 0) continue;
      persistence.managedLedgerMaxMarkDeleteRate = -1;
      await json.put(key, stored);
    }
    await upgradeBelow(json, key);
  }
}
