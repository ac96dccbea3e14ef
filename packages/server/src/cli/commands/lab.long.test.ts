import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runCli } from "../cli-fixture.ts";

it("lists the labs without a name", async () => {
  const [code, output] = await runCli("lab");
  expect(code).toBe(0);
  expect(output.split("\n")).toHaveLength(8);
  expect(output).toMatch(/^zombie-broker +A broker pauses/m);
});

it("runs a lab, prints its steps and draws a graph", async () => {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-lab-"));
  try {
    const file = join(folder, "graph.svg");
    const [code, output] = await runCli("lab", "slow-bookie", "--graph", file);
    expect(output).toContain(
      "2. One bookie answers a second late.\n   ✓ messages are confirmed at once, by the other two",
    );
    expect(output).toContain("docs/labs/overview.md#slow-bookie ");
    expect(code).toBe(0);
    expect(readFileSync(file, "utf8")).toMatch(/^<svg [\s\S]*pulsar_storage_write_latency[\s\S]*<\/svg>\n$/);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

it("rejects an unknown lab, and a graph that cannot be written", async () => {
  expect(await runCli("lab", "slow-boookie")).toEqual([1, 'Unknown lab "slow-boookie". Did you mean slow-bookie?']);
  const [code, output] = await runCli("lab", "slow-bookie", "--graph", "/no/such/folder/graph.svg");
  expect(code).toBe(1);
  expect(output).toContain("cannot write the graph: ENOENT");
});
