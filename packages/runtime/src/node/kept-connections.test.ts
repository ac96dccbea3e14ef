import { once } from "node:events";
import { createServer as createPlainServer } from "node:http";
import { createServer } from "node:https";
import { promisify } from "node:util";
import { describe, expect, it, onTestFinished } from "vitest";
import { AddressOrder } from "./address-order.ts";
import { certify } from "./certificate-fixture.ts";
import { KeptConnections } from "./kept-connections.ts";
import { nodeFetch } from "./node-fetch.ts";
import { SecureContexts } from "./secure-contexts.ts";

const SERVER = certify("broker");
/** Has the addresses 127.0.0.2 and ::1. */
const NUMBERED = certify("n", undefined, [
  [127, 0, 0, 2],
  [...Array(15).fill(0), 1],
]);
const TRUSTED = { ca: SERVER.cert, serverName: "broker" };

/** Starts a server that answers with the number of the connection, and the name in the client's certificate. */
async function start(identity = SERVER, scheme = "https") {
  const sockets = [];
  const seen = [];
  const create = scheme === "https" ? createServer : createPlainServer;
  const server = create({ ...identity, requestCert: true, rejectUnauthorized: false }, (request, response) => {
    const { socket, method, url } = request;
    const isReused = sockets.includes(socket);
    if (!isReused) sockets.push(socket);
    seen.push(`${method} ${url}`);
    if (url === "/always-cut" || (url === "/cut" && isReused)) return socket.destroy();
    response.end([sockets.indexOf(socket), socket.getPeerCertificate?.().subject?.CN].join(" ").trim());
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => server.close().closeAllConnections());
  // The agent's clock stands still, so that a busy machine opens no new connection.
  const real = new KeptConnections();
  const kept = { agentFor: (tls) => Object.assign(real.agentFor(tls, 0), { keepSocketAlive: () => true }) };
  const memory = { order: new AddressOrder(), contexts: new SecureContexts(), kept };
  const ask = (tls, method = "GET", path = "/") =>
    nodeFetch(new Request(`${scheme}://127.0.0.1:${server.address().port}${path}`, { method }), { tls }, memory).then(
      (response) => response.text(),
      (error) => error.code,
    );
  return { ask, seen };
}

describe("an HTTPS connection", () => {
  it("serves later reads, until a certificate is renewed", async () => {
    const { ask } = await start();
    let identity = certify("old");
    let ca = SERVER.cert;
    const tls = () => ({ serverName: "broker", renewed: { identity: () => identity, ca: () => ca } });
    expect([await ask(tls()), await ask(tls())]).toEqual(["0 old", "0 old"]);
    identity = certify("new");
    expect([await ask(tls()), await ask(tls())]).toEqual(["1 new", "1 new"]);
    ca = certify("other").cert;
    expect(await ask(tls())).toBe("TlsFailed");
  });

  it.each([{ verifyHostname: false }, { serverName: "127.0.0.2" }, { serverName: "::1" }, { serverName: "[::1]" }])(
    "serves later reads with %j",
    async (settings) => {
      const { ask } = await start(NUMBERED);
      const tls = { ca: NUMBERED.cert, ...settings };
      expect([await ask(tls), await ask(tls), await ask({ ca: tls.ca, serverName: "127.0.0.3" })]).toEqual([
        "0",
        "0",
        "TlsFailed",
      ]);
    },
  );

  it.each([
    [{ ca: SERVER.cert, verifyHostname: false }, { ca: SERVER.cert }],
    [{ allowInsecure: true }, {}],
    [TRUSTED, { ...TRUSTED, serverName: "other" }],
    [TRUSTED, { ...TRUSTED, serverName: "10.0.0.1" }],
  ])("serves no request that checks the server differently (%#)", async (first, second) => {
    const { ask } = await start();
    expect([await ask(first), await ask(second)]).toEqual(["0", "TlsFailed"]);
  });

  it("is not shared by two addresses of the server, which the handshake does not name", () => {
    const kept = new KeptConnections();
    const agents = ["10.0.0.1", "10.0.0.2", "10.0.0.1"].map((serverName) => kept.agentFor({ serverName }, 0));
    expect(agents.map((agent) => agents.indexOf(agent))).toEqual([0, 1, 0]);
  });

  it("is not reused after a pause of a second, even if no timer has run", () => {
    const kept = new KeptConnections();
    const agents = [0, 900, 1800, 2800].map((nowMs) => kept.agentFor(TRUSTED, nowMs));
    expect(agents.map((agent) => agents.indexOf(agent))).toEqual([0, 0, 0, 3]);
  });
});

describe.each(["http", "https"])("a connection for %s", (scheme) => {
  it("serves reads in a row, and concurrent reads get one each", async () => {
    const { ask } = await start(SERVER, scheme);
    expect([await ask(TRUSTED), await ask(TRUSTED), await ask(TRUSTED)]).toEqual(["0", "0", "0"]);
    for (const _ of [1, 2]) expect((await Promise.all([ask(TRUSTED), ask(TRUSTED)])).sort()).toEqual(["0", "1"]);
  });

  it("is replaced once if the server closes it, and carries no change", async () => {
    const { ask, seen } = await start(SERVER, scheme);
    const results = [];
    for (const request of [
      ["GET", "/cut"],
      ["GET", "/always-cut"],
      ...["POST", "PUT", "DELETE"].map((method) => [method, "/cut"]),
    ]) {
      await ask(TRUSTED);
      seen.length = 0;
      results.push([await ask(TRUSTED, ...request), seen.length]);
    }
    expect(results).toEqual([["1", 2], ["ConnectFailed", 2], ...Array(3).fill([expect.stringMatching(/^\d+$/), 1])]);
  });
});

it("lets the process end while it keeps a connection", async () => {
  const server = createPlainServer((_, response) => response.end()).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => server.close().closeAllConnections());
  server.on("connection", (socket) => socket.unref());
  const sockets = () => process.getActiveResourcesInfo().filter((name) => name === "TCPSocketWrap").length;
  const before = sockets();
  await nodeFetch(new Request(`http://127.0.0.1:${server.address().port}`));
  await new Promise(setImmediate);
  expect(await promisify(server.getConnections).call(server)).toBe(1);
  expect(sockets()).toBeLessThanOrEqual(before);
});
