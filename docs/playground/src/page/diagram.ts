import type { Demo } from "../demo/demo.ts";
import { type NodeState, nodesOf } from "../demo/scene.ts";
import { Dots } from "./dots.ts";
import { byId, element, fill, placeOf } from "./elements.ts";
import { pathBetween } from "./routes.ts";

const ACTIONS = { "in-use": "Kill", idle: "Kill", dead: "Restart", off: "Start" } as const;

/** Draws the demo: its counters, its nodes, the wires between those in use, and the orders on their way. */
export class Diagram {
  readonly #demo: Demo;

  constructor(demo: Demo) {
    this.#demo = demo;
    for (const node of nodesOf(demo)) byId(`${node.kind}s`).append(buttonFor(node));
    const dots = new Dots();
    demo.journeys.onHop = (hop) => dots.move(hop);
    new ResizeObserver(() => this.refresh()).observe(byId("diagram"));
  }

  refresh(): void {
    const { tally, inspector, crew } = this.#demo;
    const { counts, unsent } = tally;
    for (const [name, count] of Object.entries(counts)) showCount(name, count);
    // One order is briefly on its way even in a healthy cluster.
    fill("unsent", unsent > 1 ? `${unsent} orders wait` : "topic orders");
    byId("unsent").classList.toggle("some", unsent > 1);
    const backlog = inspector.placement?.backlog;
    fill("backlog", backlog === undefined ? "no answer" : `backlog ${backlog}`);
    byId("backlog").classList.toggle("some", backlog === undefined || backlog > 1);
    showCount("letters", inspector.openLetters);

    const nodes = nodesOf(this.#demo);
    for (const node of nodes) showNode(node);
    for (const { name, charges } of crew.workers) fill(`charges-${name}`, charges === 0 ? "" : `${charges} charged`);
    fill("wires", ...wiresOf(nodes));
  }
}

function showCount(id: string, count: number): void {
  fill(id, count.toLocaleString("en"));
  byId(id).classList.toggle("some", count > 0);
}

function buttonFor({ id, kind, name }: NodeState): HTMLElement {
  const part = (className: string): HTMLElement =>
    Object.assign(element("span", className), { id: `${className}-${id}` });
  const button = element("button", `node ${kind}`, part("action"), element("b", "", name), part("detail"));
  if (kind === "worker") button.append(part("charges"));
  return Object.assign(button, { id: `at-${id}`, type: "button" });
}

function showNode({ id, state, detail }: NodeState): void {
  fill(`detail-${id}`, detail);
  placeOf(id).dataset.state = state;
  fill(`action-${id}`, ACTIONS[state]);
}

/** Returns the wires, with those in use last, so that they lie on top. */
function wiresOf(nodes: readonly NodeState[]): SVGElement[] {
  const wires: SVGElement[] = [];
  const add = (from: string, to: string, className: string): void => {
    const path = document.createElementNS("http://www.w3.org/2000/svg", "path");
    path.setAttribute("d", pathBetween(from, to));
    path.setAttribute("class", className);
    if (className === "spare") wires.unshift(path);
    else wires.push(path);
  };
  const brokers = nodes.filter(({ kind }) => kind === "broker");
  const owner = brokers.find(({ state }) => state === "in-use");
  for (const { id, kind, state } of nodes) {
    const use = state === "in-use" && owner !== undefined ? kind : "spare";
    if (kind === "broker") {
      add("shop", id, use);
      add(id, "subscription", use);
    } else if (kind === "worker") {
      add("subscription", id, use);
      add(id, "letters", "spare");
    } else for (const broker of owner ? [owner] : brokers) add(broker.id, id, use);
  }
  return wires;
}
