import { test as base } from "@pulsewire/server/vitest";
import { describe, expect } from "vitest";
import { mails, startReminders } from "./reminders.js";

const HOUR_MS = 3_600_000;

// Each test gets its own cluster, whose clock it can move.
const test = base.extend({ pulsarOptions: { clock: "virtual", network: "memory" }, failOnPitfalls: true });

/** Returns a list that gets each mail. */
async function openInbox(client) {
  const inbox = [];
  const customer = await client.subscribe({ topic: mails, subscription: "customer" });
  void customer.run(({ value }) => inbox.push(value));
  return inbox;
}

describe("reminders", () => {
  test("are sent after a day", async ({ pulsar }) => {
    const inbox = await openInbox(pulsar.client);
    const reminders = await startReminders(pulsar.client);
    await reminders.filled("cart-1");
    await pulsar.time.advance(23 * HOUR_MS);
    expect(inbox).toEqual([]);
    await pulsar.time.advance(HOUR_MS);
    await pulsar.settle();
    expect(inbox).toEqual(["Your cart cart-1 is waiting"]);
    await reminders.stop();
  });

  test("are not sent for carts that were ordered", async ({ pulsar }) => {
    const inbox = await openInbox(pulsar.client);
    const reminders = await startReminders(pulsar.client);
    await reminders.filled("cart-1");
    await reminders.filled("cart-2");
    reminders.ordered("cart-1");
    await pulsar.time.advance(24 * HOUR_MS);
    await pulsar.settle();
    expect(inbox).toEqual(["Your cart cart-2 is waiting"]);
    await reminders.stop();
  });

  test("survive a crash of the broker", async ({ pulsar }) => {
    const inbox = await openInbox(pulsar.client);
    const reminders = await startReminders(pulsar.client);
    await reminders.filled("cart-1");
    await pulsar.cluster.faults.broker(0).kill();
    await pulsar.cluster.faults.broker(0).restart();
    await pulsar.time.advance(25 * HOUR_MS);
    await pulsar.settle();
    expect(inbox).toEqual(["Your cart cart-1 is waiting"]);
    await reminders.stop();
  });
});
