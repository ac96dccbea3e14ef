import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { root } from "./bundle.ts";
import { startProgram } from "./program.ts";

/** Runs a copy of `.ci/run` that finds only the given programs, which are shell scripts. Returns its lines. */
async function runWith(programs: Readonly<Record<string, string>>, settings = {}): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-ci-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const bin = join(folder, "bin");
  mkdirSync(bin);
  for (const [name, code] of Object.entries(programs)) {
    writeFileSync(join(bin, name), `#!/bin/sh\n${code}\n`, { mode: 0o755 });
  }
  cpSync(join(root, ".ci"), join(folder, ".ci"), { recursive: true });
  const variables = Object.entries({ PATH: bin, HOME: folder, ...settings }).map((pair) => pair.join("="));
  const args = ["-i", ...variables, "/bin/bash", "--norc", join(folder, ".ci", "run")];
  const gate = startProgram("env", args, { errors: "pipe" });
  const status = await gate.exit;
  const { stdout, stderr } = gate;
  const lines = stdout.trimEnd().split("\n");
  expect({ status, stderr, last: lines.at(-1) }).toEqual({ status: 1, stderr: "", last: "0 passed, 1 failed" });
  return lines;
}

describe.runIf(process.platform === "linux")(".ci/run", () => {
  it("names all that a machine without any program lacks", async () => {
    const lines = await runWith({});
    for (const problem of [
      /Basic programs are missing: .*mktemp/,
      /Node is missing\. Install/,
      /Java is missing\. Install/,
      /Maven is missing.* Install/,
      /micromamba is missing\. Install/,
      /not a git checkout/,
      /so is apt-get\. Install .*util-linux/,
    ]) {
      expect(lines).toContainEqual(expect.stringMatching(problem));
    }
  });

  it.each([
    [{ node: "echo v26.11.3" }, "Node 26.11 is too old"],
    [{ node: "echo v25.9.0" }, "Node 25.9 is too old"],
    [{ node: "echo v26.12.0" }, "npm is missing"],
    [{ javac: "echo javac 1.8.0_402 >&2" }, "Java 1.8.0 is too old"],
    [{ javac: "echo javac 21.0.4" }, "Java 21.0.4 is too old"],
    [{ javac: "echo javac 24" }, "Java 24 is too old"],
    [{ mvn: "echo Apache Maven 3.9.11" }, "Maven 3.9 is too old"],
    [{ unshare: "exit 1" }, "User namespaces are not allowed"],
  ])("with the programs %j says: %s", async (programs, problem) => {
    expect(await runWith(programs)).toContainEqual(expect.stringContaining(problem));
  });

  it.each([
    ["the oldest supported versions", "v26.12.0", "25", "3.10.0"],
    ["later updates", "v26.15.1", "25.0.2", "3.11.1"],
    ["later major versions", "v27.0.0", "26-ea", "4.0.0-rc-5"],
  ])("accepts %s of Node, Java and Maven", async (_, node, java, maven) => {
    const programs = { node: `echo ${node}`, npm: "", javac: `echo javac ${java}`, mvn: `echo Apache Maven ${maven}` };
    expect((await runWith(programs)).filter((line) => /Node|Java|Maven/.test(line))).toEqual([]);
  });

  it("asks for Node's C headers, Go, PostgreSQL and PgBouncer only in the full run", async () => {
    const programs = { node: "echo v26.15.0", npm: "" };
    for (const need of ["Node's C headers are missing", "Go is missing", "postgresql", "pgbouncer"]) {
      expect(await runWith(programs)).not.toContainEqual(expect.stringContaining(need));
      expect(await runWith(programs, { TEST_ALL: "1", PGBOUNCER: "missing" })).toContainEqual(
        expect.stringContaining(need),
      );
    }
  });
});
