import type { ClusterLink } from "../cluster-link.ts";

/** Returns a `fetch` that passes the requests below `clusterUrl` to the cluster of the page, and rejects all others. */
export function linkedFetch(cluster: ClusterLink, clusterUrl: string): typeof fetch {
  return async (input, init) => {
    const request = new Request(input, init);
    const { url, method, signal } = request;
    if (!url.startsWith(clusterUrl)) throw new TypeError(`${url} is not part of the playground`);
    const bytes = await request.arrayBuffer();
    signal.throwIfAborted();
    const sent = { method, headers: [...request.headers], body: bytes.byteLength === 0 ? null : bytes };
    const response = await new Promise<Response>((resolve, reject) => {
      signal.addEventListener("abort", () => reject(signal.reason));
      cluster.fetch(url.slice(clusterUrl.length - 1), sent).then(resolve, reject);
    });
    // The console must get objects of the frame's own classes.
    const body = await response.arrayBuffer();
    const { status, statusText, headers } = response;
    return new Response(body.byteLength === 0 ? null : body, { status, statusText, headers: [...headers] });
  };
}
