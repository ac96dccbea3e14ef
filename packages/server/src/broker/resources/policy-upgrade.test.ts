import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { createMemoryMetadata } from "../../metadata/index.ts";
import { JsonResource } from "./json-resource.ts";
import { upgradePolicies } from "./policy-upgrade.ts";

const NAMESPACE = "/admin/policies/acme/shop";
const TOPIC = "/admin/topic-policies/acme/shop/persistent/orders";
const withRate = (rate) => ({ persistence: { bookkeeperEnsemble: 1, managedLedgerMaxMarkDeleteRate: rate } });

it("keeps the broker's mark-delete rate for released policies, and leaves a later 0 alone", async () => {
  const session = createMemoryMetadata({ clock: new ManualClock() }).session();
  const json = new JsonResource(session);
  await json.put(NAMESPACE, withRate(0));
  await json.put(TOPIC, { ...withRate(0.5), global: withRate(0) });
  await upgradePolicies(session);
  expect(await json.get(NAMESPACE)).toEqual(withRate(-1));
  expect(await json.get(TOPIC)).toEqual({ ...withRate(0.5), global: withRate(-1) });

  await json.put(NAMESPACE, withRate(0));
  await upgradePolicies(session);
  expect(await json.get(NAMESPACE)).toEqual(withRate(0));
});
