import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { OPERATIONS } from "../../packages/server/src/admin/operation-table.ts";
import { operationPage } from "./admin-page.ts";

it("the documentation lists all admin operations; update it with `npx vitest run test/docs/admin-page -u`", async () => {
  const page = join(import.meta.dirname, "../../docs/reference/admin-rest.md");
  await expect(operationPage(OPERATIONS)).toMatchFileSnapshot(page);
});

it("the table contains every operation of Pulsar once", () => {
  const known = OPERATIONS.map(({ method, path }) => `${method} ${path.replaceAll(/:\w+/g, ":")}`);
  expect(known.filter((operation, i) => known.indexOf(operation) !== i)).toEqual([]);
  const file = join(import.meta.dirname, "../../packages/server/test-data/recorded-rights.tsv");
  const lines = readFileSync(file, "utf8").trimEnd().split("\n");
  const ofPulsar = lines.filter((line) => !line.startsWith("#")).map((line) => line.split("\t"));
  // Pulsar itself has no such path if all clients get 404 or 405.
  const existing = ofPulsar.filter(([, , ...statuses]) =>
    statuses.some((status) => status !== "404" && status !== "405"),
  );
  const expected = existing.map(
    ([method, path = ""]) => `${method} ${path.replaceAll(/:\w+/g, ":").replace(/\/$/, "")}`,
  );
  expect(expected.length).toBeGreaterThan(350);
  expect(expected.filter((operation) => !known.includes(operation))).toEqual([]);
});
