import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runSync } from "../program.ts";
import { changedLines, unreachedLines } from "./changed-lines.ts";

const TEN = Array.from({ length: 10 }, (_, index) => `export const line${index + 1} = true;\n`).join("");

function repositoryWith(files) {
  const cwd = mkdtempSync(join(tmpdir(), "pulsewire-mutants-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const git = (...words) => runSync("git", ["-c", "user.name=a", "-c", "user.email=a@a", ...words], { cwd });
  const write = (texts) => {
    for (const [file, text] of Object.entries(texts)) {
      mkdirSync(dirname(join(cwd, file)), { recursive: true });
      writeFileSync(join(cwd, file), text);
    }
  };
  write(files);
  git("init", "--quiet");
  git("add", ".");
  git("commit", "--quiet", "--no-gpg-sign", "--no-verify", "--message", "first");
  return { cwd, git, write };
}

it("finds the changed lines of sources, also in moved and untracked files", () => {
  const { cwd, git, write } = repositoryWith({ "packages/a/src/old.ts": TEN, "protocol/src/short.ts": "a;\nb;\n" });
  git("mv", "packages/a/src/old.ts", "packages/a/src/moved.ts");
  write({
    "packages/a/src/moved.ts": `${TEN.replace("line3 = true", "line3 = false")}x;\ny;\n`,
    "protocol/src/short.ts": "a;\n",
    "packages/a/src/new.ts": "a;\nb;",
    "packages/a/src/new.test.ts": "a;",
    "packages/a/src/new-fixture.ts": "a;",
    "packages/console/src/page.ts": "a;",
  });
  const lines = [...changedLines("HEAD", cwd)].map(([file, numbers]) => [file, [...numbers]]);
  expect(lines).toEqual([
    ["packages/a/src/moved.ts", [3, 11, 12]],
    ["packages/a/src/new.ts", [1, 2]],
  ]);
  expect(changedLines("--no-such-commit", cwd)).toBeUndefined();
});

it("counts the code inside a block that no test enters, but not its condition", () => {
  const condition = { line: 4, from: "isLate" };
  const block = { line: 4, from: "{\n  // A comment.\n  cancel();\n\n  return;\n}" };
  const other = { line: 12, from: "a > b" };
  expect([...unreachedLines([condition, block, other], (mutant) => mutant === condition)]).toEqual([6, 8, 12]);
});
