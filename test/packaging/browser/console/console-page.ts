import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { PulsarClient } from "@pulsewire/client";
import type { PulsarAdmin } from "@pulsewire/client/admin";
import type { Cluster } from "@pulsewire/server";
import type { Page } from "playwright-core";
import { expect } from "vitest";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Time in which the console must show something, on a busy machine, in ms. */
const PATIENCE_MS = 30_000;

/** A page, and the clients of the cluster that it shows. */
export interface Browsing {
  readonly view: ConsolePage;
  readonly client: PulsarClient;
  readonly admin: PulsarAdmin;
  readonly namespace: string;
}

/** A page of the console in a browser. */
export class ConsolePage {
  readonly page: Page;
  readonly #cluster: Pick<Cluster, "adminUrl">;

  constructor(page: Page, cluster: Pick<Cluster, "adminUrl">) {
    this.page = page;
    this.#cluster = cluster;
    page.setDefaultTimeout(PATIENCE_MS);
  }

  async open(path: string): Promise<void> {
    await this.page.goto(`${this.#cluster.adminUrl}/console/${path}`);
  }

  /** Checks that the page shows a text soon. */
  async shows(text: string | RegExp, name: string = `shows ${text}`): Promise<void> {
    const found = await this.page
      .getByText(text)
      .first()
      .waitFor()
      .then(() => true)
      .catch(() => false);
    if (!found)
      expect.fail(`${name}: the page lacks ${text}, and shows: ${await this.page.locator("main").textContent()}`);
  }

  /** Checks that people with screen readers and keyboards can use the page. */
  async isAccessible(name: string): Promise<void> {
    // The page forbids scripts in itself, but not those of the browser's developer tools.
    const found = await this.page.evaluate(`${axe}; axe.run().then(({ violations }) =>
      violations.map(({ id, nodes }) => id + ": " + nodes.slice(0, 3).map((n) => n.html.slice(0, 200)).join(" ")))`);
    expect.soft(found, `${name} is accessible`).toEqual([]);
  }
}
