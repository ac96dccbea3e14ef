// Compares `pulsewire admin` with recorded runs of pulsar-admin 5.0.1 on Apache Pulsar 4.2.4.
import type { ServerRuntime } from "@pulsewire/runtime";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { expect } from "vitest";
import { runAdmin } from "../../../../packages/tools/src/admin/run-admin.ts";
import { type Exchange, type Outcome, type Run, readRuns } from "../../recordings/recorded.ts";

export const RUNS = readRuns();
export const NODE = createNodeRuntime();

export async function outcomeOf(args: readonly string[], runtime: ServerRuntime): Promise<Outcome> {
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
export function comparable({ code, out, err: all }: Outcome, { args, exchanges, err: theirs }: Run): Outcome {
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

/** pulsar-admin fails with a NullPointerException if this policy is not set. */
export const crashes = ({ err }: Run): boolean => err.startsWith("java.lang.NullPointerException");

/** Commands that we reject on purpose, with the start of our message. The reference of commands lists these differences. */
const REJECTED: ReadonlyMap<string, string> = new Map([
  ["topics delete acme/app/parts", "persistent://acme/app/parts is a partitioned topic"],
  ["namespaces set-retention public/brief --time 30s --size 500K", "--time would be rounded down"],
  ["namespaces set-retention public/brief --time 30s --size 1G", "--time would be rounded down"],
]);

/** Returns whether a run is one of these, and checks our outcome then. */
export function checkIfRejected({ code, out, err }: Outcome, { args }: Run): boolean {
  const message = REJECTED.get(args.join(" "));
  if (message !== undefined) expect.soft([code, out, err.slice(0, message.length)]).toEqual([1, "", message]);
  return message !== undefined;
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

/** Expects that the command sends the requests of some runs, and prints the same for their answers. */
export async function expectSameRequests(runs: readonly Run[]): Promise<void> {
  for (const run of runs.filter((run) => !crashes(run))) {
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
}
