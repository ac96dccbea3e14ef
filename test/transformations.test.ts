import { createRequire } from "node:module";
import { expect, it } from "vitest";

const { withLazyModules } = await import(new URL("../.build/transformations.mjs", import.meta.url).href);

/** Runs a module that imports `node:https` as esbuild writes it. Returns its function, and the modules it has loaded. */
function built(expression: string): { use(): unknown; loaded: string[] } {
  const text = `var import_node_https = require("node:https");
var import_node_https2 = __toESM(require("node:https"), 1);
return () => ${expression};`;
  const loaded: string[] = [];
  const load = (name: string): unknown => {
    loaded.push(name);
    return createRequire(import.meta.url)(name);
  };
  const use = new Function("require", "__toESM", withLazyModules(text))(load, (all: unknown) => ({ default: all }));
  return { use, loaded };
}

it.each([
  "new import_node_https.Agent({ maxSockets: 7 }).maxSockets",
  "new import_node_https2.default.Agent({ maxSockets: 7 }).maxSockets",
  "new (class extends import_node_https.Agent {})({ maxSockets: 7 }).maxSockets",
  "(0, import_node_https.Agent)({ maxSockets: 7 }).maxSockets",
])("a lazy module is loaded once, on first use, in %s", (expression) => {
  const { use, loaded } = built(expression);
  expect(loaded).toEqual([]);
  expect([use(), use()]).toEqual([7, 7]);
  expect(loaded).toEqual(["node:https"]);
});
