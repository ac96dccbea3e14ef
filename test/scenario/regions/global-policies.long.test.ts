import { PulsarAdmin } from "@pulsewire/client/admin";
import { startClusters } from "@pulsewire/server/regions";
import { expect, it } from "vitest";

const PATH = "/admin/v2/persistent/public/default/t";
const GLOBAL = { query: { isGlobal: true } };
const RATE = { dispatchThrottlingRateInMsg: 5, dispatchThrottlingRateInByte: 2 ** 40, ratePeriodInSecond: 2 };
const POLICIES: Readonly<Record<string, unknown>> = {
  maxConsumers: 7,
  deduplicationEnabled: false,
  retention: { retentionTimeInMinutes: -1, retentionSizeInMB: -1 },
  backlogQuota: { limitSize: 1000, limitTime: -1, policy: "producer_exception" },
  persistence: { bookkeeperEnsemble: 2, bookkeeperWriteQuorum: 2, bookkeeperAckQuorum: 1 },
  delayedDelivery: { active: true, tickTime: 5 },
  dispatchRate: RATE,
  "s/dispatchRate": RATE,
  subscriptionTypesEnabled: ["Shared"],
};

it("replicates the global policies of a topic and their removal, but not the local ones", async () => {
  const errors: unknown[] = [];
  await using clusters = await startClusters({
    regions: ["east", "west"],
    replicatedNamespaces: ["public/default"],
    clock: "virtual",
    onError: (error) => errors.push(error),
  });
  const east = new PulsarAdmin({ serviceUrl: clusters.cluster("east").adminUrl });
  const west = new PulsarAdmin({ serviceUrl: clusters.cluster("west").adminUrl });
  const readAll = (admin: PulsarAdmin): Promise<unknown[]> =>
    Promise.all(
      Object.keys(POLICIES).map((name) => admin.request("GET", `${PATH}/${name.replace("Quota", "QuotaMap")}`, GLOBAL)),
    );
  await east.topics.create("t");
  const unset = await readAll(east);
  await east.topics.setPolicy("t", "maxProducers", 3);
  for (const [name, body] of Object.entries(POLICIES)) {
    await east.request("POST", `${PATH}/${name}`, { ...GLOBAL, body });
    await expect.poll(() => readAll(west)).toEqual(await readAll(east));
  }
  expect(await west.request("GET", `${PATH}/maxConsumers`, GLOBAL)).toBe(7);
  expect(await west.topics.getPolicy("t", "maxProducers")).toBeUndefined();
  expect(errors).toEqual([]);

  // A local change in a region that is cut off must not send its outdated global policies back.
  {
    using _cut = clusters.link("east", "west").cut();
    await west.request("POST", `${PATH}/maxConsumers`, { ...GLOBAL, body: 8 });
    await east.topics.setPolicy("t", "maxProducers", 4);
    await east.topics.unload("__change_events");
  }
  await clusters.time.advance(120_000);
  for (const admin of [east, west])
    await expect.poll(() => admin.request("GET", `${PATH}/maxConsumers`, GLOBAL)).toBe(8);

  await west.request("DELETE", `${PATH}/policies`);
  await expect.poll(() => readAll(east)).toEqual(unset);
  expect(await east.topics.getPolicy("t", "maxProducers")).toBe(4);
});
