import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Disk } from "@pulsewire/runtime";
import * as node from "@pulsewire/runtime/node";
import { type Cluster, type ClusterOptions, startCluster } from "@pulsewire/server";
import { startClusters } from "@pulsewire/server/regions";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { parseBookieSettings } from "../../../packages/server/src/bookkeeper/index.ts";
import { runCli, runCliUntil } from "../../../packages/server/src/cli/cli-fixture.ts";
import { parseCommandLine } from "../../../packages/server/src/cli/options.ts";
import { listing } from "../../../packages/server/src/cluster/data-folder/data-folder-fixture.ts";
import { openJournalDirectory } from "../../../packages/server/src/cluster/data-folder/journal-directory.ts";
import type { RunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";
import { killAll, spawnCli } from "../../support/spawn-cli.ts";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "pulsewire-nodes-"));
});
afterEach(async () => {
  vi.restoreAllMocks();
  await killAll();
  rmSync(root, { recursive: true });
});

const PORTS = ["--port", "0", "--http-port", "0"];
const ORDERS = [{ topic: "orders", subscriptions: ["s"], messages: [{ value: "42 apples" }] }];
const at = (path: string): string => join(root, path);
const copy = (from: string, to: string): void => cpSync(at(from), at(to), { recursive: true });
const remove = (path: string): void => rmSync(at(path), { recursive: true, force: true });
const portsOf = ({ bookies }: Cluster): number[] => bookies.map(({ id }) => Number(id.split(":")[1]));
const serve = (...args: string[]): Promise<[number, string]> =>
  runCliUntil(async () => void process.emit("SIGINT"), ...args, ...PORTS);

function start({ journal, ...options }: ClusterOptions & { journal?: string } = {}): Promise<Cluster> {
  const settings = {
    diskReserveMb: 0,
    journalPreAllocSizeMB: 0,
    journalDirectories: journal === undefined ? [] : [at(journal)],
  };
  return startCluster({ dataDir: at("data"), settings, ...options });
}

async function fill(options: Parameters<typeof start>[0] = {}): Promise<void> {
  await using cluster = await start({ bookies: 1, ...options });
  await cluster.seed(ORDERS);
}

/** Starts the cluster, checks that nothing is lost or damaged, and returns the ports in the ids of its bookies. */
async function reopen(options: Parameters<typeof start>[0] = {}): Promise<number[]> {
  const errors: unknown[] = [];
  await using cluster = await start({ onError: (error) => errors.push(error), ...options });
  expect(JSON.stringify(await cluster.exportTopics(["orders"]))).toContain("42 apples");
  expect(errors).toEqual([]);
  return portsOf(cluster);
}

describe("the bookies of a data directory", { timeout: 60_000 }, () => {
  it("keep their number in every way to start", async () => {
    const dataDir = at("standalone");
    await fill({ dataDir, bookies: 2 });
    remove("standalone/MEMBERS");
    expect(await reopen({ dataDir })).toEqual([3181, 3182]);
    for (const command of ["serve", "standalone"]) {
      expect(await serve(command, "--data-dir", dataDir)).toEqual([0, expect.stringContaining("2 bookies")]);
    }
    const { cluster } = await parseCommandLine(["--data-dir", root, ...PORTS], {});
    await (await startClusters({ ...cluster, regions: ["standalone"] })).close();
    expect(await reopen({ dataDir })).toHaveLength(2);
    expect(await reopen({ dataDir, ensembleSize: 3 })).toHaveLength(3);
  });

  it("include added ones and those with a lost folder, but not decommissioned ones", async () => {
    await fill();
    {
      await using cluster = await start();
      const [{ id }] = await Promise.all([cluster.addBookie(), cluster.addBookie()]);
      await cluster.recovery.decommission(id);
    }
    remove("data/bookies/2");
    remove("data/bookies/2.end");
    expect(await reopen()).toEqual([3181, 3183]);
  });

  it("do not include one that could not be added", async () => {
    await fill();
    {
      await using cluster = await start();
      mkdirSync(at("data/bookies/1/foreign"), { recursive: true });
      await expect(cluster.addBookie()).rejects.toMatchObject({ code: "Foreign" });
      await cluster.addBookie();
    }
    expect(await reopen()).toEqual([3181, 3183]);
  });

  it("are in a backup, which needs no journal directory", async () => {
    await using cluster = await start({ bookies: 1, journal: "journal" });
    await cluster.addBookie();
    await cluster.faults.bookie(0).fill();
    await cluster.seed(ORDERS);
    await Promise.all([cluster.addBookie(), cluster.backUp(at("backup"))]);
    expect((await runCli("restore", at("backup"), at("restored")))[0]).toBe(0);
    expect(await reopen({ dataDir: at("restored") })).toContain(3182);
  });

  it("survive a kill during additions, and a move of the journals after it", async () => {
    const cli = spawnCli(
      ...PORTS,
      "--json",
      "--control-port=0",
      "--bookies=1",
      `--data-dir=${at("data")}`,
      `--set=journalDirectory=${at("journal")}`,
    );
    const { controlUrl } = JSON.parse(await cli.line());
    await fetch(`${controlUrl}/seed`, { method: "POST", body: JSON.stringify(ORDERS) });
    await Promise.any([1, 2, 3].map(() => fetch(`${controlUrl}/bookies`, { method: "POST" })));
    await killAll();
    expect(await reopen({ journal: "data" })).toContain(3182);
  });
});

describe("a backup", () => {
  it("names the topics of an entry log that has vanished", async () => {
    await fill();
    await using cluster = await start();
    await cluster.backUp(at("first"));
    remove("data/bookies/0/entry-logs");
    await expect(cluster.backUp(at("second"))).rejects.toThrow("default/orders had lost data");
  });

  it("leaves the data disk below the threshold of its bookies", async () => {
    await fill();
    await using cluster = await start();
    const { createNodeDisk } = node;
    vi.spyOn(node, "createNodeDisk").mockImplementation((path) => ({
      ...createNodeDisk(path),
      usage: async () => ({ totalBytes: 1e12, usedBytes: 0.95e12 - 1 }),
    }));
    await expect(cluster.backUp(at("backup"))).rejects.toThrow("below diskUsageThreshold");
  });
});

describe("a journal directory", { timeout: 60_000 }, () => {
  const journalsIn = (path: string): string[] =>
    existsSync(at(path))
      ? readdirSync(at(path), { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".journal"))
      : [];

  it("gets the journals of existing data, and gives them back", async () => {
    await fill();
    mkdirSync(at("a/lost+found"), { recursive: true });
    for (const journal of ["a", "b", "data"]) {
      await reopen({ journal });
      expect(["a", "b", "data"].filter((path) => journalsIn(path).length > 0)).toEqual([journal]);
      // Earlier releases reject format 3.
      expect(JSON.parse(readFileSync(at("data/FORMAT"), "utf8")).version).toBe(journal === "data" ? 2 : 3);
    }
    await reopen();
  });

  it.each([
    ["data", "journal"],
    ["journal", "data"],
  ])("loses nothing if a move from %s to %s stops at any sync", async (from, to) => {
    {
      // A copy of a running cluster has its entries only in the journal.
      await using cluster = await start({ bookies: 1, dataDir: at("live/data"), journal: `live/${from}` });
      await cluster.seed(ORDERS);
      copy("live", "crashed");
    }
    const { createNodeDisk } = node;
    let left = 0;
    vi.spyOn(node, "createNodeDisk").mockImplementation((path): Disk => {
      const disk = createNodeDisk(path);
      return {
        ...disk,
        syncFolder: (folder) => (--left === 0 ? Promise.reject(new Error("stopped")) : disk.syncFolder(folder)),
      };
    });
    const dataDir = at("live/data");
    const options = {
      ...node.createNodeRuntime(),
      settings: parseBookieSettings({ diskReserveMb: 0 }),
      path: dataDir,
      clusterName: "standalone",
      journalDirectory: at(`live/${to}`),
    };
    let step = 0;
    for (let isDone = false; !isDone;) {
      remove("live");
      copy("crashed", "live");
      left = ++step;
      await openJournalDirectory(options, [0]).then(
        (opened) => opened?.close(),
        (error) => expect(error.message).toContain("stopped"),
      );
      isDone = left > 0;
      left = 0;
      await reopen({ dataDir, journal: `live/${to}` });
    }
    expect(step).toBeGreaterThan(4);
  });

  it("stops the start without a change if it is forgotten, missing, empty, outdated or another cluster's", async () => {
    await fill({ journal: "journal" });
    await fill({ dataDir: at("other"), journal: "foreign" });
    copy("journal", "outdated");
    await reopen({ journal: "journal" });
    const rejects = async (options: Parameters<typeof start>[0], message: string): Promise<void> => {
      const before = listing(root).join();
      await expect(start(options)).rejects.toThrow(message);
      expect(listing(root).join() === before).toBe(true);
    };
    await rejects({}, `Set journalDirectory=${at("journal")}`);
    await rejects({ journal: "foreign" }, "another cluster");
    await rejects({ journal: "outdated" }, "older or newer copy");
    await rejects({ dataDir: at("new"), journal: "journal" }, "another cluster");
    await rejects({ dataDir: at("new"), journal: "not/mounted" }, "is missing");
    await rejects({ journal: "journal/pulsewire-standalone" }, "is inside the folder of the journals");
    copy("data", "copy");
    for (const journal of ["journal", "copy"]) await rejects({ dataDir: at("copy"), journal }, "is a copy of");
    renameSync(at("journal"), at("remounted"));
    for (const journal of ["journal", "data"]) await rejects({ journal }, `${at("journal")} is missing`);
    mkdirSync(at("journal"));
    await rejects({ journal: "journal" }, "lacks the journals");
    await reopen({ journal: "remounted" });
    renameSync(at("data"), at("moved"));
    await reopen({ dataDir: at("moved"), journal: "remounted" });
  });

  it("replaces an outdated copy with the original", async () => {
    {
      await using cluster = await start({ bookies: 1, journal: "journal" });
      copy("journal", "outdated");
      await cluster.seed(ORDERS);
    }
    await reopen({ journal: "outdated" });
  });

  it("fails the health check when it is deleted", async () => {
    const errors = [];
    const settings = { journalDirectory: at("journal"), diskCheckInterval: 50, diskReserveMb: 0 };
    await using cluster = await start({ bookies: 1, settings, onError: (error) => errors.push(error) });
    renameSync(at("journal"), at("gone"));
    await expect.poll(async () => (await fetch(`${cluster.adminUrl}/admin/v2/brokers/health`)).status).toBe(500);
    expect(String(errors)).toContain("the folder is missing");
  });

  it("can be replaced after a clean stop, as the error advises", async () => {
    await fill({ journal: "journal" });
    remove("journal");
    mkdirSync(at("journal/pulsewire-standalone/bookies"), { recursive: true });
    const { message } = await start({ journal: "journal" }).catch((error) => error);
    writeFileSync(/the empty file (.*) instead/.exec(message)[1], "");
    await using cluster = await start({ journal: "journal" });
    expect(JSON.stringify(await cluster.exportTopics(["orders"]))).toContain("42 apples");
  });

  it("is locked against a copy of the data directory", async () => {
    await using _cluster = await start({ bookies: 1, journal: "journal" });
    copy("data", "copy");
    // A server in another container cannot see the original.
    remove("data/FORMAT");
    for (const journal of ["journal", "copy"]) {
      await expect(start({ dataDir: at("copy"), journal })).rejects.toMatchObject({ code: "InUse" });
    }
  });

  it("makes the bookies read-only when its disk is full", async () => {
    const { createGraduallyFreedDisk } = node;
    vi.spyOn(node, "createGraduallyFreedDisk").mockImplementation((path) => ({
      ...createGraduallyFreedDisk(path),
      usage: async () => ({ totalBytes: 1e12, usedBytes: path.startsWith(at("journal")) ? 0.99e12 : 0 }),
    }));
    const errors: unknown[] = [];
    await using cluster = (await start({
      bookies: 1,
      journal: "journal",
      onError: (error) => errors.push(error),
    })) as RunningCluster;
    await expect.poll(() => cluster.bookies[0]?.bookie.readOnly).toBe(true);
    expect(String(errors)).toContain(at("journal"));
  });

  it("is emptied by --wipe-data, except for other files", async () => {
    await fill({ dataDir: at("pulsewire"), journal: "journal" });
    for (const name of ["journal/notes", "pulsewire/.gitkeep"]) writeFileSync(at(name), "");
    expect((await serve("standalone", "--bookkeeper-dir", root, "--wipe-data"))[0]).toBe(0);
    expect(readdirSync(at("pulsewire"))).toContain(".gitkeep");
    expect(readdirSync(at("journal"))).toEqual(["notes"]);
  });

  it("can be shared by regions", async () => {
    for (const [journal, folders] of [
      ["journal", ["pulsewire-east", "pulsewire-west"]],
      ["data", []],
    ] as const) {
      const settings = { journalDirectory: at(journal), diskReserveMb: 0 };
      await using _clusters = await startClusters({
        regions: ["east", "west"],
        bookies: 1,
        dataDir: at("data"),
        settings,
      });
      expect([readdirSync(at("journal")), readdirSync(at("data"))]).toEqual([folders, ["east", "west"]]);
    }
  });

  it("is ignored in the settings of Pulsar unless it exists", async () => {
    for (const value of ["data/bookkeeper/journal", at("absent"), root]) {
      const { cluster, warnings } = await parseCommandLine(["--data-dir=data"], {
        PULSAR_PREFIX_journalDirectory: value,
      });
      expect([cluster.settings?.journalDirectory, warnings.length]).toEqual(
        value === root ? [root, 0] : [undefined, 1],
      );
    }
  });
});
