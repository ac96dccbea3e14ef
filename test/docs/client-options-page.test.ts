import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { resolveConsumerOptions } from "../../packages/client/src/consuming/options/resolve-consumer-options.ts";
import { resolveClientOptions } from "../../packages/client/src/core/client-options.ts";
import { resolveProducerOptions } from "../../packages/client/src/producing/options/producer-options.ts";

const page = readFileSync(new URL("../../docs/reference/client-options.md", import.meta.url), "utf8");

/** Returns the defaults of a table that start with a number, a boolean or a word. */
function defaultsIn(heading) {
  const [table] = page.split(`\n## ${heading}\n`)[1].split("\n## ");
  const rows = [...table.matchAll(/^\| `(\w+)` \| (?:(\d[\d,]*)( MiB)?|(true|false)|`(\w+)`)/gm)];
  return rows.map(([, name, digits, mebibytes, flag, word]) => [
    name,
    digits === undefined ? (word ?? flag === "true") : Number(digits.replaceAll(",", "")) * (mebibytes ? 2 ** 20 : 1),
  ]);
}

it.each([
  ["Client", () => resolveClientOptions({ serviceUrl: "pulsar://localhost" }), 8],
  ["Producer", () => resolveProducerOptions({ topic: "t" }, new Set(["NONE"])), 12],
  ["Consumer", () => resolveConsumerOptions({ topic: "t", subscription: "s" }), 12],
])("the page of options has the defaults that the code gives a %s", (heading, resolve, countMin) => {
  const resolved = resolve();
  // The code keeps some options in another form, or only decides later.
  const comparable = defaultsIn(heading).filter(([name, value]) => typeof resolved[name] === typeof value);
  expect(comparable.length).toBeGreaterThanOrEqual(countMin);
  expect(resolved).toMatchObject(Object.fromEntries(comparable));
});
