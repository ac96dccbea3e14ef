// The way through `schema check` and `schema upload` for modules. `module-verdicts.long.test.ts` has all kinds of changes.
import { defineQueue, defineTopic, jsonSchema } from "@pulsewire/client";
import { expect, it } from "vitest";
import { z } from "zod";
import "../../../../packages/tools/src/schema/run-schema.ts";
import { useHostedModules } from "../../../oracles/hosted-modules.ts";
import { inWorld } from "../../../oracles/world.ts";

const host = useHostedModules();
const withPaid = (fields) => {
  const placed = z.object({ type: z.literal("placed"), id: z.string() });
  const paid = z.object({ type: z.literal("paid"), ...fields });
  return { events: defineTopic("events", { schema: jsonSchema(z.discriminatedUnion("type", [placed, paid])) }) };
};

it("uploads the schema of a module, and then accepts only the changes that its events allow", () =>
  inWorld({}, async ({ admin, command }) => {
    const schema = (action, fields, ...flags) => command(["schema", action, host("shop", withPaid(fields)), ...flags]);
    const verdict = async (fields) => {
      const { code, stdout } = await schema("check", fields, "--json");
      return { code, ...JSON.parse(stdout).topics[0] };
    };
    const iban = z.string();
    await admin.topics.create("events");
    expect(await schema("upload", { iban })).toMatchObject({ code: 0 });
    const accepted = { code: 0, compatible: true, acceptsProducers: true, acceptsConsumers: true, wrongValues: [] };
    const wider = await verdict({ iban, note: z.string().optional() });
    expect([wider, wider.unchecked.map(({ kind }) => kind)]).toMatchObject([accepted, ["values", "refinements"]]);
    const refused = await verdict({ iban, id: z.string() });
    expect(refused).toMatchObject({ code: 1, compatible: false, acceptsProducers: true });
    expect(refused.report.join("\n")).toMatch(/^events in \S+ is incompatible.*event with type "paid".*id/s);
    expect(await schema("upload", { iban, id: z.string() })).toMatchObject({ code: 1, writes: [] });
  }));

it("checks the jobs of a queue, and none of the topics that the queue brings along", () =>
  inWorld({}, async ({ command }) => {
    const jobs = defineQueue("jobs", { schema: jsonSchema(z.object({ id: z.string() })) });
    const { code, stdout } = await command(["schema", "check", host("shop", { jobs }), "--json"]);
    expect([code, JSON.parse(stdout).topics]).toMatchObject([0, [{ topic: "persistent://public/default/jobs" }]]);
  }));

it("uploads the schema of a queue also to its topic of long delays, which it does not list", () =>
  inWorld({}, async ({ admin, command }) => {
    const module = (fields) => {
      const schema = jsonSchema(z.object({ id: z.string(), ...fields }));
      return host("shop", { jobs: defineQueue("jobs", { schema }), plain: defineTopic("plain", { schema }) });
    };
    await admin.topics.create("plain");
    await command(["apply", module({})]);
    const { code, text } = await command(["schema", "upload", module({ note: z.string().optional() })]);
    expect([code, text.includes("DELAYED")]).toEqual([0, false]);
    expect((await admin.schemas.get("jobs-workers-DELAYED")).data).toContain("note");
    expect(String(await admin.topics.list("public/default"))).not.toContain("plain-workers");
    expect((await command(["schema", "list"])).text).not.toContain("DELAYED");
  }));
