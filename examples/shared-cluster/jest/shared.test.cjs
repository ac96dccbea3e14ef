const { randomUUID } = require("node:crypto");
const { defineTopic, PulsarClient, stringSchema } = require("@pulsewire/client");

const client = new PulsarClient({ serviceUrl: process.env.PULSAR_URL });
afterAll(() => client.close());

test("an order is delivered", async () => {
  const topic = defineTopic(`orders-${randomUUID()}`, { schema: stringSchema() });
  const consumer = await client.subscribe({ topic, subscription: "billing" });
  await client.send(topic, "42 apples");
  const { value } = await new Promise((resolve) => void consumer.run(resolve));
  expect(value).toBe("42 apples");
});
