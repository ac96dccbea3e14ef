import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

const OPTIONS = { clock: "virtual", network: "memory" };
const schemaOf = (...names) => ({
  type: "AVRO",
  schema: { type: "record", name: "R", fields: names.map((name) => ({ name, type: "string", default: "" })) },
});
const given = (...names) => ({
  topic: "t",
  subscriptions: ["s"],
  schema: schemaOf(...names),
  messages: [{ value: Object.fromEntries(names.map((name) => [name, name])) }],
});

it.each([
  ["its own topic", undefined, [2, 3, 4]],
  ["a new topic", [], [0, 1, 2]],
  ["a topic that has some of them in another order", [given("a", "b"), given("z"), given("a")], [2, 0, 3]],
])("an export gives each message its schema in %s", async (_, earlier, versions) => {
  await using source = await startTestCluster(OPTIONS);
  await source.cluster.seed([{ topic: "t", schema: schemaOf("deleted") }]);
  await source.admin.schemas.delete("t");
  await source.cluster.seed([given("a"), given("a", "b"), given("a", "b", "c")]);
  const exported = await Array.fromAsync(await source.cluster.exportTopics(["t"]));
  await using other = await startTestCluster(OPTIONS);
  const target = earlier === undefined ? source : other;
  await target.cluster.seed(earlier ?? []);
  await target.cluster.seed(exported);
  const again = await Array.fromAsync(await target.cluster.exportTopics(["t"]));
  const messages = again.flatMap(({ messages = [] }) => messages).slice(-3);
  expect(messages.map(({ schemaVersion }) => schemaVersion)).toEqual(versions);
});
