// Runs the tests of `examples/postgres` with PgBouncer between each program and the database.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { startPooler, startPostgres, variablesOf } from "../../interop/postgres.ts";
import { pathWithCli } from "../../support/cli-program.ts";
import { outputOf } from "../../support/process.ts";
import { FROM_SOURCES, RECIPES } from "./supervised-recipe.ts";

it("the recipes pass their tests behind PgBouncer in transaction mode", { timeout: 900_000 }, async ({ signal }) => {
  await using postgres = await startPostgres();
  await using pooler = await startPooler(postgres);
  // The example starts the command that an installation puts on the path.
  const bin = mkdtempSync(join(tmpdir(), "pulsewire-bin-"));
  onTestFinished(() => rmSync(bin, { recursive: true }));
  const env = { ...variablesOf(pooler.url), ...FROM_SOURCES, PATH: pathWithCli(bin) };
  const args = ["--test", "--test-reporter=tap", "test/recipes.test.ts"];
  expect(await outputOf(process.execPath, args, RECIPES, env, signal)).toMatch(/^# pass [1-9]/m);
});
