import assert from "node:assert/strict";
import { test } from "node:test";
import { startTestCluster } from "@pulsewire/server/testing";
import { lastValueFrom, take, toArray } from "rxjs";
import { averages, averages$, measurements } from "./averages.js";

test("each average belongs to one sensor and is stored", async (context) => {
  const t = await startTestCluster();
  context.after(() => t.close());
  const measured = Array.from({ length: 40 }, (_, i) => ({ sensor: `s${i % 2}`, celsius: 20 + (i % 2) }));
  await Promise.all(measured.map((measurement) => t.client.send(measurements, measurement)));
  const emitted = await lastValueFrom(averages$(t.client, { count: 10 }).pipe(take(4), toArray()));

  const expected = [20, 20, 21, 21];
  assert.deepEqual(emitted.map(({ celsius }) => celsius).sort(), expected);
  assert.deepEqual((await t.messages(averages)).map(({ value }) => value.celsius).sort(), expected);
  assert.deepEqual(await t.pitfalls(), []);
});
