import { extname } from "node:path";

const TYPES = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".svg": "image/svg+xml" };

/** Returns a handler for Node's HTTP server that serves the files of `buildPlayground` below a path, as a static site does. */
export function servePlayground(files, base) {
  return (request, response, next) => {
    const [path] = request.url.split("?");
    const name = path.slice(base.length).replace(/(?<=^|\/)$/, "index.html");
    if (!path.startsWith(base) || !files.has(name)) return next();
    response.setHeader("content-type", `${TYPES[extname(name)] ?? "text/plain"}; charset=utf-8`);
    response.end(files.get(name));
  };
}
