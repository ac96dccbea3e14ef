import { expect, it } from "vitest";
import { TABLE } from "../../../../packages/tools/src/admin/table.ts";
import type { Exchange } from "../../recordings/recorded.ts";
import { checkIfRejected, comparable, crashes, NODE, outcomeOf, RUNS } from "./recorded-runs.ts";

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

it("compares each subcommand", () => {
  const compared = new Set(RUNS.map(({ args }) => args.slice(0, 2).join(" ")));
  const all = Object.entries(TABLE).flatMap(([group, { rows }]) => Object.keys(rows).map((name) => `${group} ${name}`));
  expect(all.filter((command) => !compared.has(command))).toEqual([]);
});
