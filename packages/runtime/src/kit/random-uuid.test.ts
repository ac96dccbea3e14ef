import { expect, it } from "vitest";
import { nodeRandom } from "../node/node-random.ts";
import { randomUuid, randomUuids } from "./random-uuid.ts";

it("returns distinct UUIDs of version 4, also across draws and sources", () => {
  const ids = [...randomUuids(nodeRandom, 3).take(10), ...randomUuids(nodeRandom).take(10), randomUuid(nodeRandom)];
  expect(new Set(ids).size).toBe(21);
  for (const id of ids) expect(id).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
});
