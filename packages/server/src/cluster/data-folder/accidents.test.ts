// Copies of one small data directory meet several accidents at once, because each start and each check costs many syncs.
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { CommandType, parseEntry } from "@pulsewire/protocol";
import { afterAll, beforeAll, it } from "vitest";
import { parseBookieSettings } from "../../bookkeeper/bookie/storage-settings.ts";
import { createTestRuntime, ProtocolClient } from "../../broker/connection/protocol-client-fixture.ts";
import { VERSION } from "../../version.ts";
import { startRunningCluster } from "../running-cluster.ts";
import { restoreBackup } from "./backup/restore-backup.ts";
import { checkFolder, repairFolder } from "./check-and-repair.ts";
import { DataFolder } from "./data-folder.ts";

/** The number of messages in each topic. The message `ab3` is the entry 3 of the topic `ab`. */
const SIZES = { ab: 7, a: 3 };
const ALL = Object.entries(SIZES).flatMap(([topic, size]) => Array.from({ length: size }, (_, i) => `${topic}${i}`));
const LOG = "entry-logs/0000000001.log";
const JOURNAL = "journal/0000000001.journal";
const STORAGE = { diskReserveMb: 0, journalPreAllocSizeMB: 0, journalSyncData: false };
const { clock, random } = createTestRuntime();

// A file system in memory does not wait for syncs.
const root = mkdtempSync(join(existsSync("/dev/shm") ? "/dev/shm" : tmpdir(), "pulsewire-accidents-"));
const at = (...names) => join(root, ...names);
const nameOf = (topic) => `persistent://public/default/${topic}`;
const remove = (...names) => rmSync(join(...names), { recursive: true });
const ledgerIds = {};

async function start(dataDir, settings = {}) {
  const runtime = createTestRuntime();
  const errors = [];
  const onError = (error) => errors.push(error.message);
  const cluster = await startRunningCluster({
    runtime,
    dataDir,
    bookies: 2,
    onError,
    settings: { ...STORAGE, ...settings },
  });
  const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
  const get = async (path) => (await runtime.network.fetch(new Request(`${cluster.adminUrl}${path}`))).json();
  return { cluster, client, errors, get, [Symbol.asyncDispose]: () => cluster.close() };
}

// Stores the messages on two bookies, and keeps what a stop, a crash and a backup leave.
beforeAll(async () => {
  await using server = await start(at("stopped"));
  for (const [id, [topic, size]] of Object.entries(SIZES).entries()) {
    await server.client.consumer(topic, id, {}, 0);
    await server.client.producer(topic, id);
    for (let i = 0; i < size; i++) server.client.publish(id, i, `<${topic}${i}>`);
    for (let i = 0; i < size; i++)
      ledgerIds[topic] = (await server.client.next(CommandType.SEND_RECEIPT)).messageId.ledgerId;
  }
  cpSync(at("stopped"), at("crashed"), { recursive: true });
  await server.cluster.backUp(at("backup"));
});
afterAll(() => remove(root));

let copies = 0;
function copyOf(original) {
  const path = at(`copy-${copies++}`);
  cpSync(at(original), path, { recursive: true });
  return path;
}

/** Returns the content of each file below a folder. */
function filesOf(folder) {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = files.map(({ parentPath, name }) => join(parentPath, name));
  return Object.fromEntries(paths.map((path) => [relative(folder, path), readFileSync(path, "latin1")]));
}

/** Changes a bit of each message in a file, and returns its new content. */
function spoil(path, messages) {
  const bytes = readFileSync(path);
  for (const message of messages) bytes[bytes.indexOf(`<${message}>`)] ^= 1;
  writeFileSync(path, bytes);
  return bytes.toString("latin1");
}

/** Returns the messages that the subscriptions deliver. */
async function messagesOf({ client }) {
  const messages = [];
  for (const [id, [topic, size]] of Object.entries(SIZES).entries()) {
    await client.consumer(topic, id);
    while (messages.at(-1) !== `${topic}${size - 1}`) {
      const { entry } = await client.nextWithEntry(CommandType.MESSAGE);
      messages.push(new TextDecoder().decode(parseEntry(entry).payload).slice(1, -1));
    }
  }
  return messages;
}

/** Returns the expected report. Each list has the names of messages, and `files` has the problem of each path. */
function reportOf(status, { files = {}, healable = [], lost = [], givenUp = [], lostMetadataChanges = 0 } = {}) {
  const topics = Object.keys(SIZES)
    .sort()
    .map((topic) => {
      const idsOf = (messages) => messages.filter((one) => one.slice(0, -1) === topic).map((one) => Number(one.at(-1)));
      const rangesOf = (ids) =>
        ids
          .filter((id) => !ids.includes(id - 1))
          .map((firstEntryId) => ({
            of: "messages",
            ledgerId: ledgerIds[topic],
            firstEntryId,
            lastEntryId: ids.find((id) => id >= firstEntryId && !ids.includes(id + 1)),
          }));
      const healableEntries = idsOf(healable).length;
      return {
        topic: nameOf(topic),
        status: idsOf(lost).length > 0 ? "lost" : healableEntries > 0 ? "healable" : "whole",
        intactEntries: SIZES[topic] - idsOf([...lost, ...givenUp]).length,
        healableEntries,
        lost: rangesOf(idsOf(lost)),
        givenUp: rangesOf(idsOf(givenUp)),
      };
    });
  return {
    status,
    lostMetadataChanges,
    files: Object.entries(files).map(([path, problem]) => ({ path, problem })),
    topics,
  };
}

const repair = (path, acceptLoss) => repairFolder({ path, clock, acceptLoss, scratchFolder: root });

/** Returns the code and the message of a rejection, with paths below the root of the test. */
const refusalOf = (promise) =>
  promise.then(
    () => "accepted",
    ({ code, detail }) =>
      `${code}: ${detail
        .replaceAll(`${root}/`, "")
        .replaceAll(/copy-\d+/g, "DATA")
        .replaceAll(VERSION, "VERSION")
        .replaceAll(/OWNER-\w+/g, "OWNER-ID")}`,
  );

/** Opens the directory as a start does, but without its bookies. */
async function open(path, options = {}) {
  const settings = parseBookieSettings(STORAGE);
  const folder = await DataFolder.open({
    path,
    clusterName: "standalone",
    bookies: 2,
    settings,
    clock,
    random,
    ...options,
  });
  await folder.close();
}

it.concurrent("a repair heals each entry that has a copy, and gives up the others only with consent", async ({
  expect,
}) => {
  const path = copyOf("stopped");
  const [first, second] = [0, 1].map((place) => `${path}/bookies/${place}`);
  const lost = ["ab1", "ab3", "ab4"];
  // Only a journal keeps `a1`, and only the other bookie keeps `ab0` and `a2`.
  const damaged = [spoil(`${first}/${LOG}`, [...lost, "a1", "ab0"]), spoil(`${second}/${LOG}`, [...lost, "a1", "a2"])];
  spoil(`${first}/${JOURNAL}`, [...lost, "ab0"]);
  spoil(`${second}/${JOURNAL}`, [...lost, "a1", "a2"]);
  for (const file of [`${path}/FORMAT`, `${first}/index`, `${second}/VERSION`]) remove(file);
  const logs = { [`${first}/${LOG}`]: "some entries are damaged", [`${second}/${LOG}`]: "some entries are damaged" };
  const files = {
    [`${path}/FORMAT`]: "the file is missing or damaged",
    [`${first}/index`]: "the index is missing or damaged, and can be rebuilt",
    [`${first}/${LOG}`]: "some entries are damaged; another file of the bookie has a copy",
    [`${second}/VERSION`]: "the file is missing or damaged",
    [`${second}/${LOG}`]: "some entries are damaged",
  };
  expect(await repair(path, false)).toEqual({
    before: reportOf("lost", { files, lost, healable: ["ab0", "a1", "a2"] }),
    after: reportOf("lost", { files: logs, lost }),
  });
  expect(Object.values(filesOf(`${path}/damaged`))).toEqual(damaged);
  expect((await repair(path, true)).after).toEqual(reportOf("whole", { givenUp: lost }));
  expect([first, second].filter((folder) => existsSync(`${folder}/${LOG}`))).toEqual([]);
  remove(first);
  await using server = await start(path);
  expect(await messagesOf(server)).toEqual(ALL.filter((message) => !lost.includes(message)));
});

it.concurrent("a running server and its backup name the lost entries", async ({ expect }) => {
  const path = copyOf("stopped");
  for (const place of [0, 1])
    for (const file of [LOG, JOURNAL])
      spoil(`${path}/bookies/${place}/${file}`, ["ab1", "ab3", "ab4", "a0", `ab${5 + place}`]);
  await using server = await start(path);
  expect(await refusalOf(server.cluster.backUp(at("partial")))).toMatchInlineSnapshot(
    `"Corrupt: persistent://public/default/a, persistent://public/default/ab had lost data before the backup. partial contains everything else. Keep your earlier backups, and run \`pulsewire check\` on this one to see what is lost"`,
  );
  const damageOf = (topic, text, lostEntries) => ({
    topic: nameOf(topic),
    summary: `ledger ${ledgerIds[topic]} has lost ${text}`,
    ledgers: [
      {
        ledgerId: ledgerIds[topic],
        bookies: expect.arrayContaining(["127.0.0.1:3181", "127.0.0.1:3182"]),
        lostEntries,
        isEndUnknown: false,
      },
    ],
  });
  expect((await server.get("/api/v1/bookie/damage"))["127.0.0.1:3181"]).toMatchObject({
    damagedTopics: [
      damageOf("a", "entry 0", [[0, 0]]),
      damageOf("ab", "entries 1, 3 to 4", [
        [1, 1],
        [3, 4],
      ]),
    ],
    remedy: expect.stringContaining(`pulsewire repair ${path} --accept-loss`),
  });
});

it.concurrent("a repair sets a foreign folder aside, and gives up changes of the metadata only with consent", async ({
  expect,
}) => {
  const path = copyOf("stopped");
  remove(path, "metadata");
  cpSync(at("crashed/metadata"), `${path}/metadata`, { recursive: true });
  remove(path, "bookies/1");
  cpSync(`${path}/bookies/0`, `${path}/bookies/1`, { recursive: true });
  const before = filesOf(path);
  expect(await refusalOf(open(path))).toMatchInlineSnapshot(
    `"Corrupt: DATA/metadata contains only 12 of 14 changes. It was truncated, or restored from an older backup than the other files. You may have to restore the whole data directory from a backup. Before you delete or replace any file, run \`pulsewire check DATA\`"`,
  );
  const files = { [`${path}/bookies/1`]: "the folder belongs to another bookie or cluster" };
  const report = reportOf("lost", { files, healable: ALL, lostMetadataChanges: 2 });
  expect(await repair(path, false)).toEqual({ before: report, after: report });
  expect(filesOf(path)).toEqual(before);
  expect((await repair(path, true)).after).toEqual(reportOf("whole"));
  expect(filesOf(`${path}/damaged/bookie-1/foreign-1`)).toEqual(filesOf(at("stopped/bookies/0")));
});

it.concurrent("a repair gives a backup its entries and its list of files back", async ({ expect }) => {
  const path = copyOf("backup");
  const restore = () => restoreBackup({ from: path, to: at("restored"), clock, random });
  const log = `${path}/data/bookies/0/${LOG}`;
  spoil(log, ["ab2", "ab6", "a0"]);
  expect(await refusalOf(restore())).toMatchInlineSnapshot(
    `"Corrupt: DATA/data/bookies/0/entry-logs/0000000001.log is damaged. Nothing was restored; use another backup, or run \`pulsewire check\` on this one"`,
  );
  expect(readdirSync(at("restored"))).toEqual([]);
  truncateSync(`${path}/BACKUP`, 99);
  const files = { [`${path}/BACKUP`]: "the file is damaged", [log]: "some entries are damaged" };
  expect(await repair(path, false)).toEqual({
    before: reportOf("healable", { files, healable: ["ab2", "ab6", "a0"] }),
    after: reportOf("whole"),
  });
  await restore();
  const entries = Object.values(filesOf(at("restored/bookies/0/entry-logs"))).join();
  expect(ALL.filter((message) => !entries.includes(`<${message}>`))).toEqual([]);
});

it.concurrent("the journals move with their setting, and belong to one data directory", async ({ expect }) => {
  const path = copyOf("crashed");
  const journalsIn = (folder) =>
    Object.entries(filesOf(folder)).flatMap(([name, content]) => (name.endsWith(".journal") ? content : []));
  const journals = journalsIn(path);
  const moveTo = async (journalDirectory) => {
    await open(path, { journalDirectory });
    for (const folder of [path, at("fast"), at("faster")])
      expect(journalsIn(folder), folder).toEqual(folder === journalDirectory ? journals : []);
  };
  for (const folder of ["fast", "faster"]) mkdirSync(at(folder));
  await moveTo(at("fast"));
  cpSync(path, at("twin"), { recursive: true });
  const refusals = {
    "no setting": await refusalOf(open(path)),
    "a copy": await refusalOf(open(at("twin"), { journalDirectory: at("fast") })),
    "another cluster": await refusalOf(open(at("new"), { journalDirectory: at("fast") })),
    "its own subfolder": await refusalOf(open(path, { journalDirectory: at("fast/pulsewire-standalone") })),
    "no parent": await refusalOf(open(path, { journalDirectory: at("not/mounted") })),
  };
  renameSync(at("fast"), at("away"));
  refusals["missing at a start"] = await refusalOf(open(path, { journalDirectory: at("faster") }));
  refusals["missing at a check"] = await refusalOf(checkFolder({ path, clock }));
  renameSync(at("away"), at("fast"));
  expect(refusals).toMatchInlineSnapshot(`
    {
      "a copy": "Foreign: twin is a copy of DATA, which needs the journals in fast/pulsewire-standalone. Copy the journal directory too and set journalDirectory to that copy, or move the original away. Before you delete or replace any file, run \`pulsewire check twin\`",
      "another cluster": "Foreign: the journals in fast/pulsewire-standalone belong to another cluster, or to an older or newer copy of new. Check both paths, and that the data directory has its file FORMAT. Delete these journals only if no cluster needs them",
      "its own subfolder": "Foreign: fast/pulsewire-standalone is inside the folder of the journals. Set journalDirectory=fast. Before you delete or replace any file, run \`pulsewire check DATA\`",
      "missing at a check": "Unreadable: the journals of DATA are not in fast/pulsewire-standalone. Mount that folder, or pass --journal-directory. If they are lost, create the empty file fast/pulsewire-standalone/OWNER-ID, and run this command again",
      "missing at a start": "Unreadable: the journal directory fast is missing, or lacks the journals of DATA. Mount it, or set journalDirectory to its new path. If it is lost, restore a backup. If the server has stopped cleanly, you can create the empty file fast/pulsewire-standalone/OWNER-ID instead. Before you delete or replace any file, run \`pulsewire check DATA\`",
      "no parent": "Unreadable: the journal directory not/mounted is missing. Mount or create it. Before you delete or replace any file, run \`pulsewire check DATA\`",
      "no setting": "Foreign: DATA has its journals in a separate directory. Set journalDirectory=fast, or move them back with journalDirectory=DATA. Before you delete or replace any file, run \`pulsewire check DATA\`",
    }
  `);
  expect(existsSync(at("new"))).toBe(false);
  await moveTo(at("faster"));
  await moveTo(path);
  await using server = await start(path, { journalDirectory: at("fast") });
  expect([await messagesOf(server), server.errors]).toEqual([ALL, []]);
});

it.concurrent("a start and a repair say why they refuse a folder, and change nothing", async ({ expect }) => {
  const edit = (file, fields) =>
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), ...fields }));
  const accidents = {
    "no metadata": (path) => remove(path, "metadata"),
    "damaged metadata": (path) => remove(path, "metadata/CURRENT"),
    "swapped bookies": (path) => {
      for (const [from, to] of ["09", "10", "91"]) renameSync(`${path}/bookies/${from}`, `${path}/bookies/${to}`);
    },
    "a newer format": (path) => edit(`${path}/FORMAT`, { version: 99, server: "next" }),
  };
  const refusals = {};
  for (const [name, accident] of Object.entries(accidents)) {
    const path = copyOf("stopped");
    accident(path);
    const before = filesOf(path);
    const repairing = () =>
      repair(path, true).then(({ after }) => Promise.reject({ code: after.status, detail: after.needsBackup }));
    refusals[name] = [await refusalOf(open(path)), await refusalOf(repairing())];
    expect(filesOf(path), name).toEqual(before);
  }
  mkdirSync(at("parent/data"), { recursive: true });
  mkdirSync(at("parent/a"));
  writeFileSync(at("parent/data/FORMAT"), "");
  refusals["fewer bookies"] = await refusalOf(open(at("stopped"), { bookies: 1 }));
  refusals["another name"] = await refusalOf(open(at("stopped"), { clusterName: "west" }));
  refusals["a backup"] = await refusalOf(open(at("backup")));
  refusals["its parent"] = [await refusalOf(open(at("parent"))), await refusalOf(repair(at("parent"), true))];
  refusals["no data"] = [await refusalOf(repair(at("parent/a"), true)), await refusalOf(repair(at("none"), true))];
  expect(refusals).toMatchInlineSnapshot(`
    {
      "a backup": "Foreign: backup is a backup. Create a data directory from it with \`pulsewire restore\`",
      "a newer format": [
        "Foreign: DATA was written by Pulsewire next in format 99. This is Pulsewire VERSION, which supports formats up to 3. Start Pulsewire next, or restore a backup that this version made",
        "Foreign: DATA was written by Pulsewire next in format 99. This is Pulsewire VERSION, which supports formats up to 3. Start Pulsewire next, or restore a backup that this version made",
      ],
      "another name": "Foreign: stopped belongs to cluster standalone, not west. Before you delete or replace any file, run \`pulsewire check stopped\`",
      "damaged metadata": [
        "Corrupt: DATA/metadata has no CURRENT file. Nothing was changed; restore the whole data directory from a backup. Before you delete or replace any file, run \`pulsewire check DATA\`",
        "lost: metadata has no CURRENT file. Nothing was changed; restore the whole data directory from a backup",
      ],
      "fewer bookies": "Foreign: stopped has the data of 2 bookies. Set the number of bookies to 2 or more, not 1. Before you delete or replace any file, run \`pulsewire check stopped\`",
      "its parent": [
        "Foreign: parent contains other files (a, data) but no FORMAT. Use an empty folder",
        "Foreign: parent is not a data directory or a backup. Did you mean parent/data?",
      ],
      "no data": [
        "Foreign: parent/a is not a data directory or a backup",
        "Unreadable: none does not exist, or is not a folder",
      ],
      "no metadata": [
        "Unreadable: DATA/metadata is missing, but 2 bookies have data. Before you delete or replace any file, run \`pulsewire check DATA\`. If no repair is possible, restore it from a backup, or use an empty data directory",
        "lost: the metadata is missing",
      ],
      "swapped bookies": [
        "Foreign: DATA/bookies/0 belongs to bookie 127.0.0.1:3182, not 127.0.0.1:3181. Before you delete or replace any file, run \`pulsewire check DATA\`",
        "Foreign: DATA: bookies/0 belongs in bookies/1, bookies/1 belongs in bookies/0. Move or mount each folder there, and run this command again",
      ],
    }
  `);
});
