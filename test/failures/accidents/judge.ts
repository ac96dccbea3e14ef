// Takes a data directory through an accident, and compares the reports with what a server then delivers.
import assert from "node:assert/strict";
import { cpSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { MessageId } from "@pulsewire/client";
import { createSeededRandom, type Random } from "@pulsewire/runtime";
import { createReadOnlyDisk } from "@pulsewire/runtime/node";
import { StorageError } from "@pulsewire/server";
import { readCheckpoint } from "../../../packages/server/src/bookkeeper/bookie/checkpoint/checkpoint.ts";
import { LATEST_BYTES_MAX } from "../../../packages/server/src/bookkeeper/bookie/disk/latest-entries.ts";
import { checkFolder, repairFolder } from "../../../packages/server/src/cluster/data-folder/check-and-repair.ts";
import type { CheckReport } from "../../../packages/server/src/cluster/data-folder/damage/check-report.ts";
import { befall, KINDS } from "./accidents.ts";
import { changedFiles, copyFile, filesBelow, fingerprint } from "./files.ts";
import { type Confirmed, clock, copyAsCrashed, History, serve, shapeOf, TOPICS } from "./history.ts";

/**
 * Rejects if a promise is broken. Returns the outcome in a word.
 * @param folder An empty folder.
 * @param story Receives what happens.
 */
export async function playAccident(seed: number, folder: string, story: string[]): Promise<string> {
  const random = createSeededRandom(seed);
  const shape = shapeOf(random);
  const kind = KINDS[random.integer(KINDS.length + 1)] ?? "copied while running";
  const ending = kind === "copied while running" ? kind : ["stopped", "crashed", "crashed"][random.integer(3)];
  story.push(`${shape.bookies} bookies`, ending);
  const [path, intact, other] = ["data", "intact", "other"].map((name) => join(folder, name));
  const past = await fill(path, "own", { seed, shape, ending, backsUp: kind === "backup over" });
  let hit = ["metadata"];
  if (kind !== "copied while running") {
    const { status, files } = await checkFolder({ path, clock });
    assert.deepEqual({ status, files }, { status: "whole", files: [] }, "a report without an accident");
    cpSync(path, intact, { recursive: true });
    // The same seed gives the other cluster the same ids and sizes.
    if (kind === "foreign") await fill(other, "foe", { seed, shape, ending });
    const source = { foreign: other, "backup over": `${path}-backup/data` }[kind] ?? `${path}-older`;
    hit = Array.from({ length: random.integer(4) === 0 ? 2 : 1 }, () => befall(kind, path, source, random));
    story.push(`${kind} ${hit.join(" and ")}`);
  }
  const damaged = kind === "copied while running" ? [] : changedFiles(intact, path);
  const before = fingerprint(path);
  let report = await checkFolder({ path, clock });
  assert.equal(fingerprint(path), before, "the check has changed a file");
  story.push(report.needsBackup ?? report.status);
  if (report.needsBackup !== undefined) {
    const lostAll = (name) =>
      kind === "foreign" && (name === "bookies" || (shape.bookies === 1 && name === "bookies/0"));
    assert.ok(
      hit.some((name) => /^(metadata|FORMAT)/.test(name) || lostAll(name)),
      "needs a backup with intact metadata",
    );
    await repairFolder({ path, clock, acceptLoss: true });
    await assert.rejects(serve(path, shape), StorageError);
    assert.equal(fingerprint(path), before, "a refused repair or start has changed a file");
    return "needs a backup";
  }
  if (shape.bookies === 3 && hit.length === 1 && hit[0].startsWith("bookies/")) {
    assert.notEqual(report.status, "lost", "a loss although two bookies are intact");
  }
  if (kind === "backup over") rejectIntactLosses(path, report, past);
  const way = ["repaired", "started, repaired", "started, put back"][random.integer(3)];
  if (way !== "repaired") {
    const isNoticed = !/changed|zeroed/.test(kind) || !(await hasLongJournal(path, hit));
    if (!isNoticed) story.push("too far back for a start");
    // A container restarts by itself, so the start is often not the only one.
    for (let starts = 1 + random.integer(2); starts > 0; starts--) {
      await startAndStop(path, shape, isNoticed ? report : { ...report, topics: [] }, past, story);
    }
    const after = await checkFolder({ path, clock });
    const [saved, savable] = [after, report].map((found) => past.owed.filter((one) => !isLost(one, found)).length);
    if (isNoticed) assert.ok(saved >= savable, `after a start, a repair saves ${saved} messages, not ${savable}`);
    else report = after;
  }
  // A start may not notice changed bytes in an entry log, and appends to it. The earlier file then lacks those entries.
  const canReturn = (name) =>
    /^bookies\/\d+\/(journal|entry-logs|checkpoint)/.test(name) &&
    !(name.endsWith(".log") && /changed|zeroed/.test(kind));
  if (way === "started, put back" && hit.every(canReturn) && report.status === "lost") {
    story.push("put back");
    // Only the damaged files go back. A start appends to an intact entry log, and an earlier copy would lack those entries.
    for (const name of damaged) cpSync(join(intact, name), join(path, name));
    await compare(path, shape, past, { ...report, topics: [] });
    return "put back";
  }
  await repair(path, report, random);
  await compare(path, shape, past, report);
  assert.equal((await checkFolder({ path, clock })).status, "whole", "damage after a start of the repaired directory");
  return report.status;
}

/** Writes a directory in one or two runs of a server, and an older state beside it. */
async function fill(path: string, name: string, { seed, shape, ending, backsUp = false }) {
  const random = createSeededRandom(seed).fork("history");
  const history = new History(name, random);
  const live = `${path}-live`;
  const runs = 1 + random.integer(2);
  let owed: Confirmed[] = [];
  for (let run = 1; run <= runs; run++) {
    if (run > 1) renameSync(path, live);
    const end = run === runs ? ending : ["stopped", "crashed"][random.integer(2)];
    {
      await using server = await serve(live, shape);
      if (run === 1) await history.begin(server.client);
      await history.work(server.client);
      if (run === 1 || random.integer(2) === 0) await copyAsCrashed(live, `${path}-older`);
      if (backsUp && run === 1) await server.cluster.backUp(`${path}-backup`);
      await history.work(server.client);
      owed = [...history.confirmed];
      if (end !== "stopped") await copyAsCrashed(live, path);
      if (end === "copied while running")
        await copySlowly(live, path, random, () => history.send(server.client, TOPICS[0]));
    }
    if (end === "stopped") renameSync(live, path);
    else rmSync(live, { recursive: true });
  }
  return { history, owed };
}

async function copySlowly(from: string, to: string, random: Random, work: () => Promise<void>) {
  rmSync(to, { recursive: true });
  const names = filesBelow(from);
  if (random.integer(2) === 0) names.reverse();
  for (const name of [...names.splice(random.integer(names.length)), ...names]) {
    copyFile(name, from, to);
    if (random.integer(5) === 0) await work();
  }
}

/** Returns whether the journal beside a damaged entry log reaches further back than a start verifies. */
async function hasLongJournal(path: string, hit: string[]) {
  for (const bookie of hit.flatMap((name) => /^(.*)\/entry-logs\//.exec(name)?.[1] ?? [])) {
    const name = hit.includes(`${bookie}/checkpoint`) ? "checkpoint.copy" : "checkpoint";
    const { mark } = await readCheckpoint(createReadOnlyDisk(join(path, bookie)), name);
    if (mark.offset > LATEST_BYTES_MAX) return true;
  }
  return false;
}

function isLost({ topic, ledgerId, entryId }: Confirmed, { topics }: CheckReport) {
  return (topics.find((found) => found.topic === topic)?.lost ?? []).some(
    (loss) => loss.ledgerId === ledgerId && loss.firstEntryId <= entryId && entryId <= (loss.lastEntryId ?? entryId),
  );
}

/** Checks that no file has a message that counts as lost. That holds if an accident changes only whole files. */
function rejectIntactLosses(path: string, report: CheckReport, { owed }) {
  const lost = owed.filter((message) => isLost(message, report));
  for (const name of filesBelow(path).filter((name) => /entry-logs|\.journal$/.test(name))) {
    const bytes = readFileSync(join(path, name));
    const intact = lost.filter(({ text }) => bytes.includes(text));
    assert.equal(intact.length, 0, `${name} has ${intact.length} messages that count as lost`);
  }
}

/** Starts the damaged directory as an operator would who knows nothing yet. It must serve the topics without a loss. */
async function startAndStop(path: string, shape, report: CheckReport, { owed }, story: string[]) {
  const before = fingerprint(path);
  await using server = await serve(path, shape).catch((error) => void assert.ok(error instanceof StorageError, error));
  story.push(server === undefined ? "start refused" : "started");
  if (server === undefined) {
    assert.notEqual(report.status, "whole", "a whole directory does not start");
    return assert.equal(fingerprint(path), before, "a refused start has changed a file");
  }
  if (server.cluster.unstartedBookies.length > 0) return;
  for (const { topic } of report.topics.filter(({ topic, status }) => status !== "lost" && TOPICS.includes(topic))) {
    const texts = owed.filter((message) => message.topic === topic).map(({ text }) => text);
    assert.deepEqual((await readAll(server.client, topic)).slice(0, texts.length), texts, `${topic} before the repair`);
  }
}

async function repair(path: string, report: CheckReport, random: Random) {
  if (report.status !== "lost" || random.integer(2) === 0) {
    const { before, after } = await repairFolder({ path, clock, acceptLoss: false });
    const lossesOf = ({ topics }) => topics.flatMap(({ lost }) => lost);
    assert.deepEqual(lossesOf(after), lossesOf(before), "a repair without consent has changed the losses");
    if (report.status !== "lost") return assert.equal(after.status, "whole", JSON.stringify(after));
  }
  const { after } = await repairFolder({ path, clock, acceptLoss: true });
  assert.equal(after.status, "whole", JSON.stringify(after));
}

/** Checks that exactly the reported messages are missing, and that each topic takes and delivers a new one. */
async function compare(path: string, shape, { history, owed }, report: CheckReport) {
  const { topics, lostMetadataChanges } = report;
  await using server = await serve(path, shape);
  const { client } = server;
  for (const topic of TOPICS) {
    const losses = topics.find((found) => found.topic === topic)?.lost ?? [];
    const read = await readAll(client, topic);
    // Lost changes of the metadata cover the ledgers after the last one that it knows.
    const known = [
      ...losses.filter(({ of }) => of === "messages"),
      ...history.confirmed.filter(({ text }) => read.includes(text)),
    ];
    const isUnlisted = ({ ledgerId }) => lostMetadataChanges > 0 && known.every((other) => other.ledgerId < ledgerId);
    // A copy of a running server may or may not have the messages that were sent meanwhile.
    const expected = history.confirmed
      .filter((message) => message.topic === topic && !isLost(message, report) && !isUnlisted(message))
      .filter((message) => owed.includes(message) || read.includes(message.text))
      .map(({ text }) => text);
    assert.deepEqual(read, expected, `${topic} has ${read.length} messages, not the expected ${expected.length}`);
    await client.send(topic, "new");
    await using consumer = await client.subscribe({ topic, subscription: "work" });
    const received = [];
    while (received.at(-1) !== "new") received.push((await consumer.receive(20_000)).text());
    const open = (texts) => texts.filter((text) => !history.acknowledged.has(text));
    assert.deepEqual(open(received), [...open(expected), "new"], `the subscription of ${topic}`);
  }
}

async function readAll(client, topic: string): Promise<string[]> {
  await using reader = await client.createReader({ topic, startMessageId: MessageId.earliest });
  const texts = [];
  while (await reader.hasMessageAvailable()) texts.push((await reader.readNext(20_000)).text());
  return texts;
}
