import { defineTopic, stringSchema } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

const withTtl = (messageTTL) =>
  defineTopic("reminders", { schema: stringSchema(), setup: { policies: { messageTTL } } });

it("rejects a delay that reaches the TTL of the message's own definition", async () => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory", topics: [withTtl(60)] });
  const [minute, unlimited] = [withTtl(60), withTtl(0)];
  const producer = await t.client.createProducer({ topic: minute });
  const ways = [
    (options) => t.client.send(minute, "a", options),
    (options) => producer.send("a", options),
    (options) => producer.send({ value: "a", ...options }),
  ];
  for (const send of ways) {
    for (const options of [{ deliverAfterMs: 60_000 }, { deliverAt: t.time.now() + 61_000 }]) {
      await expect(send(options)).rejects.toMatchObject({
        code: "InvalidMessage",
        message: expect.stringContaining("60 s"),
      });
      await t.client.send("deliverAt" in options ? unlimited : withTtl(-1), "b", options);
    }
    for (const options of [{}, { deliverAfterMs: 59_999 }, { deliverAt: t.time.now() + 59_000 }]) await send(options);
  }
  expect((await t.messages(minute)).map(({ value }) => value).join("")).toBe("bbaaa".repeat(3));
});
