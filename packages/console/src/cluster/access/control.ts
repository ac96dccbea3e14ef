import type { Cluster } from "./cluster.ts";
import { type Answer, useAnswer } from "./use-answer.ts";

/** A fault that lasts until it is ended. */
export interface ActiveFault {
  readonly id: number;
  readonly type: string;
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
  readonly now: number;
  readonly paused: boolean;
  readonly faults: readonly ActiveFault[];
}

/** Time after which a request to the control port counts as failed, in ms. Moving time by a day can take a while. */
const TIMEOUT_MS = 60_000;

/** Time after which to ask a cluster again that had no control API, in ms. */
const ABSENT_MS = 60_000;

/** The control port of each cluster, if the browser can reach it. */
const ports = new WeakMap<Cluster, string>();

/** Sends a request to the control API. Rejects with an error that has a `status` if the cluster rejects it. */
export async function controlRequest<T>(cluster: Cluster, method: string, path: string, body?: unknown): Promise<T> {
  const direct = ports.get(cluster);
  const init: RequestInit = {
    method,
    headers: cluster.headers,
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    signal: AbortSignal.timeout(TIMEOUT_MS),
  };
  const response = await fetchEither(direct, `${cluster.url}/control`, path, init);
  const isJson = response.headers.get("content-type")?.includes("json") === true;
  const answer: unknown = isJson ? await response.json() : undefined;
  if (response.ok) return answer as T;
  const { reason = response.statusText } = (answer ?? {}) as { reason?: string };
  throw Object.assign(new Error(reason), { status: response.status, reason });
}

/** Uses the control port, which survives the death of a broker, or else the admin port. */
async function fetchEither(
  direct: string | undefined,
  admin: string,
  path: string,
  init: RequestInit,
): Promise<Response> {
  if (direct !== undefined) {
    try {
      return await fetch(`${direct}${path}`, init);
    } catch (error) {
      // Repeat only what changes nothing, because the first request may have arrived.
      if (init.method !== "GET") throw gone(error);
    }
  }
  try {
    return await fetch(`${admin}${path}`, init);
  } catch (error) {
    throw gone(error);
  }
}

function gone(cause: unknown): Error {
  return Object.assign(new Error("The cluster does not respond", { cause }), { code: "ConnectFailed" });
}

/** Resolves with the state of the cluster's faults and time, or with `null` if the cluster does not have these. */
async function readControl(cluster: Cluster, before: ControlState | null | undefined): Promise<ControlState | null> {
  try {
    const state = await controlRequest<ControlState | undefined>(cluster, "GET", "/");
    if (state?.controlUrl === undefined) return null;
    if (before === undefined || before === null) await findPort(cluster, state.controlUrl);
    return state;
  } catch (error) {
    const { status } = error as { status?: number };
    if (status !== undefined && status < 500) return null;
    throw error;
  }
}

/** Uses the control port from now on, unless a tunnel or a container hides it from the browser. */
async function findPort(cluster: Cluster, url: string): Promise<void> {
  try {
    const response = await fetch(`${url}/time`, { headers: cluster.headers, signal: AbortSignal.timeout(2000) });
    if (response.ok) ports.set(cluster, url);
  } catch {
    // Requests to the admin port work as well, except while its broker restarts.
  }
}

/** The entries that a consumer has received and not acknowledged. */
export interface Held {
  readonly consumer: string;
  readonly entries: readonly string[];
}

export function readHeld(cluster: Cluster, topic: string, subscription: string): Promise<Held[]> {
  return controlRequest(cluster, "GET", `/held?${new URLSearchParams({ topic, subscription })}`);
}

/** Returns the faults and the time of the cluster. `null` if the cluster does not have these. */
export function useControl(everyMs = 1000): Answer<ControlState | null> {
  return useAnswer<ControlState | null>(["control"], (cluster, _, before) => readControl(cluster, before), {
    everyMs: (state) => (state === null ? ABSENT_MS : everyMs),
  });
}
