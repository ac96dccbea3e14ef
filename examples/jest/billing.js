const { defineTopic, jsonSchema, PulsarClient } = require("@pulsewire/client");

/** Returns the topics of one shop. */
function topicsOf(shop) {
  return {
    orders: defineTopic(`${shop}-orders`, { schema: jsonSchema() }),
    invoices: defineTopic(`${shop}-invoices`, { schema: jsonSchema(), compressionType: "ZSTD" }),
  };
}

/** Sends an invoice for each order. */
async function startBilling({ serviceUrl, shop }) {
  const { orders, invoices } = topicsOf(shop);
  const client = new PulsarClient({ serviceUrl });
  const consumer = await client.subscribe({ topic: orders, subscription: "billing", type: "Shared" });
  const running = consumer.run(({ key, value }) =>
    client.send(invoices, { total: value.amount * value.price }, { key }),
  );

  return {
    async stop() {
      await client.close({ drain: true });
      await running;
    },
  };
}

module.exports = { startBilling, topicsOf };
