import type { Cluster } from "./cluster.ts";
import { loadConsole } from "./load-console.ts";
import { problemOf } from "./problem.ts";
import { type Answer, useAnswer } from "./use-answer.ts";

/** A fault that lasts until it is ended. */
export interface ActiveFault {
  readonly id: number;
  readonly type: string;
  /** What the fault was started with, such as its broker. */
  readonly fields?: Readonly<Record<string, unknown>>;
  /** The number of commands that the fault has affected, if it counts them. */
  readonly hits?: number;
}

/** What only Pulsewire's server has: faults and time that can be moved. */
export interface ControlState {
  /** The address of the port that stays open while brokers restart. */
  readonly controlUrl: string;
  readonly brokers: readonly string[];
  readonly bookies: readonly string[];
  /** Nodes that were killed and not restarted. */
  readonly stoppedBrokers: readonly string[];
  readonly stoppedBookies: readonly string[];
  readonly pausedBrokers: readonly string[];
  readonly now: number;
  readonly paused: boolean;
  readonly faults: readonly ActiveFault[];
}

/** Time after which a request to the control port counts as failed, in ms. Moving time by a day can take a while. */
const TIMEOUT_MS = 60_000;

/** Time after which to ask a cluster again that had no control API, in ms. */
const ABSENT_MS = 60_000;

/** Time that the first view has to itself, before the rest of the console loads, in ms. */
const FIRST_VIEW_MS = 2000;

/** The control port that each cluster has named last. A tunnel or a container can hide it from the browser. */
const ports = new WeakMap<Cluster, { readonly url: string; readonly isReachable: boolean }>();

/** Sends a request to the control API. Rejects with an error that has a `status` if the cluster rejects it. */
export async function controlRequest<T>(cluster: Cluster, method: string, path: string, body?: unknown): Promise<T> {
  // A change cannot be repeated on another port, and a restarted server has a new one.
  if (method !== "GET") await readControl(cluster);
  const response = await fetchEither(cluster, path, {
    method,
    headers: cluster.headers,
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const isJson = response.headers.get("content-type")?.includes("json") === true;
  const answer: unknown = isJson ? await response.json() : undefined;
  if (response.ok) return answer as T;
  const { reason = response.statusText } = (answer ?? {}) as { reason?: string };
  throw Object.assign(new Error(reason), { status: response.status, reason });
}

/** Uses the control port, which survives the death of a broker, or else the admin port. */
async function fetchEither(cluster: Cluster, path: string, init: RequestInit): Promise<Response> {
  const port = ports.get(cluster);
  const urls = [...(port?.isReachable ? [port.url] : []), `${cluster.url}/control`];
  let cause: unknown;
  // Repeat only what changes nothing, because the first request may have arrived.
  for (const url of init.method === "GET" ? urls : urls.slice(0, 1)) {
    try {
      return await fetch(`${url}${path}`, init);
    } catch (error) {
      cause = error;
    }
  }
  throw Object.assign(new Error("The cluster does not respond", { cause }), { code: "ConnectFailed" });
}

/** Resolves with the cluster's faults and time, or with `null` if it has none. Rejects if the user may not see them. */
export async function readControl(cluster: Cluster): Promise<ControlState | null> {
  try {
    const askedMs = Date.now();
    const state = await controlRequest<ControlState | undefined>(cluster, "GET", "/");
    if (state?.controlUrl === undefined) return null;
    // The cluster has read its clock at an unknown moment of the request. Keep the earlier estimate if it lies within
    // that span, so that the time on the page does not jump with each answer.
    const aheadMs = Math.min(Math.max(cluster.now(), state.now) - Date.now(), state.now - askedMs);
    cluster.now = () => (state.paused ? state.now : Date.now() + aheadMs);
    if (ports.get(cluster)?.url !== state.controlUrl) await findPort(cluster, state.controlUrl);
    // A browser that reaches the control port reaches the other brokers too.
    if (ports.get(cluster)?.isReachable) cluster.chooseBroker(answeringBrokers(cluster, state));
    return state;
  } catch (error) {
    const { status = 500 } = error as { status?: number };
    if (status < 500 && !isForbidden(error)) return null;
    throw error;
  }
}

const isForbidden = (error: unknown): boolean => ["signed-out", "no-rights"].includes(problemOf(error).kind);

async function findPort(cluster: Cluster, url: string): Promise<void> {
  const init = { headers: cluster.headers, signal: AbortSignal.timeout(2000) };
  const response = await fetch(`${url}/time`, init).catch(() => undefined);
  ports.set(cluster, { url, isReachable: response?.ok === true });
  // Another program can kill a broker too, before the page Faults has been opened.
  setTimeout(loadConsole, FIRST_VIEW_MS);
}

/** Returns the broker that serves the console. A proxy on another port usually leads to the first one. */
function ownBroker(cluster: Cluster, { brokers }: ControlState): string | undefined {
  return brokers.find((id) => id.endsWith(`:${new URL(cluster.url).port}`)) ?? brokers[0];
}

/** Returns the web services of the brokers that are neither dead nor paused. */
export function answeringBrokers(cluster: Cluster, state: ControlState): string[] {
  return state.brokers
    .filter((id) => !state.stoppedBrokers.includes(id) && !state.pausedBrokers.includes(id))
    .map((id) => (id === ownBroker(cluster, state) ? cluster.url : `http://${id}`));
}

/** The entries that a consumer has received and not acknowledged. */
export interface Held {
  readonly consumer: string;
  readonly entries: readonly string[];
}

export function readHeld(cluster: Cluster, topic: string, subscription: string): Promise<Held[]> {
  return controlRequest(cluster, "GET", `/held?${new URLSearchParams({ topic, subscription })}`);
}

/** Returns the faults and the time of the cluster. `null` if it has none, or if the user may not see them. */
export function useControl(everyMs = 1000): Answer<ControlState | null> {
  return useAnswer<ControlState | null>(
    ["control"],
    (cluster) => readControl(cluster).catch((error) => (isForbidden(error) ? null : Promise.reject(error))),
    { everyMs: (state) => (state === null ? ABSENT_MS : everyMs) },
  );
}

/** Returns the time of the cluster, in ms since 1970. Uses the browser's clock if the cluster does not report its own. */
export function useClusterNow(): number {
  return useControl().data?.now ?? Date.now();
}
