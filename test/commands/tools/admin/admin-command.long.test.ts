// Compares `pulsewire admin` with recorded runs of pulsar-admin 5.0.1 on Apache Pulsar 4.2.4.
import type { ServerRuntime } from "@pulsewire/runtime";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { startCluster } from "@pulsewire/server";
import { expect, it } from "vitest";
import { runAdmin } from "../../../../packages/tools/src/admin/run-admin.ts";
import { TABLE } from "../../../../packages/tools/src/admin/table.ts";
import { type Exchange, type Outcome, type Run, readRuns } from "../../recordings/recorded.ts";

const RUNS = readRuns();
const NODE = createNodeRuntime();

async function outcomeOf(args: readonly string[], runtime: ServerRuntime): Promise<Outcome> {
  let [out, err] = ["", ""];
  const code = await runAdmin(args, {
    runtime,
    env: {},
    out: (text) => (out += `${text}\n`),
    err: (text) => (err += `${text}\n`),
  });
  return { code, out, err };
}

/** Commands whose lines pulsar-admin prints in the order of a hash table, or of reflection. */
const UNORDERED = /^topics (list|last-message-id|partitioned-stats)/;
/** Fields that version 5 of the tool adds to the answer of an older broker, or drops from it. We print the answer. */
const VERSION_5_FIELDS =
  / *"(is_allow_auto_update_schema_with_replicator|oldestBacklogMessageAgeSeconds|consumersAfterMarkDeletePosition)".*\n/g;
/** The messages of the parser. Other rejections of the input have our own words. */
const GRAMMAR =
  /^(Missing required|Unknown option|Expected parameter|option '|Unmatched arg.* index [23])|is not an? \w+\n/;

/** Returns what must be equal of the two tools' outcomes. */
function comparable({ code, out, err: all }: Outcome, { args, exchanges, err: theirs }: Run): Outcome {
  // pulsar-admin prints "null" before a reason that is not the broker's.
  const err = all.replace(/^null\n\nReason: /gm, "");
  const lines = out
    .replace(/org\.apache\.[\w.$]+Exception: /, "")
    .replace(VERSION_5_FIELDS, "")
    .split("\n");
  const sorted = UNORDERED.test(args.join(" ")) ? lines.map((line) => line.replace(/,$/, "")).sort() : lines;
  const firstLine = err.replace(/\n.*/s, "").replace(/<[^>]+>/g, "<>");
  const failure = exchanges.at(-1);
  let message = err.trim() === "" ? err : "any message";
  if (failure === undefined && GRAMMAR.test(theirs)) message = firstLine;
  // The record has no stack traces, and we print only the title of an error page.
  else if (failure !== undefined && failure.status < 500 && !failure.answer?.startsWith("<")) message = err;
  return { code, out: sorted.join("\n"), err: message };
}

/** Returns a request without the parts of the query that brokers assume or ignore. */
function targetOf(method: string, path: string): string {
  const { pathname, searchParams } = new URL(path, "http://host");
  const query = [...searchParams].map((pair) => pair.join("=")).filter((pair) => !/=false$|^messageTTL=0$/.test(pair));
  const decoded = decodeURIComponent(pathname.replace(/\+|%2B(?=c)/g, " ").replaceAll("%25", "%"));
  return `${method} ${decoded.replace(/\d{13}$/, "TIME")}?${query.sort().join("&")}`;
}

/** Fields that pulsar-admin sends with the value that brokers assume. */
const DEFAULTS = new RegExp(
  "^(auth_policies|subscription_auth_mode|schema_compatibility_strategy|is_allow_auto_update_schema_with_replicator|" +
    "offload_threshold.*|partitionIndex|batchIndex|batchSize|offloadersDirectory|.*(Threads|Rounds)|gcs.*|.*(s3|fileSystem)Driver)$",
);

/** Returns a body without empty fields and defaults. Lists are sets. */
function contentOf(body: string | undefined): unknown {
  const value: unknown = JSON.parse(body?.replaceAll("9223372036854775807", `${Number.MAX_SAFE_INTEGER}`) || "null");
  if (Array.isArray(value)) return value.sort();
  if (typeof value !== "object" || value === null) return value;
  const isEmpty = (field: unknown): boolean => ["false", "{}", "[]"].includes(JSON.stringify(field));
  const isUnused = (name: string, field: unknown): boolean =>
    name.startsWith("s3") && (field === "pulsar-s3-offload" || body?.includes('"filesystem"') === true);
  return Object.fromEntries(
    Object.entries(value).filter(([name, field]) => !DEFAULTS.test(name) && !isEmpty(field) && !isUnused(name, field)),
  );
}

function changesIn(exchanges: readonly Pick<Exchange, "method" | "path" | "body">[]): unknown[] {
  return exchanges
    .filter(({ method }) => method !== "GET")
    .map(({ method, path, body }) => [targetOf(method, path), contentOf(body)]);
}

/** pulsar-admin fails with a NullPointerException if this policy is not set. */
const crashes = ({ err }: Run): boolean => err.startsWith("java.lang.NullPointerException");

/** Commands that we reject on purpose, with the start of our message. The reference of commands lists these differences. */
const REJECTED: ReadonlyMap<string, string> = new Map([
  ["topics delete acme/app/parts", "persistent://acme/app/parts is a partitioned topic"],
  ["namespaces set-retention public/brief --time 30s --size 500K", "--time would be rounded down"],
  ["namespaces set-retention public/brief --time 30s --size 1G", "--time would be rounded down"],
]);

/** Returns whether a run is one of these, and checks our outcome then. */
function checkIfRejected({ code, out, err }: Outcome, { args }: Run): boolean {
  const message = REJECTED.get(args.join(" "));
  if (message !== undefined) expect.soft([code, out, err.slice(0, message.length)]).toEqual([1, "", message]);
  return message !== undefined;
}

it("sends the requests of pulsar-admin, and prints what it prints for the same answers", async () => {
  for (const run of RUNS.filter((run) => !crashes(run))) {
    const sent: Pick<Exchange, "method" | "path" | "body">[] = [];
    const fetch = async (request: Request): Promise<Response> => {
      const { method, url: path } = request;
      sent.push({ method, path, body: await request.text() });
      const recorded = run.exchanges.find(
        (exchange) => targetOf(exchange.method, exchange.path) === targetOf(method, path),
      );
      // Only our `topics delete` asks whether a missing topic has partitions.
      if (recorded === undefined && run.out.startsWith("Failed to delete")) return Response.json({ partitions: 0 });
      return new Response(recorded === undefined ? `not sent: ${path}` : recorded.answer, {
        status: recorded?.status ?? 400,
      });
    };
    const ours = await outcomeOf(run.args, { ...NODE, network: { ...NODE.network, fetch } });
    if (checkIfRejected(ours, run)) continue;
    expect.soft(comparable(ours, run), run.args.join(" ")).toEqual(comparable(run, run));
    expect.soft(changesIn(sent), run.args.join(" ")).toEqual(changesIn(run.exchanges));
  }
});

/** Commands that print a policy or properties as they come. Any JSON object can be their answer. */
const ANY_OBJECT = /^(?!schemas|tenants|clusters get )\S+ (get-|permissions|subscription-permission|remove-property)/;

it.each<[string, () => Response, RegExp?]>([
  ["a page", () => new Response("<html>Sign in</html>", { headers: { "content-type": "text/html" } })],
  ["a page without its type", () => new Response("<html>Sign in</html>"), /^namespaces (get|remove)-property /],
  ["a page with the status 404", () => new Response("<html>nginx</html>", { status: 404 })],
  ["other JSON with the status 404", () => Response.json({ error: "no route" }, { status: 404 })],
  ["other JSON", () => Response.json({ status: "up" }), ANY_OBJECT],
])("fails if another server answers with %s", async (_, answer, exceptions) => {
  const runtime = { ...NODE, network: { ...NODE.network, fetch: async () => answer() } };
  const oneOfEach = new Map(
    RUNS.filter(({ code, exchanges }) => code === 0 && exchanges.length > 0).map(({ args }) => [
      `${args.slice(0, 2)}`,
      args,
    ]),
  );
  for (const args of oneOfEach.values()) {
    const { code, out } = await outcomeOf(args, runtime);
    if (!exceptions?.test(args.join(" "))) expect.soft([code, out], args.join(" ")).toEqual([1, ""]);
  }
});

/** Commands whose output has addresses, times, ids or the name of the server. */
const VARYING =
  /^(brokers (version|list|leader|get-runtime)|topics (lookup|partitioned-lookup|stats|partitioned-stats|last-message-id|terminate|partitioned-terminate spread|offload cold -s -1)|schemas get)/;

/** Commands to which our server gives another answer than Pulsar, with the same status. */
const OTHER_ANSWER: readonly RegExp[] = [
  /^topics get-persistence /, // Writes a whole rate as -1 instead of -1.0.
  /^namespaces get-offload-policies/, // Without the sizes that are not specific to a driver.
  / -ist/, // Without the topic for snapshots of transactions.
  /^topics (create|delete) acme\/missing/, // Other words for a missing namespace.
  /^topics offload-status cold -/, // Other words for a missing driver.
  /^namespaces get-retention public\/brief/, // Not set, because we reject the command before it.
  /^topics expire-messages-all/, // Names any of the subscriptions.
];

/** Commands to which our server answers with another status than Pulsar. */
const OTHER_STATUS: readonly RegExp[] = [
  / -ro role /, // The role for S3 comes only from the server's AWS profile.
  /^namespaces clear-backlog .* -s /, // Succeeds although some topics lack the subscription.
];

/** Sorts the words of the output, because servers return fields and sets in different orders. */
function inAnyOrder(outcome: Outcome): Outcome {
  return {
    ...outcome,
    out: outcome.out
      .split(/,?\n|, |\[ | \]/)
      .sort()
      .join("\n"),
  };
}

it("has the outcomes on our server that pulsar-admin has on Pulsar", async () => {
  const settings = { forceDeleteNamespaceAllowed: true, forceDeleteTenantAllowed: true };
  await using cluster = await startCluster({ clusterName: "standalone", settings });
  for (const run of RUNS.filter((run) => !crashes(run) && run.exchanges.length > 0)) {
    const command = run.args.join(" ");
    const ours = await outcomeOf(["--admin-url", cluster.adminUrl, ...run.args], NODE);
    if (checkIfRejected(ours, run)) continue;
    const isIn = (patterns: readonly RegExp[]): boolean => patterns.some((pattern) => pattern.test(command));
    if (isIn(OTHER_STATUS)) expect.soft(ours.code, `${command} is listed as different`).not.toBe(run.code);
    else if (isIn([VARYING, ...OTHER_ANSWER])) expect.soft(ours.code, `${command}: ${ours.err}`).toBe(run.code);
    else expect.soft(inAnyOrder(comparable(ours, run)), command).toEqual(inAnyOrder(comparable(run, run)));
  }
});

it("compares each subcommand", () => {
  const compared = new Set(RUNS.map(({ args }) => args.slice(0, 2).join(" ")));
  const all = Object.entries(TABLE).flatMap(([group, { rows }]) => Object.keys(rows).map((name) => `${group} ${name}`));
  expect(all.filter((command) => !compared.has(command))).toEqual([]);
});
