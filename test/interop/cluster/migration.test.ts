// A service follows the migration of a real cluster to another one, and goes on after the old one has stopped.
import { defineTopic, FinalError, jsonSchema, MessageId, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { startRealBroker } from "../../support/real-broker.ts";
import { forSuite } from "../../support/suite-options.ts";

const schema = jsonSchema(z.object({ id: z.string() }));
const orders = defineTopic("orders", { schema });
const invoices = defineTopic("invoices", { schema });
const green = forSuite(() => startRealBroker([], { cluster: "green", hasDefaults: true }));
const eventually = <T>(read: () => T) => expect.poll(read, { timeout: 120_000 });

it("opens producers, consumers and readers, and stores dead letters, without the old cluster", async () => {
  const settings = ["clusterMigrationCheckDurationSeconds=1"];
  const blue = await startRealBroker(settings, { cluster: "blue", hasDefaults: true });
  onTestFinished(() => blue.stop());
  await new PulsarAdmin({ serviceUrl: green().adminUrl }).topics.createPartitioned("invoices", 2);
  await using app = new PulsarClient({ serviceUrl: blue.serviceUrl });
  await using inGreen = new PulsarClient({ serviceUrl: green().serviceUrl });
  const letters = await inGreen.subscribe({ topic: "orders-billing-DLQ", schema, subscription: "check" });
  const deadLetterPolicy = { maxRedeliverCount: 1 };
  const worker = await app.subscribe({ topic: orders, subscription: "billing", type: "Shared", deadLetterPolicy });
  const handled: string[] = [];
  void worker.run(({ value }) => {
    handled.push(value.id);
    if (value.id === "bad") throw new FinalError("bad order");
  });
  await app.send(orders, { id: "blue" });
  await eventually(() => handled).toEqual(["blue"]);

  await new PulsarAdmin({ serviceUrl: blue.adminUrl }).request(
    "POST",
    "/admin/v2/clusters/blue/migrate?migrated=true",
    {
      body: { serviceUrl: green().adminUrl, brokerServiceUrl: green().serviceUrl },
    },
  );
  await inGreen.send(orders, { id: "green" });
  await eventually(() => handled).toEqual(["blue", "green"]);
  await blue.stop();

  expect(await app.getPartitionsForTopic("invoices")).toHaveLength(2);
  const consumer = await app.subscribe({ topic: invoices, subscription: "mail" });
  const reader = await app.createReader({ topic: invoices, startMessageId: MessageId.earliest });
  await app.send(invoices, { id: "new" });
  expect([(await consumer.receive()).value, (await reader.readNext()).value]).toEqual([{ id: "new" }, { id: "new" }]);
  await app.send(orders, { id: "bad" });
  expect((await letters.receive()).value).toEqual({ id: "bad" });
  expect(handled).toEqual(["blue", "green", "bad"]);
  expect(app.health().ready).toBe(true);
});
