const { randomUUID } = require("node:crypto");
const { defineTopic, PulsarClient } = require("@pulsewire/client");

test("another test file uses the same cluster", async () => {
  const client = new PulsarClient({ serviceUrl: process.env.PULSAR_URL });
  const orders = defineTopic(`orders-${randomUUID()}`);
  expect((await client.send(orders, "42 apples")).entryId).toBe(0);
  await client.close();
});
