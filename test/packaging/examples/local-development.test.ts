// Follows the README, the start page and "Local development" with the packages as they ship, and looks at the result in Chromium.

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { startTestCluster } from "@pulsewire/server/testing";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { root } from "../../support/bundle.ts";
import { launchChromium } from "../../support/chromium.ts";
import { outputOf, userEnvironment } from "../../support/process.ts";
import { startProgram } from "../../support/program.ts";
import { freePort } from "../../support/real-broker.ts";
import { runsAll } from "../../support/suite-options.ts";
import { installWithTarballs, pack } from "../../support/tarballs.ts";

const PATIENT = { timeout: 90_000 };

/** A project in a new folder, whose cluster has free ports in place of the default ones. */
class Project {
  readonly folder = mkdtempSync(join(tmpdir(), "pulsewire-development-"));
  adminUrl = "";
  #serviceUrl = "";
  #output = "";

  constructor() {
    onTestFinished(() => rmSync(this.folder, { recursive: true, force: true }));
  }

  edit(file: string, text: string, replacement: string): void {
    const path = join(this.folder, file);
    const before = readFileSync(path, "utf8");
    expect(before).toContain(text);
    writeFileSync(path, before.replaceAll(text, replacement));
  }

  async install(): Promise<void> {
    const [port, httpPort] = [await freePort(), await freePort()];
    this.#serviceUrl = `pulsar://127.0.0.1:${port}`;
    this.adminUrl = `http://127.0.0.1:${httpPort}`;
    this.edit("package.json", "pulsewire dev ", `pulsewire dev --port ${port} --http-port ${httpPort} `);
    await installWithTarballs(this.folder);
  }

  /** Runs a script. Returns the function that presses Ctrl-C, and waits until no process has the terminal open. */
  start(script = "dev"): () => Promise<void> {
    const output = (line: string): string => (this.#output += `${stripVTControlCharacters(line)}\n`);
    const npm = startProgram("npm", ["run", script], {
      cwd: this.folder,
      env: userEnvironment(),
      output,
      errors: output,
    });
    const stop = async (): Promise<void> => void (await npm.stopGroup("SIGINT"));
    onTestFinished(stop);
    return stop;
  }

  /** Waits for output that has come since the previous match, and returns it. */
  async prints(pattern: RegExp): Promise<string> {
    await expect.poll(() => this.#output, PATIENT).toMatch(pattern);
    const { 0: text, index } = pattern.exec(this.#output) as RegExpExecArray;
    this.#output = this.#output.slice(index + text.length);
    return text;
  }

  /** Runs a command line in a second terminal. */
  run(command: string): Promise<string> {
    return outputOf("sh", ["-c", command], this.folder, {
      PULSEWIRE_URL: this.#serviceUrl,
      PULSEWIRE_ADMIN_URL: this.adminUrl,
    });
  }
}

const LETTER_LINK = /http:\S+-DLQ\S*/;

beforeAll(async () => (runsAll ? pack() : undefined));

it.runIf(runsAll).for(["README.md", "docs/start.md"])(
  "%s leads from an empty folder to another cluster",
  async (page) => {
    const text = readFileSync(join(root, page), "utf8");
    const command = (pattern: string): string => new RegExp(`npx --no-install ${pattern}`).exec(text)?.[0] ?? "false";
    const project = new Project();
    const dependencies = { "@pulsewire/client": "*", "@pulsewire/server": "*" };
    const additions = JSON.parse(/```json\n(.*?)```/s.exec(text)?.[1]);
    writeFileSync(join(project.folder, "package.json"), JSON.stringify({ dependencies, ...additions }));
    mkdirSync(join(project.folder, "src"));
    for (const [, file, code] of text.matchAll(/<!-- examples\/start\/(\S+) -->\n```ts\n(.*?)```/gs))
      writeFileSync(join(project.folder, file), code);
    await project.install();
    for (const [line] of text.matchAll(/^npm install [^.\n]+$/gm)) await project.run(line);

    expect(await project.run("node hello.mts")).toContain("a visit to /cart\na mail to ada@example.com");

    project.start();
    await project.prints(/http:\S+console/);
    await project.run(command("pulsewire send .*plums.*"));
    await using browser = await launchChromium();
    const tab = await browser.newPage();
    await tab.goto(await project.prints(LETTER_LINK));
    const letter = tab.getByRole("region", { name: /^Message \d/ });
    await expect.poll(() => letter.textContent(), PATIENT).toMatch(/Error: out of stock.*plums/s);

    project.edit("src/billing.ts", '"pears"]', '"pears", "plums"]');
    await project.prints(/Restarting/);
    for (const name of ["Return…", "Return 1 letter"]) await tab.getByRole("button", { name }).click();
    await project.prints(/Ada pays for plums/);

    expect(await project.run(command("vitest run"))).toContain("1 passed");

    await using production = await startTestCluster();
    await project.run(command("pulsewire apply .*").replace("http://pulsar.example.com:8080", production.adminUrl));
    expect(await production.admin.subscriptions.list("orders")).toEqual(["billing"]);
    expect(await production.admin.subscriptions.list("orders-billing-DLQ")).toEqual(["dead-letters"]);
  },
);

it.runIf(runsAll)("examples/shop survives edits of its worker and schema, a restart, and a reset", async () => {
  const project = new Project();
  const filter = (path: string): boolean => !/[\\/](node_modules|\.pulsewire)$/.test(path);
  cpSync(join(root, "examples/shop"), project.folder, { recursive: true, filter });
  const pagePort = await freePort();
  project.edit("package.json", '"vite ', `"vite --host 127.0.0.1 --port ${pagePort} `);
  await project.install();
  await using browser = await launchChromium();
  const page = await browser.newPage();
  const start = async (script?: string): Promise<() => Promise<void>> => {
    const stop = project.start(script);
    await project.prints(/Billing is running.*Local:|Local:.*Billing is running/s);
    await page.goto(`http://127.0.0.1:${pagePort}`);
    return stop;
  };
  let lines: string[] = [];
  const showsLines = (): Promise<void> =>
    expect.poll(() => page.getByRole("listitem").allTextContents(), PATIENT).toEqual(lines);
  const order = async (item: string, status: string): Promise<void> => {
    await page.getByRole("button", { name: `Order ${item}` }).click();
    lines = [`${item} ${status}`, ...lines];
    await showsLines();
  };
  /** Saves files that the page imports, and waits until Vite has reloaded it. */
  const reloading = async (...edit: Parameters<Project["edit"]>): Promise<void> => {
    const loaded = page.waitForEvent("load", PATIENT);
    project.edit(...edit);
    await loaded;
  };

  let stop = await start();
  await order("apples", "paid 3 €");
  await order("durians", "failed: durians have no price");
  const tab = await browser.newPage();
  await tab.goto(await project.prints(LETTER_LINK));
  await tab.getByText("Error: durians have no price").waitFor();
  await tab.goto(`${project.adminUrl}/console/topic/messages?topic=orders`);
  await expect
    .poll(() => tab.locator("tbody").textContent(), PATIENT)
    .toMatch(/dead letter.*durians.*acknowledged.*apples/);

  // The worker changes.
  project.edit("src/billing.ts", "pears: 4", "pears: 4, durians: 9");
  await project.prints(/Billing is running/);
  await tab.goto(`${project.adminUrl}/console/topic/letters?topic=orders-billing-DLQ`);
  for (const name of ["Return all 1…", "Return 1 letter"]) await tab.getByRole("button", { name }).click();
  lines = ["durians paid 9 €", "apples paid 3 €"];
  await showsLines();

  // The schema gains a field with a default.
  await reloading("src/topics.ts", "item: z.string()", "item: z.string(), quantity: z.number().default(1)");
  await project.prints(/Billing is running/);
  await order("pears", "paid 4 €");

  // Everything restarts. Ctrl-C lets the worker drain.
  const slowDrain = 'client.close({ drain: true }).then(() => setTimeout(console.log, 1000, "Drained"))';
  project.edit("src/worker.ts", "client.close({ drain: true })", slowDrain);
  await project.prints(/Billing is running/);
  await page.goto("about:blank");
  await stop();
  await project.prints(/Drained/);
  stop = await start();
  await showsLines();

  // The schema gains a required field, which the old orders lack.
  await reloading("src/shop.tsx", "randomUUID(), item", 'randomUUID(), item, customer: "Anna"');
  await reloading("src/topics.ts", "item: z.string()", "item: z.string(), customer: z.string()");
  await expect.poll(() => page.getByRole("alert").textContent(), PATIENT).toContain("customer");
  const refusal = await project.prints(/^(?=.*To delete all data)(?=.*Node\.js v).*/s);
  expect(refusal).toMatch(/Schema refused on orders.*\n.*customer/);
  for (const command of new Set(refusal.match(/npx --no-install pulsewire (topics delete|apply) .*/g)))
    await project.run(command);
  await reloading("src/topics.ts", "customer: z.string()", "customer: z.string() ");
  await project.prints(/Billing is running/);
  lines = [];
  await order("apples", "paid 3 €");

  // The data is reset.
  await page.goto("about:blank");
  await stop();
  await start("dev:reset");
  lines = [];
  await order("pears", "paid 4 €");
});
