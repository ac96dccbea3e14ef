// Each action of `pulsewire queues` beside three worker processes. The numbers must agree with what their handlers saw.
import { tokenFileAuthentication } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import { siteOf } from "../../commands/tools/apply/apply-fixture.ts";
import { startLockedCluster } from "../../packaging/production/locked-cluster.ts";
import { startGateway, startOurServer } from "../../support/process.ts";
import { forSuite } from "../../support/suite-options.ts";
import { startVersion } from "../versions/start-version.ts";
import { ENDINGS, jobsOf, soon, TOMORROW, useFleets } from "./fleet.ts";

const startFleet = useFleets();

async function useEachAction(fleet, flags) {
  const { name } = fleet.jobs;
  const run = async (...args) => {
    const [code, output] = await runCli(...args, ...flags, "--json");
    expect(code, output).toBe(0);
    const whole = /^[[{]\n.*^[\]}]$/ms.exec(output)?.[0];
    return whole ? JSON.parse(whole) : (output.match(/^\{.*/gm) ?? []).map((line) => JSON.parse(line));
  };
  const act = (action, ...args) => run("queues", action, name, ...args);
  const shows = (expected) => soon(async () => expect(await run("queues", name)).toMatchObject(expected));
  const names = (type, kind) => fleet.of(type, kind).map((event) => event.name);

  const hopeless = await fleet.send(jobsOf("hopeless", 4, { isHopeless: true }));
  await fleet.send(jobsOf("bad", 1, { failures: 3 }));
  await shows({ failed: 5, errors: [{ jobs: 4 }, { cause: "Error: no paper", jobs: 1 }] });
  const open = fleet.place("gate");
  await fleet.send(jobsOf("long", 6, { heldBy: "gate" }));
  await soon(() => expect(names("start", "long")).toHaveLength(6));
  const waiting = await fleet.send(jobsOf("waiting", 7));
  const delayed = await fleet.send(jobsOf("delayed", 3), TOMORROW);
  const workers = Array(3).fill({ running: 2, readsDelayed: true });
  await shows({
    waiting: 7,
    running: 6,
    delayed: 3,
    retrying: 0,
    failed: 5,
    isPaused: false,
    isMarked: true,
    connectedWorkers: workers,
  });
  expect(await run("explain", name, "workers")).toMatchObject({
    summary: expect.stringContaining("run 6 jobs, and ask for no more"),
  });
  expect((await act("jobs", "delayed")).map(({ jobId }) => jobId).sort()).toEqual(
    delayed.map((job) => fleet.idOf(job)).sort(),
  );
  expect(await act("jobs", "failed", "--filter", 'value.name = "bad 0"')).toMatchObject([
    { failures: 3, error: "Error: no paper" },
  ]);

  const ids = [waiting[2], delayed[1], hopeless[0]].flatMap((job) => ["--id", fleet.idOf(job)]);
  expect(await act("remove", ...ids, "--yes")).toEqual([{ removed: 3, left: 0 }]);
  expect(await act("remove", "waiting", "--filter", 'value.name > "waiting 4"', "--yes")).toEqual([
    { removed: 2, left: 0 },
  ]);
  expect(await act("retry", "--filter", "value.isHopeless = true", "--count", "2", "--yes")).toEqual([
    { retried: 2, left: 0 },
  ]);
  await act("pause");
  await soon(() => expect(fleet.stalls("paused").flat()).toHaveLength(3));
  open();
  await soon(() => expect(names("done", "long")).toHaveLength(6));
  await shows({ waiting: 4, running: 0, delayed: 2, retrying: 2, failed: 2, isPaused: true });
  expect(await run("explain", name, "workers")).toMatchObject({ reason: "Paused" });
  expect([names("start", "waiting").length, names("start", "hopeless").length]).toEqual([0, 4]);

  await act("resume");
  await shows({ waiting: 0, running: 0, retrying: 0, failed: 4, isPaused: false });
  await soon(() => expect(names("done", "waiting").sort()).toEqual([0, 1, 3, 4].map((n) => `waiting ${n}`)));
  expect(names("failed", "hopeless")).toHaveLength(6);

  await act("pause");
  await soon(() => expect(fleet.stalls("paused").flat()).toHaveLength(3));
  await fleet.send(jobsOf("cleared", 3));
  await act("retry", "--count", "1", "--yes");
  for (const [state, removed] of Object.entries({ waiting: 3, delayed: 2, retrying: 1, failed: 3 })) {
    expect(await act("clear", state, "--yes"), state).toEqual([{ removed, left: 0 }]);
  }
  const calls = fleet.of("start").length;
  await act("resume");
  await fleet.send(jobsOf("last", 1));
  await soon(() => expect(names("done", "last")).toHaveLength(1));
  await shows({ waiting: 0, running: 0, delayed: 0, retrying: 0, failed: 0, workers: 3 });
  expect(fleet.of("start")).toHaveLength(calls + 1);
  return run;
}

describe.each([
  ["Pulsewire", () => startOurServer(), false],
  ["4.2.4 through the gateway", () => startVersion({ version: "4.2.4" }), true],
  ["3.0.7", () => startVersion({ version: "3.0.7" }), false],
])("pulsewire queues on %s", (_, start, hasGateway) => {
  const server = forSuite(start);
  const gateway = hasGateway ? forSuite(() => startGateway(server())) : server;

  it("shows, retries, removes, clears, pauses and resumes", async () => {
    await using fleet = await startFleet(siteOf(server()), { concurrency: 2 });
    const run = await useEachAction(fleet, ["--url", gateway().serviceUrl, "--admin-url", gateway().adminUrl]);
    const namespace = fleet.jobs.name.split("/").slice(2, 4).join("/");
    expect(await run("queues", namespace)).toMatchObject([{ queue: fleet.jobs.name, workers: 3 }]);
    expect(await run("topics", namespace)).toMatchObject([{ topic: fleet.jobs.name, queue: { workers: 3 } }]);
  });
});

describe("pulsewire queues on 4.2.4 with authorization", () => {
  const cluster = forSuite(() => startLockedCluster());

  it("works for a role that may not list the namespace, but names its queue", async () => {
    const { admin, adminUrl, serviceUrl, caFile, issueToken } = cluster();
    const flagsOf = (token) => [
      "--url",
      serviceUrl,
      "--admin-url",
      adminUrl,
      "--tls-trust-cert-path",
      caFile,
      "--token-file",
      token,
    ];
    const tokenFile = await issueToken("platform");
    const clientOptions = { serviceUrl, tls: { caFile }, authentication: tokenFileAuthentication(tokenFile) };
    const site = { admin, flags: flagsOf(tokenFile), clientOptions };
    const rolesOf = async (name) => {
      for (const ending of ENDINGS) {
        await admin.topics.grant(
          name + ending,
          "operator",
          /RETRY|STARTS/.test(ending) ? ["produce", "consume"] : ["consume"],
        );
      }
      return { worker: { caFile, tokenFile }, sender: clientOptions, operator: site };
    };
    await using fleet = await startFleet(site, { concurrency: 2, rolesOf });
    const flags = flagsOf(await issueToken("operator"));
    const namespace = fleet.jobs.name.split("/").slice(2, 4).join("/");
    expect(await runCli("queues", namespace, ...flags)).toEqual([1, expect.stringContaining(`${namespace}/QUEUE`)]);
    expect(await runCli("queues", ...flags)).toEqual([1, expect.stringContaining("TENANT/NAMESPACE/QUEUE")]);
    await useEachAction(fleet, flags);
  });
});
