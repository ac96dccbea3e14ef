import type { Worker } from "./crew.ts";
import type { Demo } from "./demo.ts";
import type { NodeGroup } from "./node-group.ts";

/** A broker, a bookie or a worker, as it is now. */
export interface NodeState {
  readonly id: string;
  readonly kind: "broker" | "bookie" | "worker";
  readonly name: string;
  readonly state: "in-use" | "idle" | "dead" | "off";
  readonly detail: string;
}

/** Returns the name of a broker or a bookie. All have the same host, so the port tells them apart. */
export function nameOf(kind: "broker" | "bookie", id: string): string {
  return `${kind} ${id.replace(/.*:/, "")}`;
}

/** Returns the states of all brokers, bookies and workers. */
export function nodesOf(demo: Demo): NodeState[] {
  const { placement } = demo.inspector;
  const statesIn = (kind: "broker" | "bookie", group: NodeGroup, used: readonly string[], use: string): NodeState[] =>
    group.nodes.map(({ id }) => {
      const node = { id, kind, name: nameOf(kind, id) };
      if (group.dead.has(id)) return { ...node, state: "dead", detail: "dead" };
      return used.includes(id) ? { ...node, state: "in-use", detail: use } : { ...node, state: "idle", detail: "idle" };
    });
  return [
    ...statesIn("broker", demo.brokers, placement ? [placement.owner] : [], "owns the topic"),
    ...statesIn("bookie", demo.bookies, placement?.ensemble ?? [], `ledger ${placement?.ledgerId}`),
    ...demo.crew.workers.map(
      (worker): NodeState => ({ id: worker.name, kind: "worker", name: worker.name, ...workerState(demo, worker) }),
    ),
  ];
}

function workerState({ crew, inspector }: Demo, worker: Worker): Pick<NodeState, "state" | "detail"> {
  if (worker.wish === "off") return { state: "off", detail: "not started" };
  if (worker.wish === "dead") return { state: "dead", detail: "dead" };
  if (worker.isRejected) return { state: "idle", detail: "rejected" };
  if (worker.open === undefined || inspector.placement === undefined) return { state: "idle", detail: "connecting" };
  const { activeWorker = worker.name } = inspector.placement;
  if (activeWorker !== worker.name) return { state: "idle", detail: "standby" };
  return { state: "in-use", detail: crew.customersOf(worker).join(", ") || "connected" };
}
