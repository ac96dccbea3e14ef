import { defineTopic, jsonSchema, keyValueSchema, stringSchema } from "@pulsewire/client";
import { sendTo } from "@pulsewire/client/rxjs";
import { startTestCluster } from "@pulsewire/server/testing";
import { lastValueFrom, of } from "rxjs";
import { describe, expect, it, vi } from "vitest";
import { z } from "zod";
import { CARD, MASKED, mask } from "./cleanings.ts";
import { LIBRARIES } from "./libraries.ts";

const start = () => startTestCluster({ network: "memory" });
const keysIn = async (t, topic: string) => (await t.messages(topic)).map(({ key }) => key);
const Payment = z.object({ card: z.string().transform(mask) });

describe("the key function of a topic", () => {
  it.each(LIBRARIES)("gets the mask of $name", async ({ build }) => {
    await using t = await start();
    const schema = jsonSchema(build((w) => w.object({ cards: w.array(w.transform(w.string, mask)) })));
    await t.client.send(defineTopic("a", { schema, key: ({ cards }) => cards[0] }), { cards: [CARD] });
    expect(await keysIn(t, "a")).toEqual([MASKED]);
  });

  it.each([
    ["no options", Payment, {}],
    ["an interceptor", Payment, { interceptors: [{ beforeSend: (_, message) => ({ ...message }) }] }],
    ["a schema that adapts to the topic", Payment.extend({ bytes: z.instanceof(Uint8Array).optional() }), {}],
  ])("never gets the original in any way to send, with %s", async (_, validator, options) => {
    await using t = await start();
    const key = vi.fn(({ card }) => card);
    const topic = defineTopic("a", { schema: jsonSchema(validator), key, ...options });
    const value = { card: CARD };
    await t.client.send(topic, value);
    await t.client.send(topic, value);
    const producer = await t.client.createProducer({ topic });
    await producer.send({ value });
    await lastValueFrom(of({ value }).pipe(sendTo(producer)));
    expect(await keysIn(t, "a")).toEqual([MASKED, MASKED, MASKED, MASKED]);
    expect(JSON.stringify(key.mock.calls)).not.toContain(CARD);
  });

  it("gives two cards with one mask the same key", async () => {
    await using t = await start();
    const topic = defineTopic("a", { schema: jsonSchema(Payment), key: ({ card }) => card });
    for (const card of [CARD, `5${CARD}`]) await t.client.send(topic, { card });
    expect(await keysIn(t, "a")).toEqual([MASKED, MASKED]);
  });

  it("gets the default that is stored, the input of a conversion, and no stripped field", async () => {
    await using t = await start();
    const Order = z.object({ id: z.string().default(() => crypto.randomUUID()), n: z.string().transform(Number) });
    await t.client.send(defineTopic("a", { schema: jsonSchema(Order), key: JSON.stringify }), { n: "3", card: CARD });
    const [message] = await t.messages("a");
    expect(JSON.parse(message.key)).toEqual({ id: JSON.parse(message.text()).id, n: "3" });
  });

  it("gets the stored parts of a pair", async () => {
    await using t = await start();
    const schema = keyValueSchema(jsonSchema(Payment), keyValueSchema(stringSchema(), jsonSchema(Payment)));
    const topic = defineTopic("a", { schema, key: ({ key, value }) => `${key.card} ${value.key} ${value.value.card}` });
    await t.client.send(topic, { key: { card: CARD }, value: { key: "k", value: { card: CARD } } });
    expect(await keysIn(t, "a")).toEqual([`${MASKED} k ${MASKED}`]);
  });
});

describe("a key function that reads", () => {
  const Part = z.object({ id: z.string(), region: z.string().optional() });
  const Row = z.object({
    id: z.string(),
    region: z.string().optional(),
    blank: z
      .string()
      .optional()
      .transform((text) => text || undefined),
    none: z
      .string()
      .nullish()
      .transform((text) => text ?? undefined),
    frozen: z.object({ part: Part }).readonly(),
    parts: z.array(Part),
    byName: z.map(z.string(), Part),
    at: z.date(),
  });
  const part = { id: "p", tenant: "t2" };
  const row = {
    ...{ id: "7", tenant: "t1", missing: undefined, blank: "", none: null, at: new Date(5) },
    ...{ frozen: { part }, parts: [{ id: "z", region: "eu" }, part], byName: new Map([["a", part]]) },
  };
  class Order {
    id = "7";
    get tenant() {
      return "t1";
    }
  }

  it.each([
    ["in a text", (value) => `${value.tenant}/${value.id}`],
    ["by destructuring", ({ tenant = "none" }) => tenant],
    ["with ??", (value) => value.tenant ?? value.id],
    ["in a frozen object", (value) => `${value.frozen.part.tenant}`],
    ["in an array", (value) => value.parts.map(({ tenant }) => tenant).join()],
    ["in a Map", (value) => `${value.byName.get("a").tenant}`],
  ])("a stripped field %s rejects the send", async (_, key) => {
    await using t = await start();
    const sending = t.client.send(defineTopic("a", { schema: jsonSchema(Row), key }), row);
    const message = expect.stringContaining("it reads tenant, which the schema strips; add that field");
    await expect(sending).rejects.toMatchObject({ code: "InvalidMessage", message });
  });

  it("a stripped getter of a class rejects the send", async () => {
    await using t = await start();
    const topic = defineTopic("a", { schema: jsonSchema(Part), key: (value) => value.tenant ?? value.id });
    await expect(t.client.send(topic, new Order())).rejects.toThrow("it reads tenant");
    await t.client.send(topic, { id: "8" });
    expect(await keysIn(t, "a")).toEqual(["8"]);
  });

  it.each([
    ["an optional field that was not given", (value) => value.region ?? value.missing ?? value.id, "7"],
    ["fields that the validator has cleared", (value) => value.blank ?? value.none ?? value.id, "7"],
    ["a sorted array", ({ parts }) => parts.sort((a, b) => a.id.localeCompare(b.id))[0].region ?? "none", "none"],
    ["a date and a Map", ({ at, byName }) => `${at.getTime()} ${byName.get("a").id}`, "5 p"],
    ["all stored fields", ({ frozen }) => JSON.stringify(frozen), '{"part":{"id":"p"}}'],
  ])("%s gives its key beside a stripped field", async (_, key, expected) => {
    await using t = await start();
    await t.client.send(defineTopic("a", { schema: jsonSchema(Row), key }), row);
    expect(await keysIn(t, "a")).toEqual([expected]);
  });
});
