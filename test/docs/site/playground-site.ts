import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buildPlayground } from "../../../docs/playground/build.mjs";
import { servePlayground } from "../../../docs/playground/serve.mjs";

/** Builds the playground alone, and serves it below a path prefix. All other paths get status 404. */
export async function startPlaygroundSite() {
  const base = "/some/prefix/playground/";
  const files: Map<string, string> = await buildPlayground();
  const serve = servePlayground(files, base);
  const server = createServer((request, response) =>
    serve(request, response, () => response.writeHead(404).end("Not found")),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`,
    files,
    async stop() {
      server.closeAllConnections();
      await once(server.close(), "close");
    },
  };
}
