import { rmSync } from "node:fs";
import { join } from "node:path";
import { defineSubscription, defineTopic, jsonSchema, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import * as differences from "@pulsewire/tools/apply/differences";
import * as modules from "@pulsewire/tools/apply/wanted-modules";
import { wantedTopics } from "@pulsewire/workbench/definitions/wanted-topics";
import { expect, it, onTestFinished, vi } from "vitest";
import { runCliUntil } from "../cli-fixture.ts";
import { folderWith } from "../folder-fixture.ts";

const ignore = () => undefined;
const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
const schemaOf = (type: string) =>
  jsonSchema({ definition: { type: "record", name: "Order", fields: [{ name: "id", type }] } });

/** Runs `dev` in this process until `use` has ended. */
function runDev(dataDir: string, flags: string[], use = async (_cluster) => undefined) {
  const useAndStop = (cluster) => use(cluster).finally(() => process.emit("SIGINT"));
  const small = ["--bookies", "1", "--set", "diskReserveMb=0", "--port", "0", "--http-port", "0"];
  return runCliUntil(useAndStop, "dev", "--data-dir", dataDir, ...small, ...flags);
}

/** Replaces the processes that load modules. Returns the variables of the loads, and the number of running ones. */
function exporting(orders: unknown) {
  const loads = { variables: [], running: 0 };
  const spy = vi.spyOn(modules, "loadWanted").mockImplementation(async ([module], _clock, { variables }) => {
    loads.variables.push(variables);
    loads.running++;
    let isRunning = true;
    return {
      topics: wantedTopics([{ module, exports: new Map([["orders", orders]]) }], new Set()),
      references: [],
      marks: new Map(),
      owningFiles: [module, "shared.ts"],
      digest: JSON.stringify(orders),
      async [Symbol.asyncDispose]() {
        loads.running -= Number(isRunning);
        isRunning = false;
      },
    };
  });
  onTestFinished(() => spy.mockRestore());
  return loads;
}

it("creates the topics of a module, and says how to update or reset those that it has stored", async () => {
  const { path } = folderWith();
  const run = (setup, use?, ...flags) => {
    const loads = exporting(defineTopic("orders", { setup }));
    return runDev(path, ["--topics=topics.ts", ...flags], use && ((cluster) => use(cluster, loads)));
  };
  const partitionsAre =
    (partitions) =>
    async ({ adminUrl }) => {
      expect(await new PulsarAdmin({ serviceUrl: adminUrl }).topics.partitions("orders")).toBe(partitions);
    };
  const first = await run({ partitions: 2 }, async (cluster, { variables, running }) => {
    await partitionsAre(2)(cluster);
    const { serviceUrl, adminUrl, webSocketUrl } = cluster;
    expect([running, ...variables.map(Object.values)]).toEqual([
      0,
      ["pulsar://127.0.0.1:1", "http://127.0.0.1:1", "ws://127.0.0.1:1/ws/binary"],
      [serviceUrl, adminUrl, webSocketUrl],
    ]);
  });
  expect(first).toEqual([0, expect.stringMatching(/256 MB for each topic\. Production needs .* for that\.$/)]);
  expect((await run({ partitions: 2, policies: { messageTTL: 60 } }))[1]).toMatch(
    /Stored topics differ.*\n.*orders.*\n {2}To update them.*: npx --no-install pulsewire apply topics.ts shared.ts --admin-url \S+$/,
  );
  expect((await run({ partitions: 1 }))[1]).toMatch(/other ways out.*\n.*--reset\.$/);
  rmSync(join(path, "metadata"), { recursive: true });
  expect(await run({ partitions: 1 })).toEqual([1, expect.stringMatching(/pulsewire check.*\n.*--reset\.$/)]);
  expect((await run({ partitions: 1 }, partitionsAre(1), "--reset"))[1]).not.toContain("differ");
});

it("compares stored topics only after a change, and until they match again", async () => {
  const { path } = folderWith();
  const compare = vi.spyOn(differences, "differencesOf");
  onTestFinished(() => compare.mockRestore());
  exporting(defineTopic("orders", { setup: { partitions: 3, policies: { messageTTL: 60 } } }));
  /** Resolves with the number of comparisons so far, and with whether this start has found a difference. */
  const run = async (messageTTL?: number) => {
    const [, output] = await runDev(path, ["--topics=topics.ts"], async ({ adminUrl }) => {
      const { topics } = new PulsarAdmin({ serviceUrl: adminUrl });
      if (messageTTL !== undefined) await topics.setPolicy("orders", "messageTTL", messageTTL);
    });
    return [compare.mock.calls.length, output.includes("Stored topics differ")];
  };
  expect(await run(90)).toEqual([0, false]);
  expect(await run()).toEqual([1, true]);
  expect(await run(60)).toEqual([2, true]);
  expect(await run()).toEqual([3, false]);
  expect(await run()).toEqual([3, false]);
});

it.each([
  ["partitions", ({ topics }) => topics.updatePartitions("orders", 4)],
  ["schemas", ({ schemas }) => schemas.delete("orders", { force: true })],
  ["namespace", ({ namespaces }) => namespaces.setPolicy("public/default", "subscriptionTypesEnabled", ["Shared"])],
])("compares stored topics again after a change of their %s", async (_, change) => {
  const { path } = folderWith();
  const compare = vi.spyOn(differences, "differencesOf").mockResolvedValue({ changes: [], conflicts: [] });
  onTestFinished(() => compare.mockRestore());
  exporting(defineTopic("orders", { schema: schemaOf("string"), setup: { partitions: 3 } }));
  await runDev(path, ["--topics=topics.ts"]);
  await runDev(path, ["--topics=topics.ts"], ({ adminUrl }) => change(new PulsarAdmin({ serviceUrl: adminUrl })));
  await runDev(path, ["--topics=topics.ts"]);
  expect(compare).toHaveBeenCalledTimes(2);
});

it("reports at every later start that the consumers of a definition cannot connect", async () => {
  const { path } = folderWith();
  const topic = defineTopic("orders", { setup: {} });
  exporting(defineSubscription({ topic, subscription: "billing", type: "Shared", readCompacted: true }));
  const reports = async () =>
    (await runDev(path, ["--topics=topics.ts"], async () => undefined))[1].includes("cannot connect");
  expect([await reports(), await reports(), await reports()]).toEqual([false, true, true]);
});

it("prints dead letters, refused schemas and refused origins, but not a missing acknowledgement", async () => {
  exporting(defineTopic("other"));
  let url = "";
  const [, output] = await runDev(folderWith().path, ["--topics", "topics.ts"], async ({ serviceUrl, adminUrl }) => {
    url = adminUrl;
    await using client = new PulsarClient({ serviceUrl, logger });
    const orders = defineTopic("orders", { schema: schemaOf("string") });
    const worker = await client.subscribe({ topic: orders, subscription: "billing" });
    for (const id of "ab") await client.send(orders, { id }).then(() => worker.receive());
    await worker.close();
    await client.send("orders-billing-DLQ", "a");
    await expect(client.createProducer({ topic: "orders", schema: schemaOf("boolean") })).rejects.toThrow();
    for (const origin of ["http://localhost:5173", "http://shop.test", "http://shop.test"]) {
      await (await globalThis.fetch(`${adminUrl}/admin/v2/clusters`, { headers: { origin } })).text();
    }
  });
  expect(output).toContain(`\n  ${url}/console/topic/messages?topic=public/default/orders-billing-DLQ&message=`);
  expect(output).toContain("Pitfall dead-letters-not-kept");
  expect(output).not.toContain("never-acknowledged");
  expect(output.match(/(?<=allowedOrigins=).*/g)).toEqual(["http://shop.test"]);
  expect(output.match(/(?<=npx --no-install pulsewire ).*/g)).toEqual([
    `topics delete orders --force --yes --admin-url ${url}`,
    `apply topics.ts shared.ts --admin-url ${url}`,
  ]);
});
