import { defineTopic } from "@pulsewire/client";
import { expect, it } from "vitest";
import { startLogged } from "../client-api/logged-client.ts";
import { decryptingWith, encryptingWith } from "./key-pairs.ts";

const OLD = defineTopic("pay", encryptingWith("old"));
const NEW = defineTopic("pay", encryptingWith("new"));

it.each([
  ["each message", "Exclusive", () => true],
  ["the last message", "Failover", (text, last) => text === last],
])("a cumulative acknowledgement of %s leaves out those that cannot be decrypted", async (_, type, acknowledges) => {
  await using scene = await startLogged();
  const { t, client } = scene;
  const consume = async (count, last, ...keys) => {
    await using consumer = await client.subscribe({
      topic: "pay",
      subscription: "s",
      type,
      ...decryptingWith(...keys),
    });
    const texts = [];
    while (texts.length < count) {
      const message = await consumer.receive();
      texts.push(message.text());
      if (acknowledges(message.text(), last)) await consumer.acknowledgeCumulative(message);
    }
    return texts;
  };
  await consume(0);
  for (const [i, topic] of [OLD, NEW, OLD, OLD, NEW, OLD].entries()) await client.send(topic, `${i}`);
  expect(await consume(4, "5", "old")).toEqual(["0", "2", "3", "5"]);
  expect(await consume(2, "4", "old", "new")).toEqual(["1", "4"]);
  expect((await t.admin.topics.stats("pay")).subscriptions.s.msgBacklog).toBe(0);
});

it("a stored id covers the messages that have arrived behind one that cannot be decrypted", async () => {
  await using scene = await startLogged();
  const { t, client } = scene;
  const consumer = await client.subscribe({
    topic: "pay",
    subscription: "s",
    type: "Failover",
    ...decryptingWith("old"),
  });
  const ids = [];
  for (const topic of [NEW, OLD, OLD, OLD, OLD]) ids.push(await client.send(topic, "x"));
  await t.settle();
  await consumer.acknowledgeCumulative(ids[3]);
  await consumer.close();
  expect((await t.admin.topics.stats("pay")).subscriptions.s.msgBacklog).toBe(2);
});

it("an erased key stops no message of another key", async () => {
  await using scene = await startLogged();
  const { client } = scene;
  const options = { topic: "pay", subscription: "s", type: "Key_Shared", ...decryptingWith("old") };
  const keys = [];
  const done = Promise.withResolvers();
  void (await client.subscribe(options)).run(({ key }) => keys.push(key) === 3 && done.resolve());
  await client.send(NEW, "x", { key: "gone" });
  for (const key of ["a", "b", "c"]) await client.send(OLD, "x", { key });
  await done.promise;
  expect(keys).toEqual(["a", "b", "c"]);
});
