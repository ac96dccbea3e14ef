// The official Python client provokes each pitfall, and none in the corrected program.
import { join } from "node:path";
import { type Pitfall, startCluster } from "@pulsewire/server";
import { beforeAll, expect, it } from "vitest";
import { PITFALL_CODES } from "../../packages/server/src/pitfalls/pitfall.ts";
import { must } from "../support/process.ts";
import { python, pythonCommand } from "./programs.ts";

beforeAll(() => python.prepare());

async function pitfallsOf(form: "wrong" | "right"): Promise<Pitfall[]> {
  await using cluster = await startCluster({ pitfalls: true, controlPort: 0 });
  const program = join(import.meta.dirname, "pitfalls", "program.py");
  await must(pythonCommand, [program, cluster.serviceUrl, cluster.adminUrl, form]);
  return (await (await fetch(`${cluster.controlUrl}/pitfalls`)).json()) as Pitfall[];
}

it("finds each pitfall of a Python program, on the topic that has it", async () => {
  const found = await pitfallsOf("wrong");
  expect(found.map(({ code }) => code).sort()).toEqual([...PITFALL_CODES].sort());
  for (const { code, topic, client } of found) {
    expect(topic).toContain(code);
    expect(client).toContain("Pulsar-CPP");
  }
});

it("finds none in the corrected program", async () => {
  expect(await pitfallsOf("right")).toEqual([]);
});
