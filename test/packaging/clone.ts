import { cpSync, existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { it } from "vitest";
import { root } from "../support/bundle.ts";
import { outputOf } from "../support/process.ts";
import { startProgram } from "../support/program.ts";
import { runsAll } from "../support/suite-options.ts";
import { newProject, run } from "./kit.ts";

/** Returns a new git repository with the files of this one, including changes that are not committed. */
export function copyRepository(): string {
  const folder = newProject();
  const files = run("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], root).split("\0");
  for (const file of files)
    if (file !== "" && existsSync(join(root, file))) cpSync(join(root, file), join(folder, file));
  const author = ["-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"];
  run("git", ["init", "--quiet"], folder);
  run("git", ["add", "--all", "--force"], folder);
  run("git", [...author, "commit", "--quiet", "--message", "Copy"], folder);
  return folder;
}

/** Runs `npm start` until it has sent its message, and resolves with its output. */
async function start(clone: string): Promise<string> {
  const args = ["start", "--", "--port", "0", "--http-port", "0"];
  const npm = startProgram("npm", args, { cwd: clone, env: { NODE_ENV: undefined }, errors: "pipe" });
  await npm.printed(/Sent and received/);
  await npm.stopGroup("SIGINT");
  return npm.output;
}

export function testClone(): void {
  if (!runsAll) return;
  it("a clone with Windows settings, in a path with a space, starts twice at once and packs", async () => {
    const clone = join(newProject(), "the clone");
    run("git", ["clone", "--quiet", "-c", "core.autocrlf=true", copyRepository(), clone], root);
    if (run("git", ["ls-files", "--eol"], clone).includes("w/crlf")) throw new Error("files have CRLF");
    const outputs = await Promise.all([start(clone), start(clone)]);
    if (outputs.filter((output) => output.includes("Installing")).length !== 1) throw new Error(outputs.join("\n"));
    if (existsSync(join(clone, "packages", "client", "dist"))) throw new Error("the installation built the packages");
    await outputOf("npm", ["run", "pack"], clone);
    if (readdirSync(join(clone, "dist")).length !== 3) throw new Error("dist/ does not have three tarballs");
  });
}
