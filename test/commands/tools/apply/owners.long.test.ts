// Which definitions count, how modules load, and what `apply` does if a cluster refuses a step.

import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { startTestCluster } from "@pulsewire/server/testing";
import { afterAll, expect, it } from "vitest";
import { applied, LIVE, newNamespace, send, siteOf, useModules } from "./apply-fixture.ts";

const t = await startTestCluster();
afterAll(() => t.close());
const site = siteOf(t);
const write = useModules();
const topic = (name) => `defineTopic(NS + "/${name}", { setup: { partitions: 2, policies: { ${LIVE} } } })`;
const planned = async (...args) => JSON.parse(await applied(args.shift(), site, ...args, "--dry-run", "--json"));
const local = (items) => items.flatMap(({ topic }) => topic?.replace(/.*\//, "") ?? []);
const beside = (module, name, text) => {
  mkdirSync(dirname(join(dirname(module), name)), { recursive: true });
  writeFileSync(join(dirname(module), name), text);
  return join(dirname(module), name);
};

it("uses a setup if the top-level code of the named package has created it", async () => {
  const namespace = newNamespace();
  const theirs = write(
    namespace,
    `export const foreign = ${topic("foreign")};
    export const helper = (name) => [name].map((own) => defineTopic(NS + "/" + own, { setup: { policies: { ${LIVE} } } }))[0];
    export const lateHelper = async (name) => (await 0, helper(name));
    Object.assign(globalThis, { defineTopic, NS });
    await 0;
    export const lateForeign = ${topic("late-foreign")};`,
    "lib/topics.mjs",
  );
  beside(theirs, "required.cjs", `exports.required = ${topic("required")};`);
  write(namespace, `export const inner = ${topic("inner")};`, "app/src/deep/inner.mjs");
  const index = write(
    namespace,
    `import { helper, lateHelper } from "../lib/topics.mjs";
    export { foreign, lateForeign } from "../lib/topics.mjs";
    export * from "./src/deep/inner.mjs";
    export { default as requiring } from "./requiring.cjs";
    export const helped = helper("helped");
    export const late = await lateHelper("late");`,
    "app/index.mjs",
  );
  beside(index, "requiring.cjs", `module.exports = [require("../lib/required.cjs").required, ${topic("own-cjs")}];`);
  const link = join(dirname(theirs), "link.mjs");
  symlinkSync(index, link);
  for (const named of [index, link]) {
    const { steps, conflicts } = await planned(1, named);
    expect(local(steps.filter(({ action }) => action === "create-topic")).sort()).toEqual([
      "helped",
      "inner",
      "late",
      "own-cjs",
    ]);
    expect(local(conflicts).sort()).toEqual(["foreign", "late-foreign", "required"]);
  }
  expect((await planned(0, index, theirs)).conflicts).toEqual([]);
});

it("marks with the owner, the package or nothing, and takes a mark without a difference", async () => {
  const namespace = newNamespace();
  const code = `export default defineSubscription({ topic: ${topic("t")}, subscription: "s" });`;
  const module = write(namespace, code, "app/src/topics.mjs");
  const mark = async () =>
    (await t.admin.topics.stats(`${namespace}/t-partition-1`)).subscriptions.s.subscriptionProperties;
  beside(module, "../package.json", "\ufeff{}");
  await applied(0, site, module);
  expect(await mark()).toEqual({});
  await send(site, `${namespace}/t`, "a");
  write(namespace, code, "app/src/topics.mjs");
  await applied(0, site, module, "--check");
  await applied(0, site, module);
  expect(await mark()).toEqual({ "pulsewire.owner": "app:src/topics.mjs" });
  await applied(0, site, module, "--owner", "staging");
  expect(await mark()).toEqual({ "pulsewire.owner": "staging" });
  write(namespace, `export default ${topic("t")};`, "app/src/topics.mjs");
  await applied(0, site, module, "--check", "--owner", "production");
  await applied(1, site, module, "--check", "--owner", "staging");
  expect(await applied(1, site, module, "--owner", " ")).toContain("must not be empty");
});
