// Uses the console of the packed server, and the playground, in a browser.

import assert from "node:assert/strict";
import { PulsarClient } from "@pulsewire/client";
import { startPlaygroundSite } from "../../docs/site/playground-site.ts";
import { CONFIRMATIONS, checkConfirmation } from "../browser/console/confirmation-table.ts";
import { checkForm, FORMS } from "../browser/console/form-table.ts";
import { inScene } from "../browser/console/user.ts";
import { eventually, listening, serve } from "./programs.ts";
import { type Browser, type BrowserName, openBrowser } from "./web-driver.ts";

export async function checkPages(command: string, name: BrowserName): Promise<void> {
  serve(command);
  const browser = await openBrowser(name);
  try {
    await checkConsole(browser);
    await checkPlayground(browser);
    if (name === "WebKit") await checkTables(browser);
  } catch (cause) {
    throw new Error(`The page shows: ${await browser.text()}`, { cause });
  }
}

async function checkTables(browser: Browser): Promise<void> {
  for (const [name, row] of Object.entries(FORMS)) {
    console.log(name);
    await inScene(browser, (scene) => checkForm(row, scene), row.needsToken);
  }
  for (const [name, row] of Object.entries(CONFIRMATIONS)) {
    console.log(name);
    await inScene(browser, (scene) => checkConfirmation(row, scene));
  }
}

/** Shows a view without readers. The page keeps its connection, so a reader that it has not closed stays. */
async function expectNoReaders(browser: Browser): Promise<void> {
  await browser.click("Storage");
  for (const topic of ["orders", "orders-billing-DLQ"]) {
    const stats = `fetch(new URL("../../admin/v2/persistent/public/default/${topic}/stats", location.href))`;
    await eventually(async () => {
      const { subscriptions } = await browser.evaluate(`${stats}.then((response) => response.json())`);
      const readers = Object.values(subscriptions).flatMap(({ isDurable, consumers }) => (isDurable ? [] : consumers));
      // The playground itself counts the dead letters with one reader.
      const others = readers.filter(({ consumerName }) => consumerName !== "counters");
      assert.equal(others.length, 0, `${topic} still has readers`);
    });
  }
}

async function checkConsole(browser: Browser): Promise<void> {
  await listening(8080);
  await using client = new PulsarClient({ serviceUrl: "pulsar://127.0.0.1:6650" });
  await client.subscribe({ topic: "orders", subscription: "keeps-the-messages" });
  const billing = await client.subscribe({
    topic: "orders",
    subscription: "billing",
    type: "Shared",
    negativeAckRedeliveryDelayMs: 1,
    deadLetterPolicy: { maxRedeliverCount: 1, keepLetters: true, reason: true },
  });
  let isSoldOut = true;
  const billed: string[] = [];
  void billing.run((message) => {
    if (isSoldOut) throw new Error("sold out");
    billed.push(message.text());
  });

  await browser.open("http://127.0.0.1:8080/console/topic/produce?topic=public/default/orders");
  await browser.fill("Value", "durians");
  await browser.click("Send message");
  await browser.click("message ");
  await browser.shows(/billing: failed, and moved to/);
  await browser.shows(/dead letter durians/);
  // The link of a row covers that row. The next click fails if it also covers the tabs.
  const atEndOfRow = `(({ right, top }) => document.elementFromPoint(right - 9, top + 9).className)`;
  const row = 'document.querySelector(".whole-row").closest("tr").getBoundingClientRect()';
  assert.match(await browser.evaluate(`${atEndOfRow}(${row})`), /whole-row/);
  await browser.click("Subscriptions");
  await browser.click("Dead letters in");
  await browser.shows(/1 dead letter.*sold out.*durians/);
  isSoldOut = false;
  await browser.click("Return all 1");
  await browser.click("Return 1 letter");
  await browser.shows(/There are no dead letters to return/);
  await eventually(async () => assert.deepEqual(billed, ["durians"]));
  await expectNoReaders(browser);
}

async function checkPlayground(browser: Browser): Promise<void> {
  await browser.open((await startPlaygroundSite()).url);
  await browser.enterFrame();
  await browser.shows(/"customer"/);
  await browser.leaveFrame();
  await browser.click("Fail an order");
  await browser.enterFrame();
  await browser.shows(/the card has expired.*1 dead letter/);
  await browser.leaveFrame();
  await browser.fill("Item", "mangoes");
  await browser.click("Send");
  await browser.enterFrame();
  await browser.shows(/acknowledged [^{]*\{[^}]*"mangoes"/);
  await expectNoReaders(browser);
}
