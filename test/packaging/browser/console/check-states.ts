// Reads the state of each message in the console of any cluster.
import type { Consumer, Message } from "@pulsewire/client";
import { expect, it } from "vitest";
import { runsAll } from "../../../support/suite-options.ts";
import type { Browsing, ConsolePage } from "./console-page.ts";

const HOUR_MS = 3_600_000;

/** Waits until the list shows these states, by the values of the messages. */
async function expectStates({ page }: ConsolePage, expected: Record<string, string>): Promise<void> {
  const shown = async (): Promise<unknown> => {
    const table = page.getByRole("table", { name: "Messages" });
    const [titles = [], ...rows] = (await table.locator("tr:not(.space)").allInnerTexts()).map((row) =>
      row.split("\t").map((cell) => cell.trim()),
    );
    if (rows.length === 0) return page.getByRole("main").textContent();
    return Object.fromEntries(rows.map((cells) => [cells[titles.indexOf("Value")], cells[titles.indexOf("State")]]));
  };
  await expect.poll(shown, { timeout: 60_000 }).toEqual(expected);
}

async function receive(consumer: Consumer, count: number): Promise<Record<string, Message>> {
  const messages: Message[] = [];
  while (messages.length < count) messages.push(await consumer.receive());
  return Object.fromEntries(messages.map((message) => [message.text(), message]));
}

export function testStates(open: () => Promise<Browsing>): void {
  it("shows what a subscription has done with each message, and starts a letter with its error", async () => {
    const { view, client, admin, namespace } = await open();
    const topic = `${namespace}/states`;
    await using _audit = await client.subscribe({ topic, subscription: "audit" });
    await using billing = await client.subscribe({
      topic,
      subscription: "billing eu",
      type: "Shared",
      negativeAckRedeliveryDelayMs: 1,
      deadLetterPolicy: { maxRedeliverCount: 1, keepLetters: true, reason: true },
    });
    await using producer = await client.createProducer({ topic });
    await producer.send({ data: "later", deliverAfterMs: HOUR_MS });
    for (const text of ["paid", "refused"]) await producer.send(text);
    await view.open(`topic/messages?topic=${topic}`);
    await expectStates(view, { later: "open", paid: "open", refused: "open" });
    await view.page.getByLabel("Subscription", { exact: true }).selectOption("billing eu");
    await expectStates(view, { later: "delayed", paid: "open", refused: "open" });
    expect((await admin.topics.list(namespace)).filter((name) => name.includes("/states-"))).toEqual([]);

    void billing.run((message) => {
      if (message.text() !== "paid") throw new Error("payment provider answered 500");
    });
    await expectStates(view, { later: "delayed", paid: "acknowledged", refused: "dead letter" });
    await producer.send("refused too");
    await expectStates(view, {
      later: "delayed",
      paid: "acknowledged",
      refused: "dead letter",
      "refused too": "dead letter",
    });
    await view.isAccessible("the states of messages");
    const letters = `${topic}-billing eu-DLQ`;
    await expect.poll(() => admin.subscriptions.list(letters)).toEqual(["dead-letters"]);

    await view.page
      .getByRole("row", { name: /refused too/ })
      .getByRole("link")
      .click();
    const panel = view.page.getByRole("region", { name: /^Message \d/ }).locator(".body");
    await panel.getByRole("link", { name: "states-billing eu-DLQ" }).click();
    await expect
      .poll(() => panel.textContent(), { timeout: 60_000 })
      .toMatch(/^Error: payment provider answered 500.{0,12}refused too/);
    const name = await panel.getByText("DEAD_LETTER_CONSUMER").boundingBox();
    expect(name?.height, "a name takes one line").toBeLessThan(24);
    await view.isAccessible("a dead letter");
    await view.open(`topic/letters?topic=${letters}`);
    await view.page.getByRole("button", { name: "Show only Error: payment provider answered 500" }).click();
    await view.shows("2 of 2 dead letters");
  });

  it.runIf(runsAll)("shows the states of batches in partitions, with a dead-letter topic of any name", async () => {
    const { view, client, admin, namespace } = await open();
    const topic = `${namespace}/batches`;
    await admin.topics.createPartitioned(topic, 2);
    await using consumer = await client.subscribe({
      topic,
      subscription: "s",
      type: "Shared",
      negativeAckRedeliveryDelayMs: 1,
      deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: `${namespace}/given-up` },
    });
    for (const [partition, texts] of [
      ["a", "b"],
      ["c", "d"],
    ].entries()) {
      const batching = { batchingMaxMessages: 2, batchingMaxPublishDelayMs: HOUR_MS };
      await using producer = await client.createProducer({ topic: `${topic}-partition-${partition}`, ...batching });
      await Promise.all(texts.map((text) => producer.send(text)));
    }
    const { a, c, d } = await receive(consumer, 4);
    await Promise.all([consumer.acknowledge(a), consumer.acknowledge(c)]);
    consumer.negativeAcknowledge(d);
    consumer.negativeAcknowledge(await consumer.receive());
    await view.open(`topic/messages?topic=${topic}`);
    await expectStates(view, { a: "batch open", b: "batch open", c: "acknowledged", d: "acknowledged" });
    await view.page.getByText("“Acknowledged” includes").click();
    await view.page.getByLabel("Another dead-letter topic").fill("given");
    await view.shows(`It has not found persistent://${namespace}/given.`);
    await view.page.getByLabel("Another dead-letter topic").fill("given-up");
    await expectStates(view, { a: "batch open", b: "batch open", c: "acknowledged", d: "dead letter" });
    expect(await admin.topics.list(namespace)).not.toContain(`persistent://${namespace}/given`);
    await view.open(`topic/messages?topic=${topic}-partition-1&letters=given-up`);
    await expectStates(view, { c: "acknowledged", d: "dead letter" });
    await view.open(`topic/messages?topic=${topic}-partition-1&subscription=none`);
    await expectStates(view, { c: "unknown", d: "unknown" });
  });

  it.runIf(runsAll)("follows a message through the retry topic", async () => {
    const { view, client, namespace } = await open();
    const topic = `${namespace}/retried`;
    await using consumer = await client.subscribe({
      topic,
      subscription: "s",
      type: "Shared",
      retryEnable: true,
      deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: `${namespace}/shop-dead-letters` },
    });
    await using producer = await client.createProducer({ topic });
    for (const text of ["waits", "recovers", "dies"]) await producer.send(text);
    const first = await receive(consumer, 3);
    await consumer.reconsumeLater(first.waits, { delayMs: HOUR_MS });
    for (const message of [first.recovers, first.dies]) await consumer.reconsumeLater(message, { delayMs: 1 });
    const { recovers, dies } = await receive(consumer, 2);
    await view.open(`topic/messages?topic=${topic}`);
    await expectStates(view, { waits: "retrying", recovers: "retrying", dies: "retrying" });
    await consumer.acknowledge(recovers);
    await consumer.reconsumeLater(dies, { delayMs: 1 });
    await expectStates(view, { waits: "retrying", recovers: "acknowledged", dies: "dead letter" });
  });

  it.runIf(runsAll)("does not call a message delayed if its topic ignores delays", async () => {
    const { view, client, admin, namespace } = await open();
    const topic = `${namespace}/undelayed`;
    await using _consumer = await client.subscribe({ topic, subscription: "s", type: "Shared" });
    await admin.topics.setPolicy(topic, "delayedDelivery", { active: false, tickTime: 1000 });
    await expect.poll(() => admin.topics.getPolicy(topic, "delayedDelivery"), { timeout: 60_000 }).toBeDefined();
    await client.send(topic, "later", { deliverAfterMs: HOUR_MS });
    await view.open(`topic/messages?topic=${topic}`);
    await expectStates(view, { later: "open" });
  });

  it.runIf(runsAll)("says that a state is unknown if the role may not read the cursors", async () => {
    const { view, client, namespace } = await open();
    const topic = `${namespace}/forbidden`;
    await using _consumer = await client.subscribe({ topic, subscription: "s", type: "Shared" });
    await client.send(topic, "first");
    const refusal = { status: 403, json: { reason: "Unauthorized" } };
    await view.page.route("**/examinemessage?*", (route) => route.fulfill(refusal));
    await view.open(`topic/messages?topic=${topic}`);
    await expectStates(view, { first: "open or delayed" });
    await view.page.route("**/internalStats*", (route) => route.fulfill(refusal));
    await expectStates(view, { first: "unknown" });
  });

  it.runIf(runsAll)("shows a dash until it knows the rate of a topic", async () => {
    const { view, client, namespace } = await open();
    await client.send(`${namespace}/measured`, "first");
    await view.page.clock.install();
    await view.page.clock.pauseAt(Date.now() + HOUR_MS);
    await view.open(`?namespace=${namespace}&search=measured`);
    const cell = view.page.locator("tbody td").nth(1);
    const afterMs = (ms: number) => () => view.page.clock.runFor(ms).then(() => cell.allTextContents());
    await expect.poll(afterMs(10), { timeout: 60_000 }).toEqual(["–"]);
    await expect.poll(afterMs(1000), { timeout: 60_000 }).toEqual(["0 /s"]);
  });
}
