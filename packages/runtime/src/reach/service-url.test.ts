import * as fc from "fast-check";
import { expect, it } from "vitest";
import { hostAndPort, readServiceUrl } from "./service-url.ts";

/** The ports to try for a host that names none, and the paths as they are written and read. */
const SCHEMES = {
  pulsar: { ports: [6650], paths: { "": "", "/": "" } },
  "pulsar+ssl": { ports: [6651], paths: { "": "", "/": "" } },
  ws: { ports: [80, 8080], paths: { "": "/ws/binary", "/": "/ws/binary", "/a/?b=c,d": "/a/?b=c,d" } },
  wss: { ports: [443, 8443], paths: { "": "/ws/binary", "?a": "?a" } },
  http: { ports: [80, 8080], paths: { "": "", "/admin/v2/": "", "/a/b/": "/a/b" } },
  https: { ports: [443, 8443], paths: { "/": "", "/a/admin/v2": "/a", "/admin/v2/a": "/admin/v2/a" } },
};

it("reads the scheme, each host and the path of a service URL, and writes each host back", async () => {
  const host = fc.record({
    name: fc.constantFrom("a", "a.b-c_d", "10.0.0.1", "[::1]", "[2001:db8::10.0.0.1]"),
    port: fc.constantFrom(undefined, undefined, 1, 80, 6650, 65_535),
  });
  const forms = Object.entries(SCHEMES).flatMap(([scheme, { ports, paths }]) =>
    Object.entries(paths).map(([written, path]) => ({ scheme, ports, written, path })),
  );
  const property = fc.property(fc.array(host, { minLength: 1, maxLength: 3 }), (hosts) => {
    for (const { scheme, ports, written, path } of forms) {
      const url = readServiceUrl(
        `${scheme}://${hosts.map(({ name, port }) => name + (port ? `:${port}` : ""))}${written}`,
      );
      const tried = scheme.startsWith("http") && path !== "" ? ports.slice(0, 1) : ports;
      const addresses = hosts.flatMap(({ name, port }) => (port ? [port] : tried).map((own) => `${name}:${own}`));
      expect([url.scheme, url.hosts.map(hostAndPort), url.path]).toEqual([scheme, addresses, path]);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 15 });
});
