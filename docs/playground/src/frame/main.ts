// Starts the unchanged console in the frame, with a `fetch` and a `WebSocket` that lead to the cluster of the page.
import type { LinkedFrame } from "../cluster-link.ts";
import { linkedFetch } from "./linked-fetch.ts";
import { LinkedSocket } from "./linked-socket.ts";

const consoleUrl = new URL("./", location.href).href;
const playgroundUrl = new URL("../", consoleUrl).href;
const cluster = (frameElement as LinkedFrame | null)?.cluster;

// A console in a tab of its own has no cluster.
if (cluster === undefined) location.replace(playgroundUrl + location.search);
else {
  Object.assign(globalThis, {
    fetch: linkedFetch(cluster, playgroundUrl),
    WebSocket: LinkedSocket.bind(undefined, cluster),
  });
  // The console finds its cluster by the address of this script, which must not depend on the view.
  document.querySelector("script")?.setAttribute("src", import.meta.url);
  const view = new URL(consoleUrl + (new URLSearchParams(location.search).get("view") ?? "")).href;
  history.replaceState(null, "", view.startsWith(consoleUrl) ? view : consoleUrl);
  await import("web-console");
}
