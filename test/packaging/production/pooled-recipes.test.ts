// Runs the tests of `examples/postgres` with PgBouncer between each program and the database.
import { expect, it } from "vitest";
import { startPooler, startPostgres, variablesOf } from "../../interop/postgres.ts";
import { outputOf } from "../../support/process.ts";
import { FROM_SOURCES, RECIPES } from "./supervised-recipe.ts";

it("the recipes pass their tests behind PgBouncer in transaction mode", { timeout: 900_000 }, async ({ signal }) => {
  await using postgres = await startPostgres();
  await using pooler = await startPooler(postgres);
  const env = { ...variablesOf(pooler.url), ...FROM_SOURCES };
  const args = ["--import", "tsx", "--test", "--test-reporter=tap", "test/recipes.test.ts"];
  expect(await outputOf(process.execPath, args, RECIPES, env, signal)).toMatch(/^# pass [1-9]/m);
});
