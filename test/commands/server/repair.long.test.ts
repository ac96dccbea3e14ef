import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  watch,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MessageId, PulsarClient } from "@pulsewire/client";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import { filesBelow, fingerprint } from "../../failures/accidents/files.ts";
import { copyAsCrashed, serve } from "../../failures/accidents/history.ts";
import { killAll, spawnCli } from "../../support/spawn-cli.ts";

const TOPIC = "persistent://public/default/orders";
const TEXTS = Array.from({ length: 20 }, (_, i) => `order-${i};`);
const ALL_BUT_7 = TEXTS.toSpliced(7, 1);
const LOG = "entry-logs/0000000001.log";
const JOURNAL = "journal/0000000001.journal";

let root: string;
let data: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "pulsewire-repair-"));
  data = join(root, "data");
});
afterEach(async () => {
  await killAll();
  rmSync(root, { recursive: true, force: true });
});

const start = (bookies, folder = data, settings = {}) =>
  serve(folder, { bookies, settings: { diskReserveMb: 0, ...settings } });

/** Returns the ledger of the messages. */
async function store(bookies, { crashed = false, settings = {} } = {}) {
  const folder = crashed ? `${data}-live` : data;
  await using server = await start(bookies, folder, settings);
  await (await server.client.subscribe({ topic: TOPIC, subscription: "keep" })).close();
  const ids = [];
  for (const text of TEXTS) ids.push(await server.client.send(TOPIC, text));
  if (crashed) await copyAsCrashed(folder, data);
  return Number(ids[0].ledgerId);
}

async function read(bookies, folder = data, settings = {}) {
  await using server = await start(bookies, folder, settings);
  const reader = await server.client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  const texts = [];
  while (await reader.hasMessageAvailable()) texts.push((await reader.readNext()).text());
  return texts;
}

const fileOf = (bookie, name = LOG, folder = data) => join(folder, "bookies", `${bookie}`, name);

/** Changes one bit of a message, or of the head of its record. */
function spoil(path, message, part = "payload") {
  const bytes = readFileSync(path);
  const at = bytes.indexOf(TEXTS[message]);
  bytes[part === "payload" ? at : bytes.lastIndexOf("PWRE", at) + 10] ^= 1;
  writeFileSync(path, bytes);
  return bytes;
}

const codeOf = async (...args) => (await runCli(...args))[0];

describe("check and repair", () => {
  it("change nothing in a whole directory", async () => {
    await store(3, { crashed: true });
    const before = fingerprint(data);
    for (const command of ["check", "repair"]) {
      expect(await runCli(command, data)).toEqual([0, expect.stringMatching(/orders .*whole.* 20 .*is whole\.$/s)]);
    }
    expect(fingerprint(data)).toBe(before);
  });

  it("heal each bookie from the others, and save the damaged files", async () => {
    await store(3);
    const damaged = [0, 1, 2].map((bookie) => spoil(fileOf(bookie), bookie));
    const [code, text] = await runCli("check", data);
    expect([code, text]).toEqual([3, expect.stringContaining(`\`pulsewire repair ${data}\``)]);
    expect(text).not.toContain("journal");
    expect(await runCli("repair", data)).toEqual([0, expect.stringContaining("Healed 3 entries")]);
    const aside = join(data, "damaged");
    expect(filesBelow(aside).map((name) => readFileSync(join(aside, name)))).toEqual(damaged);
    expect(existsSync(fileOf(0))).toBe(false);
    for (const bookie of [1, 2]) rmSync(fileOf(bookie, ""), { recursive: true });
    expect(await read(3)).toEqual(TEXTS);
  });

  it.each(["payload", "head"])("give up only the message with a damaged %s, and only with consent", async (part) => {
    const ledgerId = await store(1);
    for (const name of [LOG, JOURNAL]) spoil(fileOf(0, name), 7, part);
    const [code, json] = await runCli("check", data, "--json");
    expect(code).toBe(4);
    const lost = [{ of: "messages", ledgerId, firstEntryId: 7, lastEntryId: 7 }];
    expect(JSON.parse(json).topics).toContainEqual({
      topic: TOPIC,
      status: "lost",
      intactEntries: 19,
      healableEntries: 0,
      lost,
      givenUp: [],
    });
    expect(await runCli("repair", data)).toEqual([
      4,
      expect.stringContaining(`Lost:\n  ${TOPIC}: message ${ledgerId}:7\n`),
    ]);
    const givenUp = expect.stringContaining(`Given up:\n  ${TOPIC}: message ${ledgerId}:7\n`);
    for (let run = 0; run < 2; run++) expect(await runCli("repair", data, "--accept-loss")).toEqual([0, givenUp]);
    expect(await read(1)).toEqual(ALL_BUT_7);
  });

  const damageTo = {
    "a payload": (path) => spoil(path, 7),
    "a head": (path) => spoil(path, 7, "head"),
    "the end": (path) => truncateSync(path, 500),
    all: (path) => rmSync(path),
  };

  it.each(Object.keys(damageTo).flatMap((part) => [1, 3].map((bookies) => [part, bookies])))(
    "restore %s of the entry logs of %i bookies from a journal",
    async (part, bookies) => {
      await store(bookies);
      for (let bookie = 0; bookie < bookies; bookie++) damageTo[part](fileOf(bookie));
      for (let bookie = 1; bookie < bookies; bookie++) spoil(fileOf(bookie, JOURNAL), 7);
      // The search continues after a damaged record, which nothing needs here.
      if (part.startsWith("a ")) spoil(fileOf(0, JOURNAL), 3, "head");
      const before = fingerprint(data);
      expect(await runCli("check", data)).toEqual([3, expect.stringContaining(`${fileOf(0)}: `)]);
      expect(fingerprint(data)).toBe(before);
      expect([await codeOf("repair", data, "--accept-loss"), await codeOf("check", data)]).toEqual([0, 0]);
      // Leaves only the last bookie, whose own journal lacks a message.
      for (let bookie = 0; bookie < bookies - 1; bookie++) rmSync(fileOf(bookie, ""), { recursive: true });
      expect(await read(bookies)).toEqual(TEXTS);
    },
  );

  it.each(Object.keys(damageTo))("are not needed for %s of an entry log, which a start restores", async (part) => {
    await store(1);
    damageTo[part](fileOf(0));
    for (let run = 0; run < 2; run++) expect(await read(1)).toEqual(TEXTS);
    expect(await codeOf("check", data)).toBe(0);
  });

  it("restore an entry from the journal that is further back than a start looks", async () => {
    {
      await using server = await start(1, `${data}-live`, { dbStorage_writeCacheMaxSizeMb: 4 });
      await (await server.client.subscribe({ topic: TOPIC, subscription: "keep" })).close();
      for (const text of [...TEXTS, "x".repeat(3_000_000), "last"]) await server.client.send(TOPIC, text);
      await expect
        .poll(() => readFileSync(join(`${data}-live`, "bookies/0/checkpoint.copy"), "utf8"))
        .toContain("logId");
      await copyAsCrashed(`${data}-live`, data);
    }
    spoil(fileOf(0), 7);
    expect([await codeOf("check", data), await codeOf("repair", data)]).toEqual([3, 0]);
    expect((await read(1)).slice(0, TEXTS.length)).toEqual(TEXTS);
  });

  it("name the variable for temporary files if its folder is missing", async () => {
    await store(1);
    vi.stubEnv("TMPDIR", join(root, "missing"));
    const result = await runCli("check", data).finally(() => vi.unstubAllEnvs());
    expect(result).toEqual([1, expect.stringContaining("Set TMPDIR")]);
  });

  it.each(["FORMAT", "bookies/0/VERSION", "bookies/0/checkpoint", "bookies/0/index"])(
    "restore %s without another bookie",
    async (name) => {
      await store(1, { crashed: true });
      rmSync(join(data, name), { recursive: true });
      expect([await codeOf("check", data), await codeOf("repair", data)]).toEqual([3, 0]);
      expect(await read(1)).toEqual(TEXTS);
    },
  );

  it("heal a bookie whose journal is in a separate directory", async () => {
    const settings = { journalDirectory: join(root, "fast") };
    await store(3, { settings });
    rmSync(fileOf(1, JOURNAL, join(root, "fast/pulsewire-standalone")));
    rmSync(fileOf(1));
    renameSync(join(root, "fast"), join(root, "moved"));
    expect(await runCli("check", data)).toEqual([1, expect.stringContaining("pass --journal-directory")]);
    const flag = ["--journal-directory", join(root, "moved")];
    expect([await codeOf("check", data, ...flag), await codeOf("repair", data, ...flag)]).toEqual([3, 0]);
    expect(await read(3, data, { journalDirectory: flag[1] })).toEqual(TEXTS);
  });

  it("leave swapped folders alone, and say where they belong", async () => {
    await store(3, { crashed: true });
    for (const [from, to] of [
      [0, 9],
      [1, 0],
      [9, 1],
    ])
      renameSync(fileOf(from, ""), fileOf(to, ""));
    const before = fingerprint(data);
    expect(await runCli("repair", data, "--accept-loss")).toEqual([
      1,
      expect.stringContaining("bookies/0 belongs in bookies/1, bookies/1 belongs in bookies/0"),
    ]);
    expect(fingerprint(data)).toBe(before);
  });

  it("are not needed after a start that was refused for swapped folders", async () => {
    await store(2);
    const swap = () => {
      renameSync(fileOf(0, ""), join(root, "aside"));
      renameSync(fileOf(1, ""), fileOf(0, ""));
      renameSync(join(root, "aside"), fileOf(1, ""));
    };
    swap();
    const before = fingerprint(data);
    await expect(start(2)).rejects.toThrow("bookies/0 belongs to bookie 127.0.0.1:3182");
    expect(fingerprint(data)).toBe(before);
    swap();
    expect(await read(2)).toEqual(TEXTS);
  });

  it("say that a loss can abort a transaction", async () => {
    {
      await using server = await start(1, data, { transactionCoordinatorEnabled: true });
      await using client = new PulsarClient({ serviceUrl: server.cluster.serviceUrl });
      await client.subscribe({ topic: TOPIC, subscription: "keep" });
      const transaction = await client.newTransaction();
      await client.send(TOPIC, TEXTS[7], { transaction });
      await transaction.commit();
    }
    for (const name of [LOG, JOURNAL]) spoil(fileOf(0, name), 7);
    expect(await runCli("check", data)).toEqual([4, expect.stringContaining("any transaction whose commit")]);
  });

  it("make deletion wait after giving up a change of the metadata, which can be a retention policy", async () => {
    {
      await using server = await start(1, `${data}-live`);
      await server.client.send(TOPIC, "kept by a policy");
      await runCli(
        "admin",
        "--admin-url",
        server.cluster.adminUrl,
        ..."namespaces set-retention public/default -t -1 -s -1".split(" "),
      );
      await copyAsCrashed(`${data}-live`, data);
    }
    const log = join(
      data,
      filesBelow(data).find((name) => /^metadata.*\.log$/.test(name)),
    );
    truncateSync(log, readFileSync(log).lastIndexOf("retention"));
    expect([await codeOf("repair", data), await codeOf("repair", data, "--accept-loss")]).toEqual([4, 0]);
    using warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
    await using _server = await start(1);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining(`Would delete from ${TOPIC}`));
  });

  it("do not advise a copy to claim the journals of its original", async () => {
    const settings = { journalDirectory: join(root, "fast") };
    await store(1, { settings });
    cpSync(data, join(root, "copy"), { recursive: true });
    await read(1, data, settings);
    const [code, text] = await runCli("check", join(root, "copy"));
    expect([code, text.includes("create the empty file")]).toEqual([1, false]);
  });

  it("ask for a backup if the metadata is damaged", async () => {
    await store(3);
    rmSync(join(data, "metadata/CURRENT"));
    const before = fingerprint(data);
    expect(await runCli("repair", data, "--accept-loss")).toEqual([4, expect.stringContaining("restore a backup")]);
    expect(fingerprint(data)).toBe(before);
  });

  it.each(["check", "repair"])("%s rejects a folder that is in use, missing, or something else", async (command) => {
    await using _server = await start(1);
    mkdirSync(join(root, "empty"));
    expect(await runCli(command, data)).toEqual([1, expect.stringContaining("is in use")]);
    expect(await runCli(command, join(root, "none"))).toEqual([1, expect.stringContaining("does not exist")]);
    expect(await runCli(command, join(root, "empty"))).toEqual([1, expect.stringContaining("is not a data directory")]);
    expect(await runCli(command, root)).toEqual([1, expect.stringContaining(`Did you mean ${data}?`)]);
  });

  it("finish a repair that was killed", { timeout: 600_000 }, async () => {
    await store(3);
    for (const bookie of [0, 1]) for (const message of [7, bookie]) spoil(fileOf(bookie), message);
    rmSync(fileOf(2));
    // Only the first bookie's journal keeps message 0.
    for (const bookie of [0, 1, 2]) spoil(fileOf(bookie, JOURNAL), 7);
    for (const path of [fileOf(1), fileOf(1, JOURNAL), fileOf(2, JOURNAL)]) spoil(path, 0);
    let kills = 0;
    for (let changes = 1; ; changes += 13) {
      const copy = join(root, `killed-${changes}`);
      cpSync(data, copy, { recursive: true });
      const repair = spawnCli("repair", copy, "--accept-loss");
      let seen = 0;
      const watchers = [0, 1, 2].map((bookie) =>
        watch(fileOf(bookie, "", copy), () => ++seen === changes && repair.stop("SIGKILL")),
      );
      const code = await repair.exit;
      for (const watcher of watchers) watcher.close();
      expect(await runCli("repair", copy, "--accept-loss")).toEqual([
        0,
        expect.stringMatching(/Given up:\n.*message \d+:7\n\n/),
      ]);
      expect(await read(3, copy)).toEqual(ALL_BUT_7);
      if (code !== "SIGKILL") break;
      kills++;
    }
    expect(kills).toBeGreaterThan(0);
  });
});

describe("a file that is put back after two starts", () => {
  const accidents = { deleted: (path) => rmSync(path), cut: (path) => truncateSync(path, 500) };

  it.each([LOG, JOURNAL].flatMap((name) => Object.keys(accidents).map((kind) => [name, kind])))(
    "counts again: %s, %s",
    async (name, kind) => {
      await store(1, { crashed: name === JOURNAL });
      // A start deletes the journal, which would replace the log.
      if (name === LOG) await read(1);
      const intact = readFileSync(fileOf(0, name));
      accidents[kind](fileOf(0, name));
      for (let run = 0; run < 2; run++) {
        await using server = await start(1);
        await (await server.client.subscribe({ topic: "other", subscription: "keep" })).close();
        await server.client.send("other", "meanwhile");
      }
      expect(await runCli("repair", data)).toEqual([4, expect.stringContaining(name)]);
      writeFileSync(fileOf(0, name), intact);
      expect(await read(1)).toEqual(TEXTS);
      expect(await runCli("check", data)).toEqual([0, expect.stringMatching(/other .*whole.* 2 /)]);
    },
  );
});

describe("a backup", () => {
  async function backUp(bookies, accident = () => undefined) {
    await using server = await start(bookies);
    accident();
    return await runCli("backup", join(root, "backup"), "--admin-url", server.cluster.adminUrl);
  }
  const restore = () => runCli("restore", join(root, "backup"), join(root, "restored"));

  it("takes an intact copy of each entry, also without a bookie that cannot start", async () => {
    await store(3);
    writeFileSync(fileOf(2, "VERSION"), "{");
    spoil(fileOf(1), 0);
    expect((await backUp(3, () => truncateSync(fileOf(0), 1000)))[0]).toBe(0);
    expect(await codeOf("check", join(root, "backup"))).toBe(0);
    await restore();
    expect(await codeOf("check", join(root, "restored"))).toBe(0);
    expect(await read(3, join(root, "restored"))).toEqual(TEXTS);
  });

  it("fails for an entry without a copy, names its topic, and saves the rest", async () => {
    await store(1);
    for (const name of [LOG, JOURNAL]) spoil(fileOf(0, name), 7);
    expect(await backUp(1)).toEqual([1, expect.stringContaining(`${TOPIC} had lost data`)]);
    expect(await codeOf("check", join(root, "backup"))).toBe(4);
    expect(await restore()).toEqual([0, expect.stringContaining(`${TOPIC} had lost data`)]);
    expect(await codeOf("repair", join(root, "restored"), "--accept-loss")).toBe(0);
    expect(await read(1, join(root, "restored"))).toEqual(ALL_BUT_7);
  });

  it("is not changed by a repair while files can still come back", async () => {
    await store(1);
    await backUp(1);
    const backup = join(root, "backup");
    renameSync(join(backup, "data/bookies"), join(root, "aside"));
    expect(await codeOf("repair", backup)).toBe(4);
    renameSync(join(root, "aside"), join(backup, "data/bookies"));
    await restore();
    expect(await read(1, join(root, "restored"))).toEqual(TEXTS);
  });

  it.each([
    ["FORMAT", (backup) => rmSync(join(backup, "data/FORMAT"))],
    ["its list of files", (backup) => truncateSync(join(backup, "BACKUP"), 99)],
    [
      "a whole bookie",
      (backup) => ["2", "2.end"].map((name) => rmSync(join(backup, "data/bookies", name), { recursive: true })),
    ],
  ])("gets %s back from a repair", async (_, accident) => {
    await store(3);
    await backUp(3);
    const backup = join(root, "backup");
    accident(backup);
    expect([await codeOf("check", backup), await codeOf("repair", backup), (await restore())[0]]).toEqual([3, 0, 0]);
    for (const bookie of [0, 1]) rmSync(fileOf(bookie, "", join(root, "restored")), { recursive: true });
    expect(await read(3, join(root, "restored"))).toEqual(TEXTS);
  });

  it("loses no later message if its index is copied over that of the directory", async () => {
    await store(1);
    await backUp(1);
    const later = ["second run", "third run"];
    for (const text of later) {
      await using server = await start(1);
      await server.client.send(TOPIC, text);
    }
    cpSync(fileOf(0, "index", join(root, "backup/data")), fileOf(0, "index"), { recursive: true });
    cpSync(data, join(root, "started"), { recursive: true });
    expect([await codeOf("check", data), await codeOf("repair", data)]).toEqual([3, 0]);
    for (const folder of [data, join(root, "started")]) expect(await read(1, folder)).toEqual([...TEXTS, ...later]);
  });

  it("tells the server's health about a loss", async () => {
    await store(1);
    for (const name of [LOG, JOURNAL]) spoil(fileOf(0, name), 7);
    await using server = await start(1);
    await expect(server.cluster.backUp(join(root, "backup"))).rejects.toMatchObject({ code: "Corrupt" });
    await expect.poll(async () => (await runCli("health", "--admin-url", server.cluster.adminUrl))[1]).toContain(TOPIC);
  });

  it("can be restored after a repair of its own damage", async () => {
    await store(3);
    await backUp(3);
    const backup = join(root, "backup");
    spoil(
      join(
        backup,
        filesBelow(backup).find((name) => name.includes("entry-logs")),
      ),
      7,
    );
    expect((await restore())[0]).toBe(1);
    expect([await codeOf("check", backup), await codeOf("repair", backup), await codeOf("check", backup)]).toEqual([
      3, 0, 0,
    ]);
    await restore();
    expect(await read(3, join(root, "restored"))).toEqual(TEXTS);
  });
});
