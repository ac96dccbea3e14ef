// An interceptor can be what removes a secret, so a message must not pass one that throws.
import { defineTopic, jsonSchema } from "@pulsewire/client";
import { sendTo } from "@pulsewire/client/rxjs";
import { startTestCluster } from "@pulsewire/server/testing";
import { lastValueFrom, of } from "rxjs";
import { describe, expect, it } from "vitest";

const mask = ({ card, email }) => ({ card: card.slice(-4), email: email.replace(/.*@/, "*@") });
const beforeSend = (_, message) => ({ ...message, value: mask(message.value) });
const GOOD = { card: "4000056655665556", email: "ada@example.com" };
const BAD = { card: "4111111111111111" };

const WAYS = {
  "client.send": async (client, topic) => (value) => client.send(topic, value),
  "a producer": async (client, topic) => {
    const producer = await client.createProducer({ topic });
    return (value) => producer.send(value);
  },
  sendTo: async (client, topic) => {
    const producer = await client.createProducer({ topic });
    return (value) => lastValueFrom(of({ value }).pipe(sendTo(producer)));
  },
  "a transaction": async (client, topic) => async (value) => {
    await using transaction = await client.newTransaction();
    await client.send(topic, value, { transaction });
    await transaction.commit();
  },
};

describe.each(Object.keys(WAYS))("%s", (way) => {
  it.each([
    ["beforeSend throws", { beforeSend }, TypeError],
    ["eligible throws", { eligible: ({ value }) => value.email.includes("@"), beforeSend }, TypeError],
  ])("rejects and stores nothing if %s", async (_, interceptor, type) => {
    await using t = await startTestCluster({ clock: "virtual", network: "memory" });
    const seen = [];
    const log = (_producer, { value }) => void seen.push(value.card);
    const interceptors = [{}, interceptor, { beforeSend: log, onSendAcknowledgement: log }];
    const send = await WAYS[way](t.client, defineTopic("orders", { schema: jsonSchema(), interceptors }));
    const refusal = { code: "InvalidMessage", notStored: true, cause: expect.any(type) };
    await expect(send(BAD)).rejects.toMatchObject(refusal);
    await send(GOOD);
    await expect(send(BAD)).rejects.toMatchObject(refusal);
    expect((await t.messages("orders")).map((message) => message.text())).toEqual([
      '{"card":"5556","email":"*@example.com"}',
    ]);
    expect(seen).toEqual(["5556", "5556"]);
  });
});

it.each([
  ["a value", { schema: jsonSchema() }, BAD],
  ["a text", {}, BAD.card],
])("stores nothing of %s if an async beforeSend rejects", async (_, options, value) => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory" });
  const interceptors = [{ beforeSend: () => Promise.reject(new Error("on purpose")) }];
  const sending = t.client.send(defineTopic("orders", { ...options, interceptors }), value);
  await expect(sending).rejects.toMatchObject({ notStored: true });
  expect(await t.messages("orders")).toEqual([]);
});

it.each(["client", "producer"])(
  "aborts a transaction in which an interceptor rejects a send of the %s",
  async (way) => {
    await using t = await startTestCluster({ clock: "virtual", network: "memory" });
    const topic = defineTopic("orders", { schema: jsonSchema(), interceptors: [{ beforeSend }] });
    const producer = await t.client.createProducer({ topic });
    const transaction = await t.client.newTransaction();
    const send = (value) =>
      way === "client" ? t.client.send(topic, value, { transaction }) : producer.send({ value, transaction });
    await Promise.allSettled([GOOD, BAD].map(send));
    await expect(transaction.commit()).rejects.toThrow("TransactionHasFailedOperation");
    expect(await t.messages("orders")).toEqual([]);
  },
);
