import type { ClusterLink, LinkedFrame } from "../cluster-link.ts";
import { byId } from "./elements.ts";

/** Views of the console, as paths below `console/`. */
export const VIEWS = {
  messages: "topic/messages?topic=public/default/orders",
  subscriptions: "topic/subscriptions?topic=public/default/orders",
  storage: "topic/storage?topic=public/default/orders",
  letters: "topic/letters?topic=public/default/orders-billing-DLQ",
  brokers: "brokers",
} as const;

/** Opens the console at the view that the address of the page names. Returns the function that shows another view. */
export function openConsole(cluster: ClusterLink): (view: string) => void {
  const frame: LinkedFrame = Object.assign(document.createElement("iframe"), { title: "Web console", cluster });
  const startAt = (view: string): string => `console/?${new URLSearchParams({ view })}`;
  frame.src = startAt(new URLSearchParams(location.search).get("view") ?? VIEWS.messages);
  byId("console").replaceChildren(frame);
  return (view) => {
    const inside = frame.contentWindow as Window;
    // The router of a running console follows its history.
    if (inside.document.querySelector("#app > *") !== null) {
      inside.history.replaceState(inside.history.state, "", new URL(`console/${view}`, location.href));
    } else frame.src = startAt(view);
  };
}

/** Lets the console's addresses work on a static site. Resolves with `false` if the browser has no service workers. */
export async function serveConsoleAddresses(): Promise<boolean> {
  try {
    return (await navigator.serviceWorker.register("console/service-worker.js")) !== undefined;
  } catch {
    // The property is missing without HTTPS, and some browsers reject the call in a private window.
    return false;
  }
}
