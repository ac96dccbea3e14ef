const { explore, useTestCluster } = require("@pulsewire/server/testing");
const { startBilling } = require("./billing.js");

// One cluster for all tests of this file.
const cluster = useTestCluster({ beforeAll, afterAll }, { failOnPitfalls: true });

async function startService() {
  const t = cluster();
  const [orders, invoices] = [t.topic("orders"), t.topic("invoices")];
  const service = await startBilling({ serviceUrl: t.serviceUrl, orders, invoices });
  const customer = await t.client.createProducer({ topic: orders });
  const accountant = await t.client.subscribe({ topic: invoices, subscription: "test", initialPosition: "Earliest" });
  return { service, customer, accountant, invoices };
}

test("an order becomes an invoice", async () => {
  const { service, customer, accountant } = await startService();
  await customer.send({ data: JSON.stringify({ amount: 42, price: 2 }), key: "customer-7" });
  const invoice = await accountant.receive();
  expect(JSON.parse(invoice.text())).toEqual({ total: 84 });
  expect(invoice.key).toBe("customer-7");
  // The invoice can arrive before the service has acknowledged the order.
  await cluster().settle();
  await service.stop();
});

test("billing continues after the broker was restarted", async () => {
  const { service, customer, accountant } = await startService();
  const { faults } = cluster().cluster;
  await faults.broker(0).kill();
  const sent = customer.send(JSON.stringify({ amount: 1, price: 5 }));
  await faults.broker(0).restart();
  await sent;
  expect(JSON.parse((await accountant.receive()).text())).toEqual({ total: 5 });
  await cluster().settle();
  await service.stop();
});

test("an invoice is sent while jest's fake timers are active", async () => {
  jest.useFakeTimers();
  try {
    const { service, customer, invoices } = await startService();
    await customer.send(JSON.stringify({ amount: 3, price: 5 }));
    await cluster().settle();
    const [invoice] = await cluster().messages(invoices);
    expect(JSON.parse(invoice.text())).toEqual({ total: 15 });
    await service.stop();
  } finally {
    jest.useRealTimers();
  }
});

test("each order gets an invoice, whatever Pulsar does", async () => {
  const summary = await explore(
    async (t) => {
      await startBilling({ serviceUrl: t.serviceUrl, orders: "orders", invoices: "invoices" });
      const customer = await t.client.createProducer({ topic: "orders" });
      await customer.send(JSON.stringify({ amount: 42, price: 2 }));
      await t.settle();
      expect(new Set((await t.messages("invoices")).map((invoice) => invoice.text()))).toEqual(
        new Set(['{"total":84}']),
      );
    },
    { runs: 20 },
  );
  expect(summary.occurred["lost-acknowledgement"]).toBeGreaterThan(0);
}, 60_000);
