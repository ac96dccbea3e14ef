import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { platform, tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { crc32c } from "@pulsewire/protocol";
import { isWindows } from "@pulsewire/runtime/node";
import { shellQuoted } from "@pulsewire/workbench/shell-quoted";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { startRunningCluster } from "../running-cluster.ts";
import { openLevel } from "./level-database.ts";
import { withPath } from "./path-errors.ts";

let root: string;
let dataDir: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "pulsewire-refusal-"));
  dataDir = join(root, "data");
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

const start = (settings = {}) =>
  startRunningCluster({ dataDir, bookies: 1, settings: { diskReserveMb: 1, ...settings }, onError: () => undefined });

describe("a refused start", () => {
  it.each(["FORMAT", "bookies/0/VERSION", "metadata/CURRENT"])("without %s names the check", async (name) => {
    await (await start()).close();
    rmSync(join(dataDir, name));
    const { message } = await start().catch((error) => error);
    expect(message).toContain(`pulsewire check ${shellQuoted(dataDir)}`);
    expect(message).not.toContain("empty folder");
  });

  it.each(["FORMAT", "bookies/0/VERSION"])("calls %s damaged if it has no object", async (name) => {
    await (await start()).close();
    writeFileSync(join(dataDir, name), "null");
    await expect(start()).rejects.toThrow(`${name} is damaged`);
  });

  it("in another program's folder advises an empty one", async () => {
    mkdirSync(join(dataDir, "metadata"), { recursive: true });
    await expect(start()).rejects.toThrow(/but no FORMAT\. Use an empty folder$/);
  });

  // Tests can run as root, whom no permission stops.
  it
    .skipIf(isWindows())
    .each([
      (path: string) => Object.assign(new Error("EACCES: permission denied, open"), { path }),
      (path: string) =>
        new Error("Database failed to open", { cause: new Error(`IO error: ${path}: Permission denied`) }),
    ])("names the owner if a permission is missing (%#)", async (errorAt) => {
    const opening = withPath(tmpdir(), () => Promise.reject(errorAt(join(root, "LOCK"))));
    await expect(opening).rejects.toThrow(`${root} belongs to ${platform() === "linux" ? userInfo().username : ""}`);
  });
});

describe("a deleted data directory", () => {
  it.each([
    ["itself", () => [dataDir], []],
    [
      "all but .gitkeep",
      () => readdirSync(dataDir).flatMap((name) => (name[0] === "." ? [] : join(dataDir, name))),
      ["data", join("data", ".gitkeep")],
    ],
  ])("is not created again by its running server: %s", async (_, pathsOf, left) => {
    mkdirSync(dataDir);
    writeFileSync(join(dataDir, ".gitkeep"), "");
    const cluster = await start({ diskReserveMb: 0 });
    // A file that is being opened at the very moment of the deletion can come back, so wait until the marks of the
    // journal's end are open. A mark has a second record only then.
    let ledgerId = 100;
    const haveOpened = async () => {
      await cluster.bookies[0]?.folder?.storage.fence(ledgerId++);
      const sizes = ["bookies/0.end", "bookie-0.end"].map(
        (name) => statSync(join(dataDir, name), { throwIfNoEntry: false })?.size,
      );
      return sizes.every((size) => size > 20);
    };
    await expect.poll(haveOpened, { timeout: 20_000 }).toBe(true);
    for (const path of pathsOf()) rmSync(path, { recursive: true });
    // The failed checkpoint also makes the reserve adjust itself.
    await cluster.admin.resources.tenants.create("mine", { adminRoles: [], allowedClusters: ["standalone"] });
    await cluster.bookies[0]?.folder?.storage.fence(99);
    await cluster.bookies[0]?.folder?.storage.cleanUp();
    await expect(cluster.addBookie()).rejects.toThrow("has been deleted");
    await cluster.close();
    expect(readdirSync(root, { recursive: true })).toEqual(left);
    await (await start()).close();
  });

  it.each(["deleted", "moved"])("that is %s does not lose its replacement to its running server", async (how) => {
    const old = await start({ diskReserveMb: 0 });
    if (how === "deleted") rmSync(dataDir, { recursive: true, maxRetries: 5 });
    else renameSync(dataDir, join(root, "moved"));
    const other = join(root, "other");
    await (await startRunningCluster({ dataDir: other, bookies: 1, settings: { diskReserveMb: 0 } })).close();
    rmSync(dataDir, { recursive: true, force: true });
    renameSync(other, dataDir);
    const files = () =>
      readdirSync(dataDir, { recursive: true }).map((name) => {
        const path = join(dataDir, name);
        return [name, statSync(path).isFile() && crc32c(readFileSync(path))];
      });
    const before = files();
    await Promise.allSettled([old.bookies[0]?.folder?.storage.fence(99)]);
    await old.bookies[0]?.folder?.storage.cleanUp();
    await expect(old.addBookie()).rejects.toThrow("has been deleted");
    await old.close();
    expect(files()).toEqual(before);
  });

  it("is not created again by a database that is opened after a failure", async () => {
    const level = await openLevel(join(dataDir, "metadata"), "utf8");
    await level.close();
    rmSync(dataDir, { recursive: true });
    await expect(level.open()).rejects.toThrow("has been deleted");
    expect(readdirSync(root)).toEqual([]);
  });
});
