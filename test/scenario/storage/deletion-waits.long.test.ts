// A forgotten setting or a wrong clock deletes nothing before an operator can react.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { startTestCluster } from "@pulsewire/server/testing";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { restoreBackup } from "../../../packages/server/src/cluster/data-folder/backup/restore-backup.ts";
import { DELETION_KEY } from "../../../packages/server/src/cluster/deletion/deletion-hold.ts";
import { readStoredLog } from "../../../packages/server/src/managed-ledger/stored-log.ts";

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const FOREVER = { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1 };
const WEEK = { ...FOREVER, defaultRetentionTimeInMinutes: 7 * 24 * 60 };
const WARNING = "Would delete from persistent://public/default/orders";
const runtime = createNodeRuntime();
const realNow = runtime.clock.now;
const setDate = (aheadMs: number) => vi.spyOn(runtime.clock, "now").mockImplementation(() => realNow() + aheadMs);

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "deletion-"));
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true });
});

async function start(settings = {}, folder = "data") {
  const lines: string[] = [];
  const write = (line: string) => void lines.push(line);
  const logger = { debug: () => undefined, info: write, warn: write, error: write };
  const t = await startTestCluster({ clock: "virtual", dataDir: join(root, folder), settings, logger });
  t.clientOptions.runtime.clock.stopsMax = 20;
  const session = t.cluster.metadata.session();
  return {
    t,
    session,
    log: () => lines.join("\n"),
    /** Returns the number of stored entries after some minutes. */
    async entriesAfter(minutes: number) {
      await t.time.advance(minutes * MINUTE);
      return (await readStoredLog(session, "public/default/persistent/orders", []))?.list.entryCount ?? 0;
    },
    [Symbol.asyncDispose]: () => t.close(),
  };
}

async function fill(settings: object, { backlog = false, forget = false } = {}) {
  await using run = await start(settings);
  if (backlog) await (await run.t.client.subscribe({ topic: "orders", subscription: "s" })).close();
  for (let i = 0; i < 5; i++) await run.t.client.send("orders", "x");
  if (forget) await run.session.delete(DELETION_KEY);
  await run.t.cluster.backUp(join(root, "backup"));
}

const restore = (to: string, from = "backup") =>
  restoreBackup({ ...runtime, from: join(root, from), to: join(root, to) });

describe("stricter settings", () => {
  it.each([
    ["retention", FOREVER, {}, false],
    ["time to live", {}, { ttlDurationDefaultInSeconds: 60 }, true],
    ["expiry", {}, { subscriptionExpirationTimeMinutes: 1 }, true],
    [
      "backlog quota",
      {},
      { backlogQuotaDefaultLimitSecond: 1, backlogQuotaDefaultRetentionPolicy: "consumer_backlog_eviction" },
      true,
    ],
    ["inactivity", FOREVER, { brokerDeleteInactiveTopicsEnabled: true }, false],
  ])("wait for an hour across restarts: %s", async (rule, before, after, backlog) => {
    await fill(before, { backlog });
    {
      await using run = await start(after);
      await run.t.admin.topics.stats("orders");
      expect(await run.entriesAfter(40)).toBe(5);
      expect(run.log()).toMatch(new RegExp(`${WARNING}.*\\(${rule}\\)`));
    }
    setDate(41 * MINUTE);
    await using run = await start(after);
    expect(await run.entriesAfter(15)).toBe(5);
    expect(await run.entriesAfter(30)).toBe(0);
    expect(run.log()).toMatch(/waits for 20 min.*no longer waits.*The sweep deleted.*orders/s);
  });

  it.each([false, true])("wait after a restore, until they are corrected (unknown before: %s)", async (forget) => {
    await fill(FOREVER, { forget });
    await restore("restored");
    {
      await using run = await start({}, "restored");
      expect(await run.entriesAfter(30)).toBe(5);
      expect(run.log()).toContain(WARNING);
    }
    await using run = await start(FOREVER, "restored");
    expect(await run.entriesAfter(120)).toBe(5);
    expect(run.log()).not.toMatch(/delet/i);
  });

  it("give way to a policy at once", async () => {
    await fill(FOREVER);
    await using run = await start();
    await run.t.admin.namespaces.setPolicy("public/default", "retention", {
      retentionTimeInMinutes: 0,
      retentionSizeInMB: 0,
    });
    expect(await run.entriesAfter(10)).toBe(0);
  });
});

describe.each([
  ["retention", WEEK, false],
  ["time to live", { ttlDurationDefaultInSeconds: (7 * DAY) / 1000 }, true],
])("a jump of the date beyond the %s", (_rule, settings, backlog) => {
  it("waits for an hour after a start", async () => {
    await fill(settings, { backlog });
    setDate(365 * DAY);
    await using run = await start(settings);
    expect(await run.entriesAfter(50)).toBe(5);
    expect(run.log()).toMatch(/jumped by 365 days.*Would delete/s);
    expect(await run.entriesAfter(30)).toBe(0);
  });

  it("deletes nothing from a loaded topic if it is corrected in time", async () => {
    await fill(settings, { backlog });
    await using run = await start(settings);
    await run.t.admin.topics.stats("orders");
    setDate(365 * DAY);
    const { housekeeping } = run.t.cluster.brokers[0].topics.get("persistent://public/default/orders");
    await housekeeping.expireMessages();
    await housekeeping.trimLedgers();
    expect(await run.entriesAfter(30)).toBe(5);
    expect(run.log()).toContain(WARNING);
    setDate(0);
    expect(await run.entriesAfter(120)).toBe(5);
  });
});

describe("the server does not wait", () => {
  it("after a night, or when a test moves the time", async () => {
    await fill(WEEK);
    setDate(DAY / 2);
    await using run = await start(WEEK);
    expect(await run.entriesAfter(200 * 24 * 60)).toBe(0);
    expect(run.log()).not.toContain("waits");
  });

  it("if nothing would be deleted", async () => {
    await fill({}, { backlog: true, forget: true });
    await using run = await start();
    setDate(365 * DAY);
    expect(await run.entriesAfter(10)).toBe(5);
    expect(run.log()).not.toMatch(/delet/i);
  });
});

it.each([0, -365 * DAY])("gives each restore its own message ids, with a clock that is off by %d ms", async (offMs) => {
  await fill(FOREVER);
  setDate(offMs);
  const ids = [0];
  for (const [to, from, count] of [
    ["a", "backup", 6],
    ["b", "backup", 6],
    ["c", "a-backup", 7],
  ] as const) {
    await restore(to, from);
    await using run = await start(FOREVER, to);
    const { ledgerId } = await run.t.client.send("orders", to);
    for (const id of ids) expect(offMs === 0 ? ledgerId - id : Math.abs(ledgerId - id)).toBeGreaterThan(1000);
    ids.push(ledgerId);
    await using consumer = await run.t.client.subscribe({
      topic: "orders",
      subscription: to,
      initialPosition: "Earliest",
    });
    for (let i = 1; i < count; i++) await consumer.acknowledge(await consumer.receive());
    expect((await consumer.receive()).text()).toBe(to);
    await run.t.cluster.backUp(join(root, `${to}-backup`));
  }
});
