import type { Worker } from "../demo/crew.ts";
import type { Demo } from "../demo/demo.ts";
import type { NodeGroup } from "../demo/node-group.ts";
import { byId, element, fill } from "./elements.ts";

/** Shows the counters, the workers and the nodes as they are now. */
export function showStatus({ tally, till, crew, inspector, brokers, bookies }: Demo): void {
  for (const [name, count] of Object.entries(tally.counts)) {
    fill(name, count.toLocaleString("en"));
    byId(name).classList.toggle("some", count > 0);
  }
  fill("workers", ...crew.workers.map(workerRow));
  fill(
    "worker-result",
    crew.problem ?? (crew.size === 0 ? "Without a worker, the orders wait in the subscription." : ""),
  );
  fill("brokers", ...nodeChips(brokers, inspector.busyNodes));
  fill("bookies", ...nodeChips(bookies, inspector.busyNodes));
  fill("problem", problemOf(till.problem, tally.isFull));
}

function problemOf(sendError: string | undefined, isFull: boolean): string {
  if (isFull) return "The shop has paused, because too many orders are open. Add a worker, or reload the page.";
  return sendError === undefined ? "" : `The shop keeps trying to send an order. ${sendError}`;
}

function workerRow({ name, type, charges, latest }: Worker): HTMLElement {
  const last = latest === undefined ? "" : `, last ${latest.customer}`;
  return element("li", "", element("b", "", name), ` ${type}, charged ${charges}${last}`);
}

function nodeChips({ nodes, dead }: NodeGroup, busyNodes: readonly string[]): HTMLElement[] {
  return nodes.map((node) => {
    const living = busyNodes.includes(node.id) ? "in use" : "idle";
    const state = dead.has(node) ? "dead" : living;
    return element("li", state.replace(" ", "-"), element("b", "", node.id.replace(/.*:/, ":")), ` ${state}`);
  });
}
