import type { Hop } from "../demo/journeys.ts";
import { byId, element, placeOf } from "./elements.ts";
import { pathBetween } from "./routes.ts";

const HOP_MS = 400;
/** How long a dot stays where it was stopped. */
const REST_MS = { order: 0, copy: 0, retry: 0, failed: 500, duplicate: 1200 } as const;
/** A backlog can release thousands of orders at once. The counters include those that get no dot. */
const ORDERS_MAX = 24;

/** Moves a dot along the wires for each hop. A real hop takes milliseconds, so the dots follow the facts with a delay. */
export class Dots {
  /** The end of the last hop of each order that is on its way. */
  readonly #moving = new Map<number, Promise<unknown>>();
  readonly #reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

  move(hop: Hop): void {
    const { orderId } = hop;
    const earlier = this.#moving.get(orderId);
    if (this.#reducedMotion.matches || document.hidden) return;
    if (earlier === undefined && this.#moving.size >= ORDERS_MAX) return;
    const moving = Promise.resolve(earlier)
      .then(() => Promise.all(hop.to.map((to) => travel(hop, to))))
      .finally(() => this.#moving.get(orderId) === moving && this.#moving.delete(orderId));
    this.#moving.set(orderId, moving);
  }
}

async function travel({ orderId, kind, from }: Hop, to: string): Promise<void> {
  // A ledger keeps a dead bookie in its ensemble if it finds no other one.
  if (kind === "copy" && placeOf(to).dataset.state === "dead") return;
  const dot = element("span", `dot ${kind}`, kind === "copy" ? "" : String(orderId));
  Object.assign(dot.dataset, { from, to });
  dot.style.offsetPath = `path("${pathBetween(from, to)}")`;
  byId("dots").append(dot);
  const timing = { duration: HOP_MS, endDelay: REST_MS[kind], easing: "ease-in-out", fill: "forwards" } as const;
  const animation = dot.animate({ offsetDistance: ["0%", "100%"] }, timing);
  await animation.finished;
  dot.remove();
  // The browser keeps an animation that still has an effect.
  animation.cancel();
}
