import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { CLI_PROGRAM } from "../../support/cli-program.ts";
import { startProgram } from "../../support/program.ts";

const run = (...args) =>
  startProgram(process.execPath, ["--max-old-space-size=256", ...CLI_PROGRAM, ...args], {
    input: "pipe",
    errors: "pipe",
  });

let server: ReturnType<typeof run>;
let urls: Record<string, string>;
beforeAll(async () => {
  server = run("--json", "--port", "0", "--http-port", "0", "--control-port", "0");
  urls = JSON.parse(await server.line());
}, 120_000);
afterAll(() => server.stop("SIGKILL"));

async function post(url, body, type = "json") {
  const response = await fetch(url, { method: "POST", body, headers: { "content-type": `application/${type}` } });
  return [response.status, await response.text()];
}

const seed = (body, type) => post(`${urls.controlUrl}/seed`, body, type);
const seedOf = (value) => `{"topic":"t","messages":[{"value":${value}}]}`;
const objects = (count) => `[${"{},".repeat(count)}{}]`;
const messages = (count) => `- topic: t\n  messages:\n${"  - { key: k, value: [{}, {}] }\n".repeat(count)}`;
const aliased = (text, value, count) => text.replace("%", `&a ${value}`) + text.replace("%", "*a").repeat(count);

describe("a server with a small heap", { timeout: 120_000 }, () => {
  it.each([
    ["many messages", "yaml", () => messages(600_000)],
    ["a long line", "jsonl", () => seedOf(objects(5_000_000))],
    ["a long exported line", "jsonl", () => `{"topic":"t","value":${objects(5_000_000)}}`],
    ["many escapes", "yaml", () => `[${seedOf(`"${"a\\n".repeat(7_000_000)}"`)}]`],
    ["a text of many lines", "yaml", () => `- topic: |\r${"   a\r".repeat(4_000_000)}`],
    [
      "aliases",
      "yaml",
      () => `[${seedOf(`[&a "${"x".repeat(100_000)}", &b [${"*a,".repeat(50)}], [${"*b,".repeat(45)}]]`)}]`,
    ],
    [
      "aliases of policies",
      "yaml",
      () => aliased("- {namespace: a/b, policies: %}\n", `{x: ${objects(20_000)}}`, 1000),
    ],
    [
      "aliases of a text in policies",
      "yaml",
      () => aliased("- {namespace: a/b, policies: {n: 1.0, x: %}}\n", `€${"x".repeat(50_000)}`, 4000),
    ],
    ["aliases of objects", "yaml", () => aliased("- {topic: t, messages: [{value: %}]}\n", objects(2000), 20_000)],
    ["aliases in place of a name", "yaml", () => `- topic: [${aliased("%,", `€${"x".repeat(50_000)}`, 4000)}]`],
  ])("rejects a seed with %s, and then takes one that fits", async (_, type, bodyOf) => {
    expect(await seed(bodyOf(), type)).toEqual([400, expect.stringContaining("Unreadable: the body does not fit")]);
    expect(await seed(seedOf(`"${"x".repeat(4_000_000)}"`), "jsonl")).toEqual([204, ""]);
  });

  it.each([
    ["topics", () => Array.from({ length: 40_000 }, (_, i) => `{"topic":"t${i}","subscriptions":["s"]}\n`).join("")],
    ["partitions", () => '{"topic":"p","partitions":9000}'],
  ])("rejects a seed with too many %s before it applies a record", async (_, bodyOf) => {
    const reason = expect.stringMatching(/Unreadable: the topics of the seed do not fit .* Nothing has been applied/);
    expect(await seed(`{"tenant":"first"}\n${bodyOf()}`, "jsonl")).toEqual([400, reason]);
    expect((await fetch(`${urls.adminUrl}/admin/v2/tenants/first`)).status).toBe(404);
  });

  it("names the size of a message in base64 that is too large", async () => {
    const body = `{"topic":"t","messages":[{"base64":"${"AAAA".repeat(3_000_000)}"}]}`;
    expect(await seed(body, "jsonl")).toEqual([400, expect.stringContaining("maxMessageSize")]);
  });

  it("rejects a large body that is neither a seed nor a snapshot", async () => {
    expect((await post(`${urls.controlUrl}/faults`, objects(400_000)))[0]).toBe(413);
  });

  it("rejects a deeply nested body, but not brackets in a text", async () => {
    const url = `${urls.adminUrl}/admin/v2/tenants/public`;
    const tenant = (role) => `{"allowedClusters":["standalone"],"adminRoles":[${role}]}`;
    const nested = `${"[".repeat(100_000)}${"]".repeat(100_000)}`;
    expect(await post(url, tenant(nested))).toEqual([400, expect.stringContaining("nested more than 1000 levels")]);
    expect((await post(url, tenant(`"\\"${"[".repeat(2000)}"`)))[0]).toBe(204);
  });
});

it.each([
  [[], () => objects(20_000_000), "jq -c '.[]'"],
  [["--json"], () => `{"value":${objects(10_000_000)}}`, "Line 1: The line does not fit into the heap"],
])("send %j rejects a line that would fill a small heap", { timeout: 120_000 }, async (flags, lineOf, reason) => {
  const child = run("send", "t", "--url", urls.serviceUrl, "--admin-url", urls.adminUrl, ...flags);
  expect([await child.endInput(lineOf()), child.stderr]).toEqual([1, expect.stringContaining(reason)]);
});
