import { CommandType } from "@pulsewire/protocol";
import { PUBLIC_GATEWAY_MARK } from "@pulsewire/protocol/letters";
import { createSeededRandom } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { PulsarError, TimeoutError } from "../../../errors/errors.ts";
import { checkLetterTopic } from "./letter-check.ts";
import { findLetterTopic } from "./letter-topic.ts";

const DEAD = "persistent://public/default/dead";
const NAMES = Object.fromEntries(Object.entries(CommandType).map(([name, type]) => [type, name]));
const MODERN = { maxMessageSize: 1, featureFlags: { supportsGetPartitionedMetadataWithoutAutoCreation: true } };
const refusal = (code) => new PulsarError(code, "refused");

/**
 * Checks the topic `DEAD` on a cluster that has one broker for each topic. `partitions` and `listed` are the answers of
 * a modern and an older broker, or their errors. `errors` has those of commands.
 */
async function check({ partitions = 0, listed, errors = {}, subscription }) {
  const requests = [];
  const answer = async (value) => (value instanceof Error ? Promise.reject(value) : value);
  const connectTo = (broker) => ({
    open: true,
    handshake: listed === undefined ? MODERN : {},
    attachConsumer: () => undefined,
    detachConsumer: () => undefined,
    hasConsumer: () => true,
    request(_, make) {
      const { type, body } = make(1);
      requests.push(`${NAMES[type]} at ${broker.replace(DEAD, "dead")}`);
      if (body.topic !== undefined) expect(body.topic).toBe(broker);
      if (type === CommandType.SUBSCRIBE) {
        const name = expect.stringMatching(`^${subscription}-check-`);
        expect(body).toMatchObject({ subscription: name, durable: false, forceTopicCreation: false });
      }
      return answer(errors[NAMES[type]]);
    },
  });
  const lookup = {
    successorOf: async () => undefined,
    findBroker: async (topic) => topic,
    partitionCount: (_, mayCreate) => answer(mayCreate ? new TimeoutError("would create the topic") : partitions),
    topicsOfNamespace: async ({ namespace }) => ({
      topics: namespace === "public/default" ? await answer(listed) : [],
    }),
  };
  const pool = { get: async (broker) => connectTo(broker), newSlot: () => 0 };
  const context = { lookup, pool, nextId: () => 1, runtime: { random: createSeededRandom(1) } };
  const result = await checkLetterTopic(context, DEAD, subscription);
  return { result: result.reason ?? result, requests };
}

const producing = (broker) => [`PRODUCER at ${broker}`, `CLOSE_PRODUCER at ${broker}`];
const consuming = (broker) => [`SUBSCRIBE at ${broker}`, `CLOSE_CONSUMER at ${broker}`];
const PARTITION = "dead-partition-0";

it.each([
  ["a topic", {}, "usable", producing("dead")],
  ["a partition", { partitions: 2, subscription: "s" }, "usable", [...producing(PARTITION), ...consuming(PARTITION)]],
  [
    "only the right to consume a missing topic",
    { partitions: refusal("TopicNotFound"), subscription: "s" },
    "missing",
    consuming("dead"),
  ],
  ["a listed topic", { listed: [`${DEAD}-other`, DEAD] }, "usable", producing("dead")],
  ["a listed partition", { listed: [`${DEAD}-partition-0`] }, "usable", producing(PARTITION)],
  ["nothing if the topic is not listed", { listed: [`${DEAD}-other`] }, "missing", []],
  ["nothing if the list is forbidden", { listed: refusal("AuthorizationError") }, "missing", []],
])("tries %s", async (_, cluster, result, requests) => {
  expect(await check(cluster)).toEqual({ result, requests });
});

it.each([
  ["PRODUCER", "AuthorizationError", "the permission to produce"],
  ["PRODUCER", "ProducerBlockedQuotaExceededError", "backlog quota"],
  ["PRODUCER", "IncompatibleSchema", "usable"],
  ["SUBSCRIBE", "AuthorizationError", "the permission to consume there, for the subscription s"],
  ["SUBSCRIBE", "ConsumerBusy", "usable"],
  ["CLOSE_PRODUCER", "TopicNotFound", "does not exist"],
])("takes a %s that fails with %s as: %s", async (command, code, result) => {
  expect((await check({ errors: { [command]: refusal(code) }, subscription: "s" })).result).toContain(result);
});

it("rejects if the cluster gives no answer", async () => {
  await expect(check({ partitions: new TimeoutError("silent") })).rejects.toThrow("silent");
});

it.each([
  ["an existing topic", "found", "Pulsar", [DEAD]],
  ["an unlisted topic", "missing", "Pulsar", [`${DEAD}-other`]],
  ["a topic behind the public gateway", "public", `Pulsewire${PUBLIC_GATEWAY_MARK}`, [DEAD]],
])("reports %s as %s", async (_, result, serverVersion, topics) => {
  const lookup = {
    serviceConnection: async () => ({ handshake: { serverVersion } }),
    topicsOfNamespace: async () => ({ topics }),
  };
  expect(await findLetterTopic({ lookup }, "dead")).toBe(result);
});
