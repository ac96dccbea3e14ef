import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { useCompileCache } from "./compile-cache.ts";

const require = createRequire(import.meta.url);
let home: string;
let cache: string;

beforeEach(() => {
  home = realpathSync(mkdtempSync(join(tmpdir(), "pulsewire-cache-")));
  cache = join(home, ".cache", "pulsewire", "compile-cache");
  writeModule("one");
});

afterEach(() => rmSync(home, { recursive: true }));

function writeModule(word: string): void {
  writeFileSync(join(home, "a.cjs"), `exports.word = () => "${word} " + require("node:path").basename(__filename);`);
}

/** Loads and runs the module as a start of the command line does. */
function start(env: NodeJS.ProcessEnv = {}): string {
  const file = join(home, "a.cjs");
  const store = useCompileCache(home, { HOME: home, ...env });
  try {
    return (require(file) as { word(): string }).word();
  } finally {
    store();
    delete require.cache[file];
  }
}

const cached = (): string => join(cache, readdirSync(cache)[0] as string);

describe.skipIf(process.platform === "win32")("the compile cache", () => {
  it("stores a module once, in files that only the user can access", () => {
    expect(start()).toBe("one a.cjs");
    const { ino, mode } = statSync(cached());
    expect([statSync(cache).mode & 0o777, mode & 0o777]).toEqual([0o700, 0o600]);
    expect(start()).toBe("one a.cjs");
    expect([readdirSync(cache).length, statSync(cached()).ino]).toEqual([1, ino]);
  });

  it("runs the new text of a changed module of the same length", () => {
    start();
    writeModule("two");
    expect(start()).toBe("two a.cjs");
  });

  it.each<[string, (file: string) => void]>([
    ["is empty", (file) => writeFileSync(file, "")],
    ["is cut short", (file) => writeFileSync(file, readFileSync(file).subarray(0, -8))],
    ["has changed", (file) => writeFileSync(file, readFileSync(file, "latin1").replace("one", "two"), "latin1")],
    ["other users can write", (file) => chmodSync(file, 0o666)],
  ])("replaces a file that %s", (_, damage) => {
    start();
    damage(cached());
    const { ino } = statSync(cached());
    expect(start()).toBe("one a.cjs");
    expect(statSync(cached()).ino).not.toBe(ino);
  });

  it("deletes the oldest files", () => {
    mkdirSync(cache, { recursive: true, mode: 0o700 });
    for (let i = 0; i < 400; i++) writeFileSync(join(cache, `old-${i}`), "");
    utimesSync(join(cache, "old-7"), 1, 1);
    start();
    expect(readdirSync(cache)).toHaveLength(400);
    expect(readdirSync(cache)).not.toContain("old-7");
  });

  it("prefers XDG_CACHE_HOME", () => {
    start({ XDG_CACHE_HOME: home });
    expect(readdirSync(home).sort()).toEqual(["a.cjs", "pulsewire"]);
  });

  it.each([{ NODE_DISABLE_COMPILE_CACHE: "1" }, { HOME: "" }, { HOME: "." }])("stores nothing with %j", (env) => {
    expect(start(env)).toBe("one a.cjs");
    expect(readdirSync(home)).toEqual(["a.cjs"]);
  });

  it("stores nothing in a shared home folder", () => {
    chmodSync(home, 0o1777);
    expect(start()).toBe("one a.cjs");
    expect(readdirSync(home)).toEqual(["a.cjs"]);
  });

  it("stores nothing in a folder that other users can access", () => {
    mkdirSync(cache, { recursive: true });
    chmodSync(cache, 0o777);
    expect(start()).toBe("one a.cjs");
    expect(readdirSync(cache)).toEqual([]);
  });

  it("runs the module if the folder cannot be created", () => {
    writeFileSync(join(home, ".cache"), "");
    expect(start()).toBe("one a.cjs");
  });
});
