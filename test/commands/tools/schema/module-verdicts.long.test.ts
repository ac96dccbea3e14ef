import { PulsarClient, type PulsarError } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { afterAll, beforeAll, expect, it } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { startCluster } from "../../../../packages/server/src/index.ts";
import { bundle } from "../../../support/bundle.ts";
import { sampleOf } from "../../../support/suite-options.ts";
import { edits as allEdits, POLICIES } from "./edited-topics.ts";
import { useScratch } from "./schema-fixture.ts";

interface Result {
  topic: string;
  acceptsProducers: boolean;
  acceptsConsumers: boolean;
  unchecked: { kind: string; fields: string[] }[];
  report: string[];
}

const policies = sampleOf(POLICIES, ["FULL", "FORWARD", "locked"]);
const edits = allEdits.filter(({ topic }) => policies.some((policy) => topic.name.includes(`/${policy}/`)));
/** The module has its own copy of the client. */
const bundled = useScratch().path("topics.mjs");
const cluster = await startCluster();
const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
let results: Result[];
afterAll(async () => {
  await client.close();
  await cluster.close();
});

function schema(...args: string[]): Promise<[code: number, output: string]> {
  return runCli("schema", ...args, bundled, "--admin-url", cluster.adminUrl);
}

const resultOf = (name: string): Result => results.find(({ topic }) => topic.endsWith(`/${name}`)) as Result;

async function connects(opening: Promise<{ close(): Promise<void> }>): Promise<boolean> {
  try {
    await (await opening).close();
    return true;
  } catch (error) {
    expect((error as PulsarError).code).toBe("IncompatibleSchema");
    return false;
  }
}

beforeAll(async () => {
  await bundle({ entry: "test/commands/tools/schema/edited-topics.ts", outfile: bundled });
  for (const policy of policies) await admin.request("PUT", `/admin/v2/namespaces/public/${policy}`);
  for (const { before, topic } of edits) {
    if (before === undefined) await client.send(topic.name, "{}");
    else if (before !== "unused") await (await client.createProducer({ topic: topic.name, schema: before })).close();
  }
  for (const body of policies.filter((policy) => policy !== "locked")) {
    await admin.request("PUT", `/admin/v2/namespaces/public/${body}/schemaCompatibilityStrategy`, { body });
  }
  await admin.request("POST", "/admin/v2/namespaces/public/locked/isAllowAutoUpdateSchema", { body: false });
  await admin.request("POST", "/admin/v2/namespaces/public/locked/schemaValidationEnforced", { body: true });
  const [code, output] = await schema("check", "--json", ...edits.map(({ topic }) => topic.name));
  expect(code, output.slice(0, 1000)).toBe(1);
  results = JSON.parse(output).topics;
}, 120_000);

it("registers no schema and creates no topic", async () => {
  expect(await admin.schemas.list("public/FULL/optional")).toHaveLength(1);
  expect(await admin.schemas.list("public/FULL/first")).toEqual([]);
  await expect(admin.topics.stats("public/FULL/first")).rejects.toMatchObject({ status: 404 });
});

it.each(policies)("predicts which producers and consumers can connect under %s", async (policy) => {
  for (const { topic } of edits.filter((edit) => edit.topic.name.includes(`/${policy}/`))) {
    const acceptsConsumers = await connects(client.subscribe({ topic, subscription: "s" }));
    const acceptsProducers = await connects(client.createProducer({ topic }));
    const predicted = results.find((result) => result.topic === topic.name);
    expect.soft(predicted, predicted?.report.join("\n")).toMatchObject({ acceptsProducers, acceptsConsumers });
  }
});

it.each([
  ["FULL/required", /Producers cannot connect.*count.*Consumers/s],
  ["FULL/relaxed", /Producers cannot connect.*BACKWARD and deploy consumers first.*Consumers can connect/s],
  ["FULL/dialect-dropped", /is incompatible.*Producers can connect.*But key is required.*BACKWARD/s],
  ["FULL/retyped", /Producers cannot connect.*count.*Consumers cannot connect.*count/s],
  ["FULL/nested", /Producers can connect. They register a new version.\n {2}Consumers can connect/],
  ["FORWARD/avro-required", /Producers can connect.*Consumers cannot connect.*count: /s],
  ["FULL/member-required", /is incompatible.*Producers can connect.*event with type "paid".*iban: /s],
  ["FULL/pair-required", /value\.count: /],
  ["FULL/proto-field", /is incompatible.*Producers can connect.*get wrong values.*id: /s],
  ["locked/optional", /automatic updates are off. Run `pulsewire schema upload MODULE --/],
])("explains the verdict for %s", (name, expected) => {
  expect(resultOf(name).report.join("\n")).toMatch(expected);
});

it.each([
  ["FULL/same", {}],
  ["FULL/untagged", { members: ["a", "b"] }],
  ["FULL/tightened", { required: ["count"] }],
  ["FULL/member", { values: ["type", "reason"], forms: ["at"], opaque: ["details"] }],
])("lists what the registry cannot see of %s", (name, expected) => {
  const listed = Object.fromEntries(resultOf(name).unchecked.map(({ kind, fields }) => [kind, fields]));
  expect(listed).toEqual({ ...expected, refinements: [] });
});

it("uploads what producers need without automatic updates, unless a schema is incompatible", async () => {
  const names = ["first", "member", "nested", "widened", "avro-optional", "proto-field"].map(
    (name) => `persistent://public/locked/${name}`,
  );
  expect(await schema("upload", ...names, "public/locked/retyped")).toEqual([
    1,
    expect.stringMatching(/count.*Nothing was uploaded/s),
  ]);
  expect(await admin.schemas.list("public/locked/first")).toEqual([]);
  expect(await schema("upload", ...names)).toEqual([0, expect.stringContaining("is now version 1")]);
  for (const { topic } of edits.filter((edit) => names.includes(edit.topic.name))) {
    expect.soft(await connects(client.createProducer({ topic })), topic.name).toBe(true);
  }
});
