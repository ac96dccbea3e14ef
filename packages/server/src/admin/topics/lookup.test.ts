import { expect, it } from "vitest";
import { startAdminFixture } from "../admin-fixture.ts";

it("answers 404 for a missing topic only if clients cannot create it", async () => {
  await using f = await startAdminFixture({ allowAutoTopicCreation: false });
  const lookUp = (name: string, domain = "persistent"): Promise<number> =>
    f.status("GET", `/lookup/v2/topic/${domain}/public/default/${name}`);
  await f.ask("PUT", "~/plain");
  await f.ask("PUT", "~/parts/partitions", 2);
  for (const name of ["plain", "parts", "parts-partition-1"]) expect(await lookUp(name), name).toBe(200);
  for (const name of ["missing", "parts-partition-2"]) expect(await lookUp(name), name).toBe(404);
  expect(await lookUp("missing", "non-persistent")).toBe(200);
  await f.ask("POST", "brokers/configuration/allowAutoTopicCreation/true");
  expect(await lookUp("missing")).toBe(200);
});
