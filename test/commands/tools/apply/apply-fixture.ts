import { randomUUID } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { PulsarClient, type PulsarClientOptions } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { afterAll, beforeAll, expect } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { bundle, root } from "../../../support/bundle.ts";

/** A cluster, with the access of a role that can do everything. */
export interface Site {
  readonly admin: PulsarAdmin;
  readonly flags: readonly string[];
  readonly clientOptions: PulsarClientOptions;
}

export function siteOf({ serviceUrl, adminUrl }: { serviceUrl: string; adminUrl: string }): Site {
  const admin = new PulsarAdmin({ serviceUrl: adminUrl });
  return { admin, flags: ["--admin-url", adminUrl], clientOptions: { serviceUrl } };
}

/**
 * Returns a function that writes a module, in which `NS` is a namespace. Modules have their own copy of the client.
 * With a `file` such as `mail/topics.mjs`, the module lies in the package `mail` of that namespace.
 */
export function useModules(): (namespace: string, code: string, file?: string) => string {
  // Vitest leaves the files in node_modules to Node.
  const parent = join(root, "node_modules/.cache");
  mkdirSync(parent, { recursive: true });
  const folder = mkdtempSync(join(parent, "apply-"));
  beforeAll(async () => {
    await bundle({ entry: "test/commands/tools/apply/module-kit.ts", outfile: join(folder, "kit.mjs") });
  });
  afterAll(() => rmSync(folder, { recursive: true }));
  let count = 0;
  return (namespace, code, file) => {
    const path = file === undefined ? join(folder, `topics-${count++}.mjs`) : join(folder, namespace, file);
    const name = file?.split("/")[0];
    mkdirSync(dirname(path), { recursive: true });
    if (name !== undefined) writeFileSync(join(folder, namespace, name, "package.json"), JSON.stringify({ name }));
    const names = "defineQueue, defineSubscription, defineTopic, int32Schema, jsonSchema, stringSchema, z";
    const kit = pathToFileURL(join(folder, "kit.mjs"));
    writeFileSync(path, `import { ${names} } from "${kit}";\nconst NS = "${namespace}";\n${code}`);
    return path;
  };
}

export const newNamespace = (tenant = "public"): string => `${tenant}/n${randomUUID().slice(0, 8)}`;

export function apply({ flags }: Pick<Site, "flags">, ...args: string[]): Promise<[code: number, output: string]> {
  return runCli("apply", ...flags, ...args);
}

/** Runs the command, and expects an exit code. Resolves with the output. */
export async function applied(code: number, ...args: Parameters<typeof apply>): Promise<string> {
  const [actual, output] = await apply(...args);
  expect(actual, output).toBe(code);
  return output;
}

export async function send({ clientOptions }: Site, topic: string, ...texts: string[]): Promise<void> {
  await using client = new PulsarClient(clientOptions);
  for (const text of texts) await client.send(topic, text);
}

/** A service with every kind of step. */
export const SERVICE = `
export const orders = defineTopic(NS + "/orders", {
  schema: jsonSchema(z.object({ id: z.number() })),
  key: (order) => String(order.id),
  setup: { partitions: 2, policies: { deduplicationEnabled: true } },
});
export const billing = defineSubscription({
  topic: orders, subscription: "billing", type: "Shared", retryEnable: true, deadLetterPolicy: { maxRedeliverCount: 1 },
});`;

/** The retention with which a topic without a subscription says that it keeps nothing. */
export const LIVE = "retention: { retentionTimeInMinutes: 0, retentionSizeInMB: 0 }";
