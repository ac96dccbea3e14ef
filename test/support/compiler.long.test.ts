import { version } from "typescript";
import { expect, it } from "vitest";
import { root } from "./bundle.ts";
import { runSync } from "./program.ts";

it("tsc is the compiler of the package typescript, and not the older one that tools need", () => {
  expect(runSync("npm", ["exec", "--no", "--", "tsc", "--version"], { cwd: root }).trim()).toBe(`Version ${version}`);
});
