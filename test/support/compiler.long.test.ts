import { execSync } from "node:child_process";
import { version } from "typescript";
import { expect, it } from "vitest";
import { root } from "./bundle.ts";

it("tsc is the compiler of the package typescript, and not the older one that tools need", () => {
  expect(execSync("npm exec --no -- tsc --version", { cwd: root, encoding: "utf8" }).trim()).toBe(`Version ${version}`);
});
