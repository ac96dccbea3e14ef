// Opens and closes parts of the console with the keyboard, and follows the focus.
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startCluster } from "@pulsewire/server";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf } from "../../../support/process.ts";
import { forSuite } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { ConsolePage } from "./console-page.ts";

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

async function start() {
  const cluster = await startCluster();
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const page = await openPage(browser());
  onTestFinished(async () => {
    await page.close();
    await client.close();
    await cluster.close();
  });
  await new PulsarAdmin({ serviceUrl: cluster.adminUrl }).subscriptions.create("orders", "billing");
  const ids = [];
  for (const text of ["apples", "pears", "plums"]) ids.push(String(await client.send("orders", text)));
  const hasFocus = (element) => element.and(page.locator(":focus")).waitFor();
  const button = (name) => page.getByRole("button", { name, exact: true });
  return { page, ids, hasFocus, button, view: new ConsolePage(page, cluster) };
}

it("moves the focus to a message, back to its row, and on to the form for its copy", async () => {
  const { page, ids, view, hasFocus } = await start();
  const row = (text) => page.getByRole("row", { name: text }).getByRole("link");
  const heading = (name) => page.getByRole("heading", { name });
  await view.open(`topic/messages?topic=orders&message=${ids[2]}`);
  await hasFocus(heading(`Message ${ids[2]}`));
  await row("plums").waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await hasFocus(row("plums"));
  await row("apples").press("Enter");
  await hasFocus(heading(`Message ${ids[0]}`));
  await row("pears").press("Enter");
  await hasFocus(heading(`Message ${ids[1]}`));
  await page.getByLabel("Close the message").press("Enter");
  await hasFocus(row("pears"));
  await page.keyboard.press("Enter");
  await page.getByRole("link", { name: "Edit and resend" }).press("Enter");
  await hasFocus(heading(`Edit and resend ${ids[1]}`));
  await page.getByRole("link", { name: "Subscriptions" }).press("Enter");
  await hasFocus(page.getByRole("main"));
  expect(await page.locator(":focus").count()).toBe(1);
});

it("gives the focus back to the button of a dialog, or to the page if the action disables that button", async () => {
  const { page, view, hasFocus, button } = await start();
  await view.open("topic/subscriptions?topic=orders");
  for (const [opener, closer, key] of [
    ["Seek…", "Cancel", "Enter"],
    ["Delete…", "Close", "Enter"],
    ["Clear…", "Cancel", "Escape"],
  ]) {
    await button(opener).press("Enter");
    await page.locator("dialog :focus").waitFor();
    await button(closer).press(key);
    await hasFocus(button(opener));
  }
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Clear 3 entries" }).click();
  await hasFocus(page.getByRole("main"));
  expect(await button("Clear…").isDisabled()).toBe(true);
});
