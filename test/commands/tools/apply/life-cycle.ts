// Three teams over time. `shop` owns orders, `billing` owns invoices and reads orders, and `mail` reads both.
import { pathToFileURL } from "node:url";
import { PulsarClient } from "@pulsewire/client";
import { expect } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { applied, LIVE, newNamespace, type Site, type useModules } from "./apply-fixture.ts";

const shopWith = (fields, minutes) => `export const orders = defineTopic(NS + "/orders", {
  schema: jsonSchema(z.object({ ${fields} })),
  setup: { partitions: 3, policies: { retention: { retentionTimeInMinutes: ${minutes}, retentionSizeInMB: -1 } } },
});`;
const BILLING = `import { orders } from "../shop-1/topics.mjs";
  export const invoices = defineTopic(NS + "/invoices", { schema: stringSchema(), setup: { policies: { ${LIVE} } } });
  export const billing = defineSubscription({ topic: orders, subscription: "billing", type: "Shared" });`;
const mailWith = (name, more) => `import { orders } from "../shop-1/topics.mjs";
  export { invoices } from "../billing/topics.mjs";
  export const mail = defineSubscription({
    topic: orders, subscription: "${name}", type: "Shared", deadLetterPolicy: { maxRedeliverCount: 2 },
  });
  ${more}`;
const COPIES = `export const copies = defineSubscription({ topic: NS + "/invoices", subscription: "copies" });`;

export async function expectLifeCycle(site: Site, write: ReturnType<typeof useModules>): Promise<void> {
  const { admin } = site;
  const namespace = newNamespace();
  const subscriptions = async (topic) => (await admin.subscriptions.list(`${namespace}/${topic}`)).sort();
  const minutes = async () => (await admin.topics.getPolicy(`${namespace}/orders`, "retention")).retentionTimeInMinutes;
  const paste = async (output) => {
    const commands = output.match(/pulsewire admin .*?unsubscribe \S+ --subscription \w+/g);
    for (const command of commands)
      expect(await runCli(...command.split(" ").slice(1))).toEqual([0, expect.any(String)]);
    return commands.length;
  };

  // The other teams stay with the first release of the package of `shop`.
  const released = write(namespace, shopWith("id: z.number(), total: z.number()", 60), "shop-1/topics.mjs");
  const shop = write(namespace, shopWith("id: z.number(), total: z.number()", 600), "shop/topics.mjs");
  const billing = write(namespace, BILLING, "billing/topics.mjs");
  const mail = write(namespace, mailWith("mail", COPIES), "mail/topics.mjs");
  expect(await applied(1, site, billing)).toMatch(/orders .*\n.*does not exist.*also name \S+shop-1\/topics.mjs/);
  await applied(0, site, shop);
  expect(await applied(0, site, billing)).toMatch(/Warning: .*orders.*: 60,.*in effect now: .*: 600,/s);
  await applied(0, site, mail);
  expect([await minutes(), await subscriptions("orders")]).toEqual([600, ["billing", "mail"]]);
  await using client = new PulsarClient(site.clientOptions);
  const { orders } = await import(pathToFileURL(released).href);
  for (const id of [1, 2]) await client.send(orders, { id, total: 5 });

  // A rename repeats the stored messages, and leaves the old subscription behind.
  write(namespace, mailWith("mailer", COPIES), "mail/topics.mjs");
  expect(await applied(1, site, mail)).toMatch(/! create the subscription mailer.*get 2 entries.*Add --yes/s);
  await applied(0, site, mail, "--yes");
  const renamed = await applied(1, site, mail, "--check");
  expect(renamed).toMatch(/Leftover: the subscription mail of .*\n.*mail:topics.mjs.* 2 entries/);
  for (const other of [shop, billing]) expect(await applied(0, site, other, "--check")).not.toContain("Leftover");
  expect(await subscriptions("orders")).toEqual(["billing", "mail", "mailer"]);
  expect(await paste(renamed)).toBe(2);
  expect([await subscriptions("orders"), await subscriptions("orders-mail-RETRY")]).toEqual([
    ["billing", "mailer"],
    [],
  ]);

  write(namespace, mailWith("mailer", ""), "mail/topics.mjs");
  expect(await paste(await applied(0, site, mail))).toBe(1);
  expect(await subscriptions("invoices")).toEqual([]);
  await applied(0, site, mail, "--check");

  // A longer retention and a compatible schema need no question.
  write(namespace, shopWith("id: z.number(), total: z.number(), note: z.string().optional()", 6000), "shop/topics.mjs");
  expect(await applied(0, site, shop)).not.toContain("!");
  expect(await minutes()).toBe(6000);
  await admin.namespaces.setPolicy(namespace, "schemaCompatibilityStrategy", "BACKWARD");
  write(namespace, shopWith("id: z.number(), note: z.string().optional()", 6000), "shop/topics.mjs");
  expect(await applied(0, site, shop)).toMatch(/\+ register a new version.*cannot read new messages:\n +total/s);
  const refused = await applied(1, site, billing, "--dry-run");
  expect(refused).toMatch(/consumers of billing cannot connect.*total/s);
  expect(refused).not.toContain("topics delete");
  await expect(client.subscribe({ topic: orders, subscription: "billing", type: "Shared" })).rejects.toThrow("total");
}
