import { AdminError } from "@pulsewire/client/admin";
import { expect, it } from "vitest";
import {
  appliedValue,
  contains,
  hasOffload,
  hasRetention,
  locksOutBroker,
  namespaceOwner,
  ownInEffect,
  read,
  topicOwner,
} from "./policy-values.ts";

it.each([
  [["a", "b"], ["b", "a"], true],
  [["a"], ["a", "b"], false],
  [["a", "b"], ["a"], false],
  [{ a: 1, added: 2 }, { a: 1 }, true],
  [{ a: 1 }, { a: 1, off: false, none: 0 }, true],
  [{ a: 1 }, { a: 1, on: true }, false],
  [{}, { text: "" }, false],
  [{ a: { b: 1 } }, { a: { b: 2 } }, false],
  [null, {}, false],
])("compares the policy %j of a cluster with %j as %s", (existing, wanted, isSame) => {
  expect(contains(existing, wanted)).toBe(isSame);
});

const TOPIC = topicOwner("persistent://a/b/t");
const NAMESPACE = namespaceOwner("a/b");

/** Answers the requests for one policy with its value at each level. */
function adminWith(policy, { topic, global, applied, namespace }) {
  const answers = {
    [`/admin/v2/persistent/a/b/t/${policy}?`]: topic,
    [`/admin/v2/persistent/a/b/t/${policy}?isGlobal=true`]: global,
    [`/admin/v2/persistent/a/b/t/${policy}?applied=true`]: applied,
    [`/admin/v2/namespaces/a/b/${policy}?`]: namespace,
  };
  return {
    async request(method, path, { query }) {
      const url = `${path}?${new URLSearchParams(query)}`;
      if (method !== "GET" || !(url in answers)) throw new Error(`unexpected ${method} ${url}`);
      if (answers[url] instanceof Error) throw answers[url];
      return answers[url];
    },
  };
}

const refusal = (status, reason = "no") => new AdminError(status, reason, "GET /");
const NOTHING = [undefined, null, [], {}, refusal(404), refusal(405), refusal(500, "The service is disabled")];

it.each([
  ["messageTTL", [0, -1], []],
  ["deduplicationEnabled", [false, true], []],
  ["subscriptionTypesEnabled", [["Shared"], ["Failover"]], []],
  ["dispatcherPauseOnAckStatePersistent", [true], [false]],
  ["encryptionRequired", [true], [false]],
  ["schemaValidationEnforced", [true], [false]],
  ["isAllowAutoUpdateSchema", [false], [true]],
  ["offloadThreshold", [0, 1], [-1]],
  ["offloadThresholdInSeconds", [0, 1], [-1]],
  ["schemaCompatibilityStrategy", ["FULL"], ["UNDEFINED"]],
  ["subscriptionAuthMode", ["Prefix"], ["None"]],
])("takes %s from the first level that sets it", async (policy, set, defaults) => {
  const [found, expected] = [[], []];
  for (const own of [...set, ...defaults, ...NOTHING]) {
    for (const global of [set.at(-1), ...defaults, null]) {
      const admin = adminWith(policy, { topic: own, global, applied: "inherited", namespace: own });
      const [level, value] = Object.entries({ topic: own, global }).find(([, one]) => set.includes(one)) ?? ["broker"];
      const ofNamespace = await ownInEffect(admin, NAMESPACE, policy);
      found.push([
        await ownInEffect(admin, TOPIC, policy),
        await appliedValue(admin, TOPIC, policy),
        ofNamespace.value,
      ]);
      expected.push([{ level, value }, value ?? "inherited", level === "topic" ? own : undefined]);
    }
  }
  expect(found).toEqual(expected);
});

it("tells what the values of policies mean", async () => {
  const retains = ([retentionTimeInMinutes, retentionSizeInMB]) =>
    hasRetention(adminWith("retention", { applied: { retentionTimeInMinutes, retentionSizeInMB } }), TOPIC.name);
  const limits = [
    [0, 0],
    [0, 5],
    [5, 0],
    [-1, 5],
    [5, -1],
  ];
  expect(await Promise.all(limits.map(retains))).toEqual([false, false, false, true, true]);
  expect(await hasRetention(adminWith("retention", {}), TOPIC.name)).toBe(false);

  const offloads = [undefined, { threshold: 1 }, { managedLedgerOffloadDriver: "s3" }].flatMap((own) =>
    [TOPIC, NAMESPACE].map((owner) => hasOffload(adminWith("offloadPolicies", { topic: own, namespace: own }), owner)),
  );
  expect(await Promise.all(offloads)).toEqual([false, false, true, false, true, true]);

  const locks = ([owner, types, transactionCoordinatorEnabled = "true"]) =>
    locksOutBroker(
      { brokers: { runtimeConfiguration: async () => ({ transactionCoordinatorEnabled }) } },
      owner,
      types,
    );
  const cases = [
    [NAMESPACE, ["Shared"]],
    [NAMESPACE, ["Shared"], "false"],
    [NAMESPACE, ["Shared", "Exclusive"]],
    [NAMESPACE],
    [TOPIC, ["Shared"]],
  ];
  expect(await Promise.all(cases.map(locks))).toEqual([true, false, false, false, false]);

  const namespaces = {
    get: async (name) => (name === "a/b" ? { max_topics_per_namespace: 0 } : Promise.reject(refusal(404))),
  };
  const maxima = ["a/b", "a/c"].map((name) => read({ namespaces }, namespaceOwner(name), "maxTopicsPerNamespace"));
  expect(await Promise.all(maxima)).toEqual([0, undefined]);
  await expect(read(adminWith("retention", { topic: refusal(403) }), TOPIC, "retention")).rejects.toThrow("403");
});
