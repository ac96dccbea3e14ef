import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { MessageId, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";

const packages = join(import.meta.dirname, "..", "..", "..", "packages");
/** The published types of both packages, except for entries with other interfaces of the same names. */
const types = ["client", "server"]
  .flatMap((name) => readdirSync(join(packages, name, "api")).map((file) => join(packages, name, "api", file)))
  .filter((file) => !/compat|rxjs/.test(file))
  .map((file) => readFileSync(file, "utf8"))
  .join("\n");

/** Returns an object in which all optional properties of a published interface are `undefined`. */
function undefinedOptions(name: string): Record<string, undefined> {
  const [, bases = "", body = ""] =
    new RegExp(`^interface ${name}(?:<.*?>)?(?: extends (.+?))? \\{\\n([\\s\\S]*?)^\\}`, "m").exec(types) ?? [];
  const own = [...body.matchAll(/^ {4}(?:readonly )?(\w+)\?:/gm)].map(([, property]) => [property, undefined]);
  const inherited = [...bases.matchAll(/\w+/g)].map(([base]) => undefinedOptions(base));
  return Object.assign(Object.fromEntries(own), ...inherited);
}

/** Returns options with the properties of `given`, and all others `undefined`. */
function options<T extends object>(name: string, given: T): T {
  const all = undefinedOptions(name);
  expect(Object.keys(all).length, name).toBeGreaterThan(0);
  return { ...all, ...given };
}

describe("an option that is undefined has the same effect as a missing one", () => {
  it("for clusters, clients, producers, consumers, readers and messages", async () => {
    await using t = await startTestCluster(options("TestClusterOptions", {}));
    await using client = new PulsarClient(options("PulsarClientOptions", { serviceUrl: t.serviceUrl }));
    const consumer = await client.subscribe(options("ConsumerOptions", { topic: "orders", subscription: "s" }));
    const producer = await client.createProducer(options("ProducerOptions", { topic: "orders" }));
    const id = await producer.send(options("ProducerMessage", { data: "a" }));
    expect(MessageId.of(options("MessageIdFields", { ledgerId: id.ledgerId, entryId: id.entryId })).partition).toBe(-1);
    const received = await consumer.receive(options("ReceiveOptions", {}));
    expect([received.text(), received.key, received.properties]).toEqual(["a", undefined, {}]);
    await consumer.acknowledge(received);
    const reader = await client.createReader(
      options("ReaderSettings", { topic: "orders", startMessageId: MessageId.earliest }),
    );
    expect((await reader.readNext()).text()).toBe("a");
    await producer.send("b");
    await new Promise<void>((resolve) => void consumer.run(() => resolve(), options("RunOptions", {})));
    await consumer.close(options("CloseOptions", {}));
    expect(await t.messages("orders", options("MessagesOptions", {}))).toHaveLength(2);
  });

  it("for the admin client", async () => {
    await using t = await startTestCluster();
    const admin = new PulsarAdmin(options("AdminOptions", { serviceUrl: t.adminUrl }));
    await admin.namespaces.create("public/other", options("NamespaceOptions", {}));
    await admin.topics.create("public/other/orders");
    await admin.topics.delete("public/other/orders", options("DeleteOptions", {}));
    expect(await admin.topics.list("public/other", "persistent", options("RequestOptions", {}))).toEqual([]);
  });
});
