import { expect, it, onTestFinished } from "vitest";
import { startWithControl } from "../start/start-cluster.ts";
import { STEPS_MAX } from "./fault-test.ts";
import { NamedFaults } from "./named-faults.ts";

async function start(options = {}) {
  const cluster = await startWithControl({ consoleControl: true, ...options });
  onTestFinished(() => cluster.close());
  async function request(method: string, path: string, body?: object) {
    const response = await globalThis.fetch(`${cluster.adminUrl}/control${path}`, {
      method,
      body: JSON.stringify(body),
    });
    return { status: response.status, ...JSON.parse((await response.text()) || "{}") };
  }
  const source = async () => (await request("GET", "/faults/test")).source;
  return { cluster, request, source, fault: (body) => request("POST", "/faults", body) };
}

it("writes added nodes, faults and their ends into the test in their order, and reports paused brokers", async () => {
  const { request, source, fault } = await start();
  const bookie = await request("POST", "/bookies", { zone: 1 });
  expect(bookie).toMatchObject({ status: 201 });
  const added = await request("POST", "/brokers");
  const paused = async () => (await request("GET", "/")).pausedBrokers;
  const { id } = await fault({ type: "pauseBroker", broker: 1 });
  expect(await paused()).toEqual([added.id]);
  await request("DELETE", `/faults/${id}`);
  expect(await paused()).toEqual([]);
  expect(await fault({ type: "killBroker", broker: 1 })).toEqual({ status: 201, type: "killBroker" });
  expect(await paused()).toEqual([]);
  await fault({ type: "killBookie", bookie: bookie.id });
  expect(await source()).toMatch(
    /brokers: 1, bookies: 3.*addBookie\(\{"zone":1\}.*addBroker.*fault1 = .*pause.*fault1\[.*broker\(1\).kill.*bookie\(3\).kill/s,
  );
});

it("writes a restart into the test before the fill that has waited for it", async () => {
  const { cluster, source, fault } = await start();
  await fault({ type: "pauseBookie" });
  const filling = fault({ type: "fillBookie" });
  await expect.poll(() => cluster.bookies[0].bookie.readOnly).toBe(true);
  await fault({ type: "restartBookie" });
  await filling;
  expect(await source()).toMatch(/pause\(.*restart\(.*fill\(/s);
});

it("lists a fault of a process only while that process lives, and still lets a test end it", async () => {
  const { cluster, request, fault } = await start({ brokers: 2 });
  const listed = async () =>
    (await request("GET", "/")).faults.map(({ type, fields }) => `${type} ${fields.bookie ?? fields.broker}`);
  const { id } = await fault({ type: "pauseBroker", broker: 1 });
  await fault({ type: "fillBookie", bookie: 0 });
  for (const bookie of [1, 2]) await fault({ type: "pauseBookie", bookie });
  await fault({ type: "slowBookie", bookie: 0, delayMs: 1 });
  await fault({ type: "restartBroker", broker: "broker-1" });
  await fault({ type: "restartBookie", bookie: 0 });
  cluster.faults.bookie(2).kill();
  expect(await listed()).toEqual(["pauseBookie 1", "slowBookie 0"]);
  await fault({ type: "pauseBroker", broker: 1 });
  expect((await request("DELETE", `/faults/${id}`)).status).toBe(204);
  expect([await listed(), cluster.faults.isPaused(1)]).toEqual([
    ["pauseBookie 1", "slowBookie 0", "pauseBroker 1"],
    true,
  ]);
});

it("writes a failed restart into the test as a kill, and leaves out an invalid fault", async () => {
  const { source, fault } = await start({ brokers: 2, bookies: 2 });
  expect((await fault({ type: "restartBroker", broker: 7 })).status).toBe(400);
  expect(await source()).toBeNull();
  await fault({ type: "metadataUnavailable" });
  expect((await fault({ type: "restartBookie", bookie: 1 })).status).toBe(503);
  expect((await fault({ type: "restartBroker", broker: 1 })).status).toBe(503);
  expect(await source()).toMatch(/faults.bookie\(1\).kill\(\);\s+await faults.broker\(1\).kill\(\);/);
});

it("records a limited number of steps, and forgets them with the faults when the cluster is restored", async () => {
  let current = { holdReceipt: () => ({ hits: 2 }) };
  const faults = new NamedFaults(() => current);
  await faults.start({ type: "holdReceipt" });
  for (let i = 0; i < STEPS_MAX; i++) faults.note({ type: "addBroker", fields: {} });
  expect([faults.steps.length, faults.list()]).toEqual([
    STEPS_MAX,
    [{ id: 1, type: "holdReceipt", hits: 2, fields: {} }],
  ]);
  current = { ...current };
  expect([faults.steps, faults.list()]).toEqual([[], []]);
  await expect(faults.end(1)).rejects.toMatchObject({ status: 404 });
});
