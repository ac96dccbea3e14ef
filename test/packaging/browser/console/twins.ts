// Changes one tenant in the console, and its twin with the commands that the console offers.

import { randomUUID } from "node:crypto";
import { PulsarAdmin } from "@pulsewire/client/admin";
import type { Locator } from "playwright-core";
import { expect } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { runSync } from "../../../support/program.ts";
import type { ConsolePage } from "./console-page.ts";

/** Returns the arguments that bash passes to `pulsewire`. */
export function argumentsOf(line: string): string[] {
  const printed = runSync("bash", ["-c", `pulsewire() { printf '%s\\0' "$@"; }; ${line}`]);
  return printed.split("\0").slice(0, -1);
}

const NAMESPACE_POLICIES = ["retention", "messageTTL", "deduplication", "backlogQuotaMap"];
const TOPIC_POLICIES = ["retention", "messageTTL", "deduplicationEnabled", "backlogQuotaMap"];

export class Twins {
  /** The names start with a dash, which a command must not take for an option. */
  readonly tenant: string = `-page-${randomUUID().slice(0, 8)}`;
  readonly twin: string = this.tenant.replace("page", "twin");
  readonly view: ConsolePage;
  readonly admin: PulsarAdmin;
  readonly dialog: Locator;

  constructor(view: ConsolePage, adminUrl: string) {
    this.view = view;
    this.admin = new PulsarAdmin({ serviceUrl: adminUrl });
    this.dialog = view.page.getByRole("dialog");
  }

  /** Does something in both tenants. */
  async both(step: (tenant: string) => Promise<unknown>): Promise<void> {
    await Promise.all([step(this.tenant), step(this.twin)]);
  }

  /** Creates the tenants with the namespace `n`. */
  async create(): Promise<void> {
    const allowedClusters = await this.admin.clusters.list();
    await this.both(async (tenant) => {
      await this.admin.tenants.create(tenant, { allowedClusters });
      await this.admin.namespaces.create(`${tenant}/n`);
    });
  }

  async click(name: string, within: Pick<Locator, "getByRole"> = this.view.page): Promise<void> {
    await within.getByRole("button", { name, exact: true }).click();
  }

  /** Confirms the dialog, runs its command for the twin, and checks that both have made the same change. */
  async confirm(verb: string, folder = "."): Promise<void> {
    const before = await this.#stateOf(this.tenant);
    await this.dialog.getByRole("button", { name: verb, exact: true }).click({ trial: true });
    const line = (await this.dialog.locator(".command pre").textContent()) ?? "";
    await this.click(verb, this.dialog);
    await this.dialog
      .waitFor({ state: "detached" })
      .catch(async () => expect.fail(`${await this.dialog.textContent()}`));
    const args = argumentsOf(line).map((arg) => arg.replace(this.tenant, this.twin).replace(/^\.\//, `${folder}/`));
    const [code, output] = await runCli(...args);
    expect(code, `${line}: ${output}`).toBe(0);
    const after = await this.#stateOf(this.tenant);
    expect(after, `${verb} changes something`).not.toEqual(before);
    // A real broker reports the policy of a topic a moment later.
    await expect.poll(() => this.#stateOf(this.twin), { message: line, timeout: 10_000 }).toEqual(after);
  }

  async #stateOf(tenant: string): Promise<unknown> {
    const { admin } = this;
    if (!(await admin.tenants.list()).includes(tenant)) return undefined;
    const namespaces = (await admin.namespaces.list(tenant)).sort().map(async (namespace) => {
      const lists = (["persistent", "non-persistent"] as const).flatMap((domain) => [
        admin.topics.list(namespace, domain),
        admin.topics.listPartitioned(namespace, domain),
      ]);
      const topics = [...new Set((await Promise.all(lists)).flat())].filter((name) => !name.includes("/__")).sort();
      const policies = NAMESPACE_POLICIES.map((policy) =>
        admin.request("GET", `/admin/v2/namespaces/${namespace}/${policy}`),
      );
      return [namespace, await Promise.all(policies), await Promise.all(topics.map((name) => this.#topicState(name)))];
    });
    const state = [await admin.tenants.get(tenant), await Promise.all(namespaces)];
    return JSON.parse(JSON.stringify(state).replaceAll(tenant, "TENANT"));
  }

  async #topicState(name: string): Promise<unknown> {
    const { admin } = this;
    if (name.startsWith("non-") || /-partition-\d+$/.test(name)) return name;
    const partitions = await admin.topics.partitions(name);
    const { subscriptions } = await (partitions > 0 ? admin.topics.partitionedStats(name) : admin.topics.stats(name));
    const path = name.replace("persistent://", "").split("/").map(encodeURIComponent).join("/");
    const policyOf = (policy: string): Promise<unknown> =>
      admin.request("GET", `/admin/v2/persistent/${path}/${policy}`).catch((error) => {
        // The cluster has turned off the policies of topics.
        if (error.status !== 405) throw error;
      });
    const schemas = await admin.schemas.list(name).catch(() => []);
    return {
      name,
      partitions,
      backlogs: Object.fromEntries(Object.entries(subscriptions).map(([own, { msgBacklog }]) => [own, msgBacklog])),
      policies: await Promise.all(TOPIC_POLICIES.map(policyOf)),
      schemas: schemas.map(({ type, data, properties }) => ({ type, data, properties })),
    };
  }
}
