import type { Locator } from "playwright-core";
import { expect } from "vitest";
import { ConsolePage } from "./console-page.ts";

const SOON = { timeout: 30_000 };

/** The list of queues and the page of a queue, as an operator uses them. */
export class QueueScreen extends ConsolePage {
  get job(): Locator {
    return this.page.getByRole("region", { name: /^Job / });
  }

  button(name: string): Locator {
    return this.page.getByRole("main").getByRole("button", { name, exact: true });
  }

  /** Returns a link of the page or the menu, and none of the tree of topics. */
  link(name: string): Locator {
    return this.page.locator("main, .menu").getByRole("link", { name, exact: true });
  }

  async tab(name: string): Promise<void> {
    await this.page.locator(".tabs a", { hasText: name }).click();
  }

  async openJob(value: string): Promise<void> {
    await this.page.getByRole("table", { name: "Jobs" }).getByRole("row", { name: value }).getByRole("link").click();
    await this.job.getByText(value).first().waitFor();
  }

  /** Opens a dialog, checks its preview, and confirms it. */
  async confirm(opener: string, effect: RegExp, verb: string): Promise<void> {
    const dialog = this.page.getByRole("dialog");
    await this.button(opener).click();
    await expect.poll(() => dialog.innerText(), SOON).toMatch(effect);
    await this.button(verb).click();
    await expect.poll(() => dialog.allInnerTexts(), SOON).toEqual([]);
  }

  /** Checks the cells after the name in a queue's row. */
  async lists(queue: string, cells: unknown[]): Promise<void> {
    const link = this.page.getByRole("link", { name: queue, exact: true });
    const row = this.page.getByRole("row").filter({ has: link });
    await expect.poll(() => row.getByRole("cell").allInnerTexts(), SOON).toEqual([queue, ...cells]);
  }

  /** Checks the numbers on the tabs. */
  async counts(jobs: Record<string, number>): Promise<void> {
    const tabs = Object.entries(jobs).map((tab) => tab.join(" "));
    await expect.poll(() => this.page.locator(".tabs a").allInnerTexts(), SOON).toEqual(["Overview", ...tabs]);
  }
}
