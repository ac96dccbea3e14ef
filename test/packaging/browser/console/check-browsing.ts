// Finds topics, messages and dead letters in the console of any cluster.
import { type PulsarClient, stringSchema } from "@pulsewire/client";
import { expect, it } from "vitest";
import { runsAll } from "../../../support/suite-options.ts";
import { testStates } from "./check-states.ts";
import type { Browsing, ConsolePage } from "./console-page.ts";

const PATIENT = { timeout: 60_000 };

async function expectFirstRow({ page }: ConsolePage, text: RegExp): Promise<void> {
  await expect.poll(() => page.locator("tbody tr:not(.space)").first().textContent(), PATIENT).toMatch(text);
}

/** Sends `count` messages to a topic or partition with the subscription `s`. Resolves with their ids. */
async function fill(
  { client, namespace }: Browsing,
  name: string,
  count: number,
  batchingEnabled = false,
): Promise<string[]> {
  const topic = `${namespace}/${name}`;
  await (await client.subscribe({ topic, subscription: "s" })).close();
  await using producer = await client.createProducer({ topic, batchingEnabled, blockIfQueueFull: true });
  return (await Promise.all(Array.from({ length: count }, (_, i) => producer.send(`${name} #${i}.`)))).map(String);
}

/** Lets the subscription `bank` fail for the amounts 1 to 3, whose keys are `customer-1` and so on. */
export async function addDeadLetters(client: PulsarClient, topic: string): Promise<void> {
  await using letters = await client.subscribe({ topic: `${topic}-bank-DLQ`, subscription: "kept" });
  await using _failing = await client.subscribe({
    topic,
    subscription: "bank",
    type: "Shared",
    negativeAckRedeliveryDelayMs: 1,
    deadLetterPolicy: { maxRedeliverCount: 1 },
    messageListener: (message, consumer) => consumer.negativeAcknowledge(message),
  });
  await using producer = await client.createProducer({ topic });
  for (const amount of [1, 2, 3]) {
    await producer.send({ data: JSON.stringify({ amount }), key: `customer-${amount}` });
    await letters.receive();
  }
}

export function testBrowsing(open: () => Promise<Browsing>): void {
  testStates(open);

  it.runIf(runsAll)("sorts topics by backlog and by rate", async () => {
    const browsing = await open();
    const { view, client, namespace } = browsing;
    for (const [name, count] of Object.entries({ a: 1, b: 30, c: 4 })) await fill(browsing, `sorted-${name}`, count);
    await view.open(`?namespace=${namespace}&search=sorted`);
    await view.page.getByRole("button", { name: "Backlog in entries" }).click();
    await expect
      .poll(async () => (await view.page.locator("tbody").textContent())?.match(/(?<=sorted-)./g), PATIENT)
      .toEqual(["b", "c", "a"]);
    await view.isAccessible("sorted topics");
    await view.page.getByRole("button", { name: "In", exact: true }).click();
    await using producer = await client.createProducer({ topic: `${namespace}/sorted-c` });
    const sendAndLook = (): Promise<unknown> =>
      producer.send("x").then(() => view.page.locator("tbody tr").first().textContent());
    await expect.poll(sendAndLook, PATIENT).toContain("sorted-c");
  });

  it("pages forward from the oldest message, and counts a backlog of batches in messages", async () => {
    const browsing = await open();
    const { view, namespace } = browsing;
    const ids = await fill(browsing, "long", 2500, true);
    await view.open(`topic/messages?topic=${namespace}/long`);
    await expectFirstRow(view, /#2499\./);
    await view.shows("≈ 2,500");
    await view.page.getByLabel("Start").selectOption("Oldest");
    await expectFirstRow(view, /#0\./);
    await view.page.getByRole("link", { name: "Show later messages" }).dispatchEvent("click");
    await expectFirstRow(view, /#2000\./);
    await view.page.getByLabel("Start").selectOption("at");
    await view.page.getByLabel("Time or id").fill(ids[1234] as string);
    await expectFirstRow(view, /#1234\./);
    await view.isAccessible("messages from an id");
  });

  it.runIf(runsAll)("reads one partition, and starts at a time", async () => {
    const browsing = await open();
    const { view, admin, namespace } = browsing;
    await admin.topics.createPartitioned(`${namespace}/parts`, 2);
    await fill(browsing, "parts-partition-0", 3);
    await view.open(`topic/messages?topic=${namespace}/parts`);
    await expectFirstRow(view, /partition-0 #2/);
    const between = new Date().toISOString();
    await fill(browsing, "parts-partition-1", 3);
    await expectFirstRow(view, /partition-1 #2/);
    await view.page.getByLabel("Partition").selectOption("0");
    await expectFirstRow(view, /partition-0 #2/);
    await view.open(`topic/messages?topic=${namespace}/parts&start=at&at=${between}`);
    await expectFirstRow(view, /partition-1 #0/);
    for (const [at, mistake] of Object.entries({
      soon: "Enter a time",
      "1:2": "Choose the partition",
      "1:2:7": "no partition 7",
    })) {
      await view.page.getByLabel("Time or id").fill(at);
      await view.shows(mistake);
    }
  });

  it.runIf(runsAll)("returns only the dead letters that match a filter", async () => {
    const { view, client, namespace } = await open();
    const topic = `${namespace}/payments`;
    await addDeadLetters(client, topic);
    await using late = await client.subscribe({ topic, subscription: "late", initialPosition: "Latest" });
    await view.open(`topic/letters?topic=${topic}-bank-DLQ&filter=value.amont != 1`);
    const returnAll = view.page.getByRole("button", { name: /Return all/ });
    await view.shows("Did you mean value.amount?");
    expect(await returnAll.isDisabled()).toBe(true);
    await view.page.getByLabel("Filter").fill("value.amount >");
    await returnAll.waitFor({ state: "detached" });
    await view.page.getByLabel("Filter").fill("value.amount > 2");
    await view.shows("1 of 3 dead letters");
    await view.page.getByRole("row", { name: /customer-3/ }).waitFor();
    await view.isAccessible("filtered dead letters");
    await returnAll.click();
    await view.page.getByLabel("Send to").selectOption("source");
    await view.shows("--filter 'value.amount > 2'");
    await view.page.getByRole("button", { name: "Return 1 letter" }).click();
    expect((await late.receive()).key).toBe("customer-3");
    await view.shows("Nothing matches the filter, which hides 2 dead letters");
  });

  it.runIf(runsAll)("skips all chunks of a message", async () => {
    const browsing = await open();
    const { view, client, namespace } = browsing;
    const topic = `${namespace}/chunks`;
    await fill(browsing, "chunks", 0);
    await using producer = await client.createProducer({
      topic,
      chunkingEnabled: true,
      batchingEnabled: false,
      chunkMaxMessageSize: 1000,
    });
    for (const text of ["x".repeat(2500), "next"]) await producer.send(text);
    await view.open(`topic/subscriptions?topic=${topic}`);
    await view.page.getByRole("button", { name: "Skip…" }).click();
    await view.page.getByRole("button", { name: "Skip 3 entries" }).click();
    await view.page.getByRole("dialog").waitFor({ state: "detached" });
    await using consumer = await client.subscribe({ topic, subscription: "s" });
    expect((await consumer.receive()).text()).toBe("next");
  });

  it.runIf(runsAll)(
    "shows the keys that only the compacted ledger has, and counts them before a deletion",
    async () => {
      const { view, client, admin, namespace } = await open();
      const topic = `${namespace}/table`;
      const producer = await client.createProducer({ topic, schema: stringSchema() });
      for (const value of ["a is old", "b is kept", "a is new"]) await producer.send({ key: value.slice(0, 1), value });
      await producer.close();
      const path = `/admin/v2/persistent/${topic}`;
      await admin.request("PUT", `${path}/compaction`);
      await expect.poll(() => admin.request("GET", `${path}/compaction`), PATIENT).toMatchObject({ status: "SUCCESS" });
      await view.open(`topic/messages?topic=${topic}`);
      await view.shows("a is old");
      await view.page.getByLabel("Start").selectOption("Compacted");
      await expectFirstRow(view, /b is kept/);
      await view.open("capacity");
      await admin.topics.unload(topic);
      const trim = (): Promise<unknown> =>
        admin.request("POST", `${path}/trim`).then(() => admin.topics.internalStats(topic));
      await expect.poll(trim, PATIENT).toMatchObject({ numberOfEntries: 0 });
      await view.open(`topic/messages?topic=${topic}`);
      await view.page
        .getByRole("row", { name: /b is kept/ })
        .getByRole("link")
        .click();
      await view.isAccessible("compacted messages");
      await view.page.reload();
      await view.shows("Edit and resend");
      await view.open(`topic/settings?topic=${topic}`);
      await view.page.getByRole("button", { name: /^Delete/ }).click();
      await view.shows(/Lost for good: 2 entries of compacted data \(\d+ B\)\./);
      await view.shows("Messages that arrive later go too", "treats compacted data as a loss");
    },
  );
}
