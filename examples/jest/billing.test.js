const { explore, useTestCluster } = require("@pulsewire/server/testing");
const { startBilling, topicsOf } = require("./billing.js");

// One cluster for all tests of this file.
const cluster = useTestCluster({ beforeAll, afterAll }, { failOnPitfalls: true });

/** Starts the service with topics that no other test uses. */
async function startService(t) {
  const shop = t.topic("shop");
  const service = await startBilling({ serviceUrl: t.serviceUrl, shop });
  return { service, ...topicsOf(shop) };
}

test("an order becomes an invoice", async () => {
  const t = cluster();
  const { service, orders, invoices } = await startService(t);
  await t.client.send(orders, { amount: 42, price: 2 }, { key: "customer-7" });
  await t.settle();
  expect(await t.messages(invoices)).toMatchObject([{ key: "customer-7", value: { total: 84 } }]);
  await service.stop();
});

test("billing continues after the broker was restarted", async () => {
  const t = cluster();
  const { service, orders, invoices } = await startService(t);
  await t.cluster.faults.broker(0).kill();
  const sent = t.client.send(orders, { amount: 1, price: 5 });
  await t.cluster.faults.broker(0).restart();
  await sent;
  await t.settle();
  expect(await t.messages(invoices)).toMatchObject([{ value: { total: 5 } }]);
  await service.stop();
});

test("an invoice is sent while jest's fake timers are active", async () => {
  const t = cluster();
  jest.useFakeTimers();
  try {
    const { service, orders, invoices } = await startService(t);
    await t.client.send(orders, { amount: 3, price: 5 });
    await t.settle();
    expect(await t.messages(invoices)).toMatchObject([{ value: { total: 15 } }]);
    await service.stop();
  } finally {
    jest.useRealTimers();
  }
});

test("each order gets an invoice, whatever Pulsar does", async () => {
  const summary = await explore(
    async (t) => {
      const { orders, invoices } = await startService(t);
      await t.client.send(orders, { amount: 42, price: 2 });
      await t.settle();
      expect(new Set((await t.messages(invoices)).map(({ value }) => value.total))).toEqual(new Set([84]));
    },
    { runs: 20 },
  );
  expect(summary.occurred["lost-acknowledgement"]).toBeGreaterThan(0);
}, 60_000);
