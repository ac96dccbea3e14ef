import { defineTopic } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

const TEXTS = ["first", "zwölf", "x".repeat(5000)];

it.each([
  ["a key function", (see) => ({ key: (value) => String(see(value)) })],
  ["an interceptor", (see) => ({ interceptors: [{ beforeSend: (_, { value }) => void see(value) }] })],
  ["a router", (see) => ({ messageRouter: ({ data }) => see(data) % 3 })],
])("client.send passes each text as bytes to %s", async (_, optionsOf) => {
  await using t = await startTestCluster({ network: "memory", clock: "virtual" });
  await t.admin.topics.createPartitioned("t", 3);
  const seen = [];
  const see = (bytes) => seen.push(new TextDecoder().decode(bytes));
  const topic = defineTopic("t", optionsOf(see));
  for (const text of TEXTS) await t.client.send(topic, text);
  expect(seen).toEqual(TEXTS);
  expect((await t.messages("t")).map((message) => message.text()).sort()).toEqual(TEXTS.toSorted());
});

it("client.send stores each text with its options", async () => {
  await using t = await startTestCluster({ network: "memory", clock: "virtual" });
  for (const text of ["a", "", ...TEXTS]) await t.client.send("t", text, { key: `${text.length}` });
  const stored = (await t.messages("t")).map((message) => [message.text(), message.key]);
  expect(stored).toEqual(["a", "", ...TEXTS].map((text) => [text, `${text.length}`]));
});
