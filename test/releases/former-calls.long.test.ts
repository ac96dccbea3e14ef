import { stringSchema } from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";

describe("as in release 0.1.0", () => {
  it("a client closes with the arguments of a listener, but still rejects a misspelt option", async () => {
    await using t = await startTestCluster({ network: "memory" });
    for (const args of [["SIGTERM", 15], [0], [null], [new Error("failed")], [new Event("unload")]]) {
      const client = t.createClient();
      await Reflect.apply(client.close, client, args);
      expect(client.health().state).toBe("closed");
    }
    await expect(t.client.close({ drian: true } as never)).rejects.toMatchObject({ code: "InvalidConfiguration" });
  });

  it("a producer of strings accepts encoded bytes", async () => {
    await using t = await startTestCluster({ network: "memory" });
    const producer = await t.client.createProducer({ topic: "t", schema: stringSchema() });
    await producer.send(new TextEncoder().encode("a"));
    expect(await t.messages("t", { schema: stringSchema() })).toMatchObject([{ value: "a" }]);
  });

  it("a wrapped Avro union has unwrap, and is still a plain object", () => {
    const schema = avroSchema<{ u: { unwrap(): unknown } }>(
      { type: "record", name: "R", fields: [{ name: "u", type: ["int", "string"] }] },
      { avsc: { wrapUnions: true } },
    );
    // Enough values for the schema to generate its code.
    const values = Array.from({ length: 2000 }, () => schema.decode(Uint8Array.of(0, 6)));
    expect(new Set(values.map(({ u }) => u.unwrap()))).toEqual(new Set([3]));
    expect(values[0]).toStrictEqual({ u: { int: 3 } });
  });

  it("a cluster has its metadata store, and fails a send through the faults of commands", async () => {
    await using t = await startTestCluster({ network: "memory" });
    const { metadata, faults } = t.cluster;
    faults.commands.failSend("NotAllowedError", "on purpose", { count: 1 });
    expect(faults.commands.active).toBe(true);
    await expect(t.client.send("t", "a")).rejects.toThrow("on purpose");
    metadata.available = false;
    await expect(metadata.session().get("/a")).rejects.toMatchObject({ code: "Unavailable" });
    metadata.available = true;
  });

  it.each([
    ["schemaCompatibilityStrategy", "FORWARD", "UNDEFINED"],
    ["schemaValidationEnforced", true, false],
    ["isAllowAutoUpdateSchema", false, true],
  ] as const)("the policy %s of a namespace can be removed", async (policy, value, unset) => {
    await using t = await startTestCluster({ network: "memory" });
    await t.admin.namespaces.setPolicy("public/default", policy, value);
    await t.admin.namespaces.removePolicy("public/default", policy);
    expect(await t.admin.namespaces.getPolicy("public/default", policy)).toBe(unset);
  });

  it("policies can be set with the other method, and damage has its former names", async () => {
    await using t = await startTestCluster({ network: "memory" });
    const send = (path: string, init?: RequestInit) =>
      t.clientOptions.runtime.network.fetch(new Request(`${t.adminUrl}${path}`, init));
    await t.client.createProducer({ topic: "t" });
    for (const [method, path, value] of [
      ["PUT", "namespaces/public/default/messageTTL", 60],
      ["PUT", "persistent/public/default/t/maxProducers", 3],
      ["POST", "namespaces/public/default/schemaCompatibilityStrategy", "FULL"],
    ] as const) {
      expect((await send(`/admin/v2/${path}`, { method, body: JSON.stringify(value) })).status).toBe(204);
      expect(await (await send(`/admin/v2/${path}`)).json()).toBe(value);
    }
    const damage = await (await send("/api/v1/bookie/damage")).json();
    expect(damage).toMatchObject({ "127.0.0.1:3181": { ledgersInDoubt: 0, doubtfulLedgers: [] } });
  });
});

it("stores the schema version that a forwarded message names", async () => {
  await using t = await startTestCluster();
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s" });
  const producer = await t.client.createProducer({ topic: "t" });
  await Promise.all([1, 2].map((version) => producer.send({ data: "a", schemaVersion: Uint8Array.of(version) })));
  for (const version of [1, 2]) expect([...(await consumer.receive()).schemaVersion]).toEqual([version]);
});
