import { defineTopic, stringSchema } from "@pulsewire/client";
import { sendTo } from "@pulsewire/client/rxjs";
import { from, lastValueFrom } from "rxjs";
import { describe, expect, it } from "vitest";
import { range } from "../service-fixture.ts";
import { SCALABLE, start } from "./waiting-places.ts";

const ROWS = range(36).map((index) => ({ data: `${index}`, key: `customer-${index % 9}` }));
const NAMED = { producerName: "import" };

const sendAll = (producer) => Promise.all(ROWS.map((row) => producer.send(row)));

/** Returns whether the ids of each partition rise in the order of the calls. */
function followCalls(ids): boolean {
  return ids.every((id, at) =>
    ids.slice(0, at).every((before) => before.topic !== id.topic || before.compareTo(id) < 0),
  );
}

describe("a partition stores alternating keys", () => {
  it.each([
    ["in order with a producerName", NAMED, true],
    ["in order with an initialSequenceId", { initialSequenceId: 0 }, true],
    ["in order with a messageRouter", { messageRouter: ({ key }) => Number(key.at(-1)) % 3 }, true],
    ["in order with a name and lazy partitions", { ...NAMED, lazyStartPartitionedProducers: true }, true],
    ["by key with a name and KeyBased", { ...NAMED, batchingType: "KeyBased" }, false],
    ["by key without options", {}, false],
  ])("%s", async (_, options, isInOrder) => {
    const { t, client, done } = await start();
    await t.admin.topics.createPartitioned("orders", 3);
    const producer = await client.createProducer({ topic: "orders", ...options });
    expect(followCalls(await done(sendAll(producer)))).toBe(isInOrder);
  });

  it("in order with client.send and a named definition that has a key", async () => {
    const { t, client, done } = await start();
    await t.admin.topics.createPartitioned("orders", 3);
    const orders = defineTopic("orders", { ...NAMED, schema: stringSchema(), key: (text) => ROWS[text].key });
    // The first burst waits for the producer.
    for (const _ of range(2))
      expect(followCalls(await done(Promise.all(ROWS.map(({ data }) => client.send(orders, data)))))).toBe(true);
  });

  it("in order with sendTo and a name", async () => {
    const { t, client, done } = await start();
    await t.admin.topics.createPartitioned("orders", 3);
    await t.admin.subscriptions.create("orders", "s", "earliest");
    const producer = await client.createProducer({ topic: "orders", ...NAMED });
    await done(lastValueFrom(from(ROWS).pipe(sendTo(producer))));
    const stored = await t.messages("orders");
    expect(followCalls(ROWS.map(({ data }) => stored.find((message) => message.text() === data).messageId))).toBe(true);
  });

  it.each(["a scalable topic", "a regular topic behind a scalable name"])(
    "in order with a name on %s",
    async (kind) => {
      const { t, client, done } = await start();
      if (kind.includes("regular")) await t.admin.topics.createPartitioned("orders", 3);
      const producer = await client.createProducer({ topic: SCALABLE, ...NAMED });
      expect(followCalls(await done(sendAll(producer)))).toBe(true);
    },
  );
});

describe("a definition with a key, on a topic without partitions,", () => {
  const schema = stringSchema();
  const keyed = defineTopic("orders", { schema, key: (text) => ROWS[text].key });
  const entriesOf = (ids) => new Set(ids.map(({ entryId }) => entryId)).size;

  it.each(["client.send", "createProducer"])("makes one batch for each key with %s", async (way) => {
    const { t, client, done } = await start();
    await t.admin.subscriptions.create("orders", "s", "earliest");
    const producer = await client.createProducer({ topic: keyed });
    const send = ({ data }) => (way === "client.send" ? client.send(keyed, data) : producer.send({ value: data }));
    expect(entriesOf(await done(Promise.all(ROWS.map(send))))).toBe(9);
    const stored = (await t.messages("orders")).map((message) => message.text());
    expect(stored).toEqual(ROWS.toSorted((a, b) => a.key.localeCompare(b.key)).map(({ data }) => data));
  });

  it("leaves the order of the calls to a definition without a key that shares its producer", async () => {
    const { client, done, publishers } = await start();
    const keyless = defineTopic("orders", { schema });
    await done(client.send(keyed, "0"));
    await done(client.send(keyless, "0"));
    await done(client.send(defineTopic("orders", { schema, key: (text) => text }), "0"));
    const ids = await done(Promise.all(ROWS.map(({ data, key }) => client.send(keyless, data, { key }))));
    expect([followCalls(ids), await publishers("orders")]).toEqual([true, 1]);
  });
});
