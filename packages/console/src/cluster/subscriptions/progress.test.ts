import { AdminError } from "@pulsewire/client/admin";
import { parseTopic } from "@pulsewire/workbench/topics/topic-name";
import { expect, test } from "vitest";
import { readProgress } from "./progress.ts";

const full = (name) => `persistent://a/b/${name}`;
const refusal = (status) => Promise.reject(new AdminError(status, "no", "GET /"));

/** The empty topics of a namespace, with their subscription or the status with which the broker refuses them. */
const TOPICS = {
  t: "s",
  "t-s-RETRY": "s",
  "t-ss-RETRY": "ss",
  "shared-retries": "s",
  "t-s-DLQ-partition-0": "dead-letters",
  "t-s-DLQ-partition-1": "dead-letters",
  "t-partition-3-s-DLQ": "dead-letters",
  refunds: "s",
  "refunds-s-RETRY": "s",
  "refunds-s-DLQ": "dead-letters",
  "closed-dlq": 403,
  failed: "alerts",
};

async function placesIn(all, { named, mayList = true } = {}) {
  const asked = [];
  const topics = {
    list: async () => (mayList ? Object.keys(all).map(full) : refusal(403)),
    listPartitioned: async () => [full("t-s-DLQ")],
    partitions: async (name) => (name === full("t-s-DLQ") ? 3 : 0),
    async internalStats(name) {
      const own = all[parseTopic(name).localName] ?? 404;
      asked.push(/RETRY|retries/.test(name) ? "retry" : name === full("t") || name === full("gone") ? "own" : "dead");
      return typeof own === "number" ? refusal(own) : { ledgers: [], cursors: { [own]: {} } };
    },
  };
  const query = {
    topic: parseTopic(full("t")),
    partitions: [full("t"), full("gone")],
    subscriptions: ["s"],
    named: named && parseTopic(full(named)),
  };
  const { places, partitions } = await readProgress({ admin: { topics } }, query, new AbortController().signal);
  expect(asked.join(" ")).toMatch(/^own own( retry)*( dead)*$/);
  expect([partitions.get(full("t")).cursors, partitions.get(full("gone"))]).toEqual([
    { s: {} },
    { problem: expect.any(String) },
  ]);
  return places.map(
    ({ topic, isRetry, partitions, problem }) =>
      `${isRetry ? "retry" : "dead"} ${topic.localName} ${problem ? "?" : partitions.size}`,
  );
}

const RETRIES = ["retry t-s-RETRY 1", "retry shared-retries 1"];
const [DEFAULT, OF_PARTITION, CLOSED] = ["dead t-s-DLQ 2", "dead t-partition-3-s-DLQ 1", "dead closed-dlq ?"];

test.each([
  [{}, [...RETRIES, OF_PARTITION, DEFAULT, CLOSED]],
  [{ named: "t" }, [...RETRIES, OF_PARTITION, DEFAULT, CLOSED]],
  [{ named: "failed" }, [...RETRIES, OF_PARTITION, DEFAULT, CLOSED, "dead failed 1"]],
  [{ named: "t-s-DLQ" }, [...RETRIES, OF_PARTITION, CLOSED, DEFAULT]],
  [{ mayList: false }, [RETRIES[0], DEFAULT]],
])("reads the cursors, the retry topics and the dead-letter topics in this order, with %j", async (options, places) => {
  expect(await placesIn(TOPICS, options)).toEqual(places);
});

test("searches only ten topics without a default name", async () => {
  const others = [..."abcdefghijk"].map((name) => `${name}-dlq`);
  const all = { t: "s", "t-s-DLQ-partition-1": "x", ...Object.fromEntries(others.map((name) => [name, "x"])) };
  expect(await placesIn(all)).toEqual(["t-s-DLQ", ...others.slice(0, 10)].map((name) => `dead ${name} 1`));
});
