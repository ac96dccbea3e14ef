import { TopicName } from "@pulsewire/protocol";
import { type Context, Hono } from "hono";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { AdminError, adminErrorOf } from "../admin/admin-error.ts";
import { type RequestBindings, requireLocalOrRole } from "../admin/request-bindings.ts";
import { jsonBody, limitedBody, recordBody } from "../admin/request-body.ts";
import { authorized } from "../broker/auth/authorizer.ts";
import { parseAnyName } from "../broker/resources/scalable-name.ts";
import { checkNames } from "../check-names.ts";
import type { RunningCluster } from "../cluster/running-cluster.ts";
import { exportTopic, seedMessage } from "../cluster/seed/index.ts";
import { SeedError } from "../cluster/seed/seed-error.ts";
import { ClusterSnapshot } from "../cluster/snapshot/cluster-snapshot.ts";
import { SnapshotError } from "../cluster/snapshot/snapshot-error.ts";
import { formatPosition } from "../managed-ledger/index.ts";
import { MetadataError } from "../metadata/index.ts";
import { pitfallsResponse } from "../pitfalls/pitfalls-response.ts";
import { idText } from "../stored-messages/stored-message.ts";
import { topicMessages } from "../stored-messages/topic-messages.ts";
import type { ClusterTime } from "./cluster-time.ts";
import { faultTest } from "./fault-test.ts";
import { addLabRoutes } from "./lab-routes.ts";
import { NamedFaults } from "./named-faults.ts";
import { checkedQuery } from "./query-parameters.ts";
import { waitUntil } from "./wait-until.ts";

/** Maximum size of a seed or a snapshot in a request, in bytes. Other bodies have the limit of the admin REST API. */
const CONTENT_BYTES_MAX = 256 * 1024 * 1024;

/** Maximum number of snapshots that a cluster keeps for the control API. */
const SNAPSHOTS_MAX = 100;

/** Maximum number of unacknowledged entries that are returned for each consumer. */
const HELD_MAX = 10_000;

/** Default time after which waiting requests fail, in ms. */
const TIMEOUT_MS = 10_000;

interface Controlled {
  cluster: RunningCluster;
  /** The URL of the control port. */
  controlUrl: () => string;
  time: ClusterTime;
  snapshots: Map<string, ClusterSnapshot>;
  faults: NamedFaults;
}

/**
 * Creates the control API, with which tests in any language reset a cluster, take snapshots, inject faults, move time
 * and wait for conditions. All requests need the permission `SUPER_USER`, and an authenticated
 * role if they come from another machine. Errors have `{"reason"}` bodies, as in the
 * admin REST API.
 */
export function createControlApi(
  cluster: RunningCluster,
  time: ClusterTime,
  controlUrl: () => string,
): (request: Request, client: RequestBindings["Bindings"]) => Response | Promise<Response> {
  const app = new Hono<RequestBindings>();
  const controlled = { cluster, controlUrl, time, snapshots: new Map(), faults: new NamedFaults(() => cluster.faults) };
  app.use(async (c, next) => {
    requireLocalOrRole(c.env, "the control API");
    await authorized(cluster.authorizer, c.env, "SUPER_USER", { type: "cluster", name: c.req.path });
    await next();
  });
  const usualLimit = limitedBody();
  const limitOfContent = limitedBody(CONTENT_BYTES_MAX);
  app.use(
    (c, next) => (/^\/(seed$|snapshots\/)/.test(c.req.path) ? limitOfContent : usualLimit)(c, next),
    checkedQuery,
  );
  app.get("/", (c) => c.json(overview(controlled)));
  app.get("/pitfalls", () => pitfallsResponse(cluster.pitfallWatch));
  addContentRoutes(app, controlled);
  addSnapshotRoutes(app, controlled);
  addNodeRoutes(app, controlled);
  addFaultRoutes(app, controlled);
  addTimeRoutes(app, controlled);
  addLabRoutes(app, cluster.options.loadLabs);
  app.onError((error, c) => {
    const { status, message } = errorOf(error);
    return c.json({ reason: message }, status as ContentfulStatusCode);
  });
  app.notFound((c) => c.json({ reason: `The control API has no ${c.req.method} ${c.req.path}` }, 404));
  return (request, client) => app.fetch(request, client);
}

type App = Hono<RequestBindings>;

function errorOf(error: unknown): AdminError {
  if (error instanceof SnapshotError) return new AdminError(error.code === "NotAllowed" ? 409 : 400, error.message);
  if (error instanceof SeedError || error instanceof TypeError) return new AdminError(400, error.message);
  if (error instanceof MetadataError) return new AdminError(503, error.message);
  return adminErrorOf(error);
}

function overview({ cluster, controlUrl, time, snapshots, faults }: Controlled): Record<string, unknown> {
  const { serviceUrl, webSocketUrl, adminUrl, brokers, bookies } = cluster;
  const running = new Set(cluster.admin.brokers);
  return {
    serviceUrl,
    webSocketUrl,
    adminUrl,
    controlUrl: controlUrl(),
    brokers: brokers.map(({ urls }) => urls.brokerId),
    bookies: bookies.map(({ id }) => id),
    stoppedBrokers: brokers.filter((broker) => !running.has(broker.urls)).map(({ urls }) => urls.brokerId),
    pausedBrokers: brokers.filter((_, index) => cluster.faults.isPaused(index)).map(({ urls }) => urls.brokerId),
    stoppedBookies: bookies.filter(({ bookie }) => bookie.killed).map(({ id }) => id),
    now: time.clock.now(),
    paused: time.clock.isPaused,
    snapshots: [...snapshots.keys()],
    faults: faults.list(),
  };
}

/** Adds the routes that fill, empty and read the cluster. */
function addContentRoutes(app: App, { cluster, faults }: Controlled): void {
  app.post("/reset", async (c) => {
    await faults.endAll();
    await cluster.restore();
    return c.body(null, 204);
  });
  app.post("/seed", async (c) => {
    const isLines = /jsonl|ndjson|json-lines/.test(c.req.header("content-type") ?? "");
    const { readSeedBody } = await import("../cluster/seed/read-seed.ts");
    const { records } = await readSeedBody(await c.req.bytes(), isLines ? "jsonl" : "yaml");
    await cluster.seed(records as never);
    return c.body(null, 204);
  });
  app.get("/messages", async (c) => {
    const name = parseAnyName(queryOf(c, "topic"));
    const limit = Number(c.req.query("limit") ?? Number.POSITIVE_INFINITY);
    if (!(limit >= 0)) throw new AdminError(400, "limit must be a number of at least 0");
    const schemas = await cluster.admin.resources.schemas.versions(name);
    const found: unknown[] = [];
    if (limit === 0) return c.json(found);
    for await (const message of topicMessages(cluster.admin, name)) {
      found.push({ messageId: idText(message.id), ...seedMessage(message, schemas, message.id.partition >= 0) });
      // Stop before the next message is read, because it could be unreadable.
      if (found.length >= limit) break;
    }
    return c.json(found);
  });
  app.get("/held", async (c) => {
    const topic = await cluster.admin.topic(TopicName.parse(queryOf(c, "topic")), false);
    const subscription = topic?.subscriptions.get(queryOf(c, "subscription"));
    if (subscription === undefined) throw new AdminError(404, "The subscription does not exist");
    return c.json(
      subscription.consumers.map((consumer) => ({
        consumer: consumer.options.consumerName,
        entries: consumer.heldEntries().slice(0, HELD_MAX).map(formatPosition),
      })),
    );
  });
  app.get("/export", async (c) => {
    const lines: string[] = [];
    for (const topic of c.req.queries("topic") ?? [queryOf(c, "topic")]) {
      for await (const record of exportTopic(cluster.admin, topic)) lines.push(`${JSON.stringify(record)}\n`);
    }
    return c.body(lines.join(""), 200, { "content-type": "application/jsonl" });
  });
}

function addSnapshotRoutes(app: App, { cluster, snapshots, faults, time }: Controlled): void {
  const existing = (c: Context): ClusterSnapshot => {
    const name = c.req.param("name") ?? "";
    const found = snapshots.get(name);
    if (found === undefined) throw new AdminError(404, `Snapshot ${name} does not exist`);
    return found;
  };
  app.put("/snapshots/:name", async (c) => {
    const name = c.req.param("name");
    const bytes = await c.req.bytes();
    if (!snapshots.has(name) && snapshots.size >= SNAPSHOTS_MAX) {
      throw new AdminError(409, `The cluster already has ${SNAPSHOTS_MAX} snapshots. Delete one first`);
    }
    if (bytes.length === 0) await settled(time, TIMEOUT_MS);
    snapshots.set(name, bytes.length === 0 ? await cluster.snapshot() : ClusterSnapshot.fromBytes(bytes));
    return c.body(null, 204);
  });
  app.get("/snapshots/:name", (c) => {
    const bytes = existing(c).toBytes();
    return c.body(bytes as Uint8Array<ArrayBuffer>, 200, { "content-type": "application/octet-stream" });
  });
  app.post("/snapshots/:name/restore", async (c) => {
    const snapshot = existing(c);
    await faults.endAll();
    await cluster.restore(snapshot);
    return c.body(null, 204);
  });
  app.delete("/snapshots/:name", (c) => {
    existing(c);
    snapshots.delete(c.req.param("name"));
    return c.body(null, 204);
  });
}

function addNodeRoutes(app: App, { cluster, faults }: Controlled): void {
  app.post("/bookies", async (c) => {
    const fields = (await jsonBody(c)) ?? {};
    const { id } = await cluster.addBookie(fields);
    faults.note({ type: "addBookie", fields });
    return c.json({ id }, 201);
  });
  app.post("/brokers", async (c) => {
    checkNames("The request", (await jsonBody(c)) ?? {}, []);
    const { brokerId, serviceUrl, webServiceUrl } = (await cluster.addBroker()).urls;
    faults.note({ type: "addBroker", fields: {} });
    return c.json({ id: brokerId, serviceUrl, adminUrl: webServiceUrl }, 201);
  });
}

function addFaultRoutes(app: App, { cluster, faults }: Controlled): void {
  app.get("/faults", (c) => c.json(faults.list()));
  app.get("/faults/test", (c) => {
    const bookieIds = cluster.bookies.map(({ id }) => id);
    return c.json({
      source: faults.steps.length === 0 ? null : faultTest(faults.steps, cluster.brokers.length, bookieIds),
    });
  });
  app.post("/faults", async (c) => c.json(await faults.start(await recordBody(c, "A fault")), 201));
  app.delete("/faults", async (c) => {
    await faults.endAll();
    return c.body(null, 204);
  });
  app.delete("/faults/:id{[0-9]+}", async (c) => {
    await faults.end(Number(c.req.param("id")));
    return c.body(null, 204);
  });
}

/** Adds the routes that move time and wait. */
function addTimeRoutes(app: App, { cluster, time, faults }: Controlled): void {
  const timeJson = (): { now: number; paused: boolean } => ({ now: time.clock.now(), paused: time.clock.isPaused });
  app.get("/time", (c) => c.json(timeJson()));
  app.post("/time", async (c) => {
    const body = await recordBody(c, "The request");
    checkNames("The request", body, ["advanceMs", "paused"]);
    if (!time.isVirtual) throw new AdminError(409, 'The time can be moved only with clock: "virtual"');
    const { paused, advanceMs = paused === undefined ? undefined : 0 } = body;
    if (paused !== undefined && typeof paused !== "boolean") throw new AdminError(400, "paused must be true or false");
    if (paused !== undefined) time.clock.pause(paused);
    if (advanceMs !== 0) await time.clock.advance(advanceMs as number, { timeoutMs: 0 });
    return c.json(timeJson());
  });
  app.post("/settle", async (c) => {
    const body = (await jsonBody(c)) ?? {};
    checkNames("The request", body, ["timeoutMs"]);
    await settled(time, timeoutOf(body as Record<string, unknown>));
    return c.body(null, 204);
  });
  app.post("/wait", async (c) => {
    const { timeoutMs, ...condition } = await recordBody(c, "A condition");
    const limitMs = timeoutOf({ timeoutMs });
    const outcome = await waitUntil(condition, { cluster, faults, clock: time.baseClock, timeoutMs: limitMs });
    if (outcome.isMet) return c.json({ value: outcome.value });
    const { value = null } = outcome;
    const found = value === null ? `${condition.until} does not exist` : `the value is ${value}`;
    return c.json({ reason: `The condition is not met after ${limitMs} ms: ${found}`, value }, 408);
  });
}

async function settled(time: ClusterTime, timeoutMs: number): Promise<void> {
  const pending = await time.settle(timeoutMs);
  if (pending.length > 0)
    throw new AdminError(408, `The cluster is still busy after ${timeoutMs} ms: ${pending.join("; ")}`);
}

function timeoutOf({ timeoutMs = TIMEOUT_MS }: Record<string, unknown>): number {
  if (typeof timeoutMs === "number" && timeoutMs >= 0) return timeoutMs;
  throw new AdminError(400, `timeoutMs must be a number of at least 0, not ${JSON.stringify(timeoutMs)}`);
}

function queryOf(c: Context, name: string): string {
  const value = c.req.query(name);
  if (value === undefined) throw new AdminError(400, `The URL needs ?${name}=…`);
  return value;
}
