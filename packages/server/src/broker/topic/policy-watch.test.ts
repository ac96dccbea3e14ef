import { TopicName } from "@pulsewire/protocol";
import { ManualClock } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { createMemoryMetadata } from "../../metadata/index.ts";
import { bootstrapResources, newPolicies, Resources } from "../resources/resources.ts";
import { parseSettings } from "../settings/broker-settings.ts";
import { PolicyWatch } from "./policy-watch.ts";

const NAMESPACE = "public/default";
const SEGMENT = "segment://public/default/a/0000-ffff-0";
const OWN = ["a-partition-0", "a-partition-1", SEGMENT, "ab", "non-persistent://public/default/a", "x y"];

async function start() {
  const clock = new ManualClock();
  const metadata = createMemoryMetadata({ clock }).session();
  const resources = new Resources(metadata, clock, parseSettings());
  await bootstrapResources(resources, "standalone", 4);
  const { namespaces } = resources;
  await namespaces.create("public/other", newPolicies("standalone", 2));
  const heard = new Set();
  const topics = [...OWN, "public/other/a"].map((name) => ({
    name: TopicName.parse(name),
    policiesChanged: async () => void heard.add(name),
  }));
  new PolicyWatch({ namespaces, metadata, loaded: () => topics, onError: expect.unreachable });
  /** Returns the topics that were told to read their policies again since the last call. */
  const notified = async () => {
    await clock.advance(0);
    const names = [...heard];
    heard.clear();
    return names;
  };
  const set = (changes) => namespaces.update(NAMESPACE, (policies) => ({ ...policies, ...changes }));
  const grant = (role) => set({ auth_policies: { destination_auth: { a: { [role]: ["produce"] } } } });
  await set({ message_ttl_in_seconds: 1 });
  await notified();
  return { metadata, resources, notified, set, grant };
}

describe("a change of policies", () => {
  it.each([
    ["a", ["a-partition-0", "a-partition-1", SEGMENT]],
    ["non-persistent://public/default/a", ["non-persistent://public/default/a"]],
    ["x y", ["x y"]],
  ])("of the topic %s reaches only its own parts, also when they are deleted", async (name, parts) => {
    const { resources, notified } = await start();
    await resources.topicPolicies.update(TopicName.parse(name), () => ({ maxProducerPerTopic: 1 }));
    expect(await notified()).toEqual(parts);
    await resources.topicPolicies.delete(TopicName.parse(name));
    expect(await notified()).toEqual(parts);
  });

  it("of a namespace reaches its topics, unless only permissions have changed", async () => {
    const { notified, set, grant } = await start();
    for (const seconds of [2, 1]) {
      for (const role of ["web", "batch"]) await grant(`${role}-${seconds}`);
      expect(await notified()).toEqual([]);
      await set({ message_ttl_in_seconds: seconds });
      expect(await notified()).toEqual(OWN);
    }
  });

  it("reaches the topics if it is undone before the broker has read it", async () => {
    const { metadata, notified } = await start();
    const get = metadata.get.bind(metadata);
    const key = `/admin/policies/${NAMESPACE}`;
    const before = await get(key);
    const slow = Promise.withResolvers();
    vi.spyOn(metadata, "get").mockImplementation((wanted) => slow.promise.then(() => get(wanted)));
    await metadata.put(key, new TextEncoder().encode("{}"));
    await metadata.put(key, before.value);
    slow.resolve();
    expect(await notified()).toEqual(OWN);
  });

  it("reaches the topics if the broker cannot read it", async () => {
    const { metadata, notified } = await start();
    const key = `/admin/policies/${NAMESPACE}`;
    const { value } = await metadata.get(key);
    vi.spyOn(metadata, "get").mockRejectedValue(new Error("on purpose"));
    for (const _ of [1, 2]) {
      await metadata.put(key, value);
      expect(await notified()).toEqual(OWN);
    }
  });

  it("is not compared with those of a deleted namespace of the same name", async () => {
    const { resources, notified, set } = await start();
    await resources.namespaces.delete(NAMESPACE);
    await bootstrapResources(resources, "standalone", 4);
    expect(await notified()).toEqual(OWN);
    await set({ message_ttl_in_seconds: 1 });
    expect(await notified()).toEqual(OWN);
  });
});
