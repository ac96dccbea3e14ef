// A table view reads its topic again if a partition is gone, and then forgets what it could not read before.
import { defineTopic, jsonSchema } from "@pulsewire/client";
import { expect, it } from "vitest";
import { startLogged } from "../client-api/logged-client.ts";

const topic = defineTopic("accounts", { setup: { partitions: 2 } });
const schema = jsonSchema();

it.each([
  ["lacks the key", [], undefined],
  ["has removed the key", ["1", null], undefined],
  ["has a readable value", ["1"], 1],
])("a table view stops throwing for an unreadable key if a smaller topic %s", async (_, updates, value) => {
  await using scene = await startLogged({ topics: [topic] });
  const { t, client } = scene;
  const put = (key, text) => t.client.send("accounts", text, { key });
  const view = await client.createTableView({ topic, schema });
  await put("ada", "{");
  await view.refresh();
  expect(() => view.get("ada")).toThrow("SchemaDecoding");
  await t.admin.topics.deletePartitioned("accounts", { force: true });
  await t.time.advance(1000);
  await t.admin.topics.createPartitioned("accounts", 1);
  await put("bob", "2");
  for (const text of updates) await put("ada", text);
  await t.time.advance(70_000);
  expect([view.get("ada"), view.get("bob"), client.health().stalls]).toEqual([value, 2, undefined]);
});
