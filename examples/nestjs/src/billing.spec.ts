import { BadRequestException, type INestMicroservice } from "@nestjs/common";
import { Test } from "@nestjs/testing";
import { ClientPulsar, ServerPulsar } from "@pulsewire/client/nestjs";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { lastValueFrom } from "rxjs";
import { AppModule } from "./app.module";
import { Ledger } from "./ledger";
import { orders } from "./topics";

let t: TestCluster;
let pulsar: ClientPulsar;
let app: INestMicroservice;

beforeEach(async () => {
  t = await startTestCluster({ clock: "virtual", network: "memory" });
  pulsar = new ClientPulsar({ client: t.clientOptions, replyTopic: "test-replies" });
  const module = await Test.createTestingModule({ imports: [AppModule] })
    .overrideProvider("PULSAR")
    .useValue(pulsar)
    .overrideProvider("PULSAR_OPTIONS")
    .useValue(t.clientOptions)
    .compile();
  app = module.createNestMicroservice({ strategy: module.get(ServerPulsar), logger: false });
  await app.listen();
});

afterEach(async () => {
  await app.close();
  await pulsar.close();
  await t.close();
});

test("bills an order and answers with the total", async () => {
  await t.client.send(orders, { id: "o-1", customer: "c-7", amount: 3 });
  await t.settle();
  const [invoice] = await t.messages("invoices");
  expect(invoice?.text()).toBe('{"order":"o-1","amount":3}');
  expect(await lastValueFrom(pulsar.send("billing.total", { customer: "c-7" }))).toBe(3);
  await expect(lastValueFrom(pulsar.send("billing.total", {}))).rejects.toMatchObject({
    message: "the request needs a customer",
  });
});

test("bills an order a minute later if it fails once", async () => {
  jest.spyOn(app.get(Ledger), "book").mockRejectedValueOnce(new Error("deadlock"));
  await t.client.send(orders, { id: "o-1", customer: "c-7", amount: 3 });
  await t.settle();
  expect(await app.get(Ledger).totalOf("c-7")).toBe(0);
  await t.time.advance(61_000);
  await t.settle();
  expect(await app.get(Ledger).totalOf("c-7")).toBe(3);
});

test("keeps an order for as long as the database is down", async () => {
  const ledger = app.get(Ledger);
  const book = jest.spyOn(ledger, "book").mockRejectedValue(new Error("read-only"));
  jest.spyOn(ledger, "probe").mockRejectedValue(new Error("read-only"));
  await t.client.send(orders, { id: "o-1", customer: "c-7", amount: 3 });
  await t.settle();
  await t.time.advance(600_000);
  expect(book).toHaveBeenCalledTimes(1);

  jest.restoreAllMocks();
  await t.time.advance(30_000);
  await t.settle();
  expect(await ledger.totalOf("c-7")).toBe(3);
});

test("moves an order without an amount to the dead-letter topic", async () => {
  await t.client.send(orders, { id: "o-1", customer: "c-7", amount: 0 });
  await t.settle();
  const [letter] = await t.messages("orders-billing-DLQ");
  expect(letter?.properties.DEAD_LETTER_MESSAGE).toBe("order o-1 has no amount");
});

test("gives up an invalid order at once", async () => {
  jest.spyOn(app.get(Ledger), "book").mockRejectedValue(new BadRequestException("unknown customer"));
  await t.client.send(orders, { id: "o-1", customer: "c-7", amount: 3 });
  await t.settle();
  const [letter] = await t.messages("orders-billing-DLQ");
  expect(letter?.properties.DEAD_LETTER_MESSAGE).toContain("unknown customer");
});
