import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { PulsarClient, PulsarError, tokenFileAuthentication } from "@pulsewire/client";
import { startBilling } from "./billing.ts";
import { closeDatabase } from "./database.ts";
import { OrderEvent, orders } from "./topics.ts";

const { PULSAR_URL, PULSAR_CA_FILE, PULSAR_TOKEN_FILE } = process.env;
const client = new PulsarClient({
  serviceUrl: PULSAR_URL ?? "pulsar://localhost:6650",
  // The client reads both files for each new connection, so they can be renewed while the service runs.
  tls: PULSAR_CA_FILE ? { caFile: PULSAR_CA_FILE } : undefined,
  authentication: PULSAR_TOKEN_FILE ? tokenFileAuthentication(PULSAR_TOKEN_FILE) : undefined,
  logger: console,
});

function respond(response: ServerResponse, status: number, body: unknown): void {
  // Let callers reuse their connections, but not while the service stops.
  const connection = server.listening ? "keep-alive" : "close";
  response.writeHead(status, { "content-type": "application/json", connection }).end(JSON.stringify(body));
}

const server = createServer(async (request, response) => {
  if (request.url === "/ready" || request.url === "/health") {
    const health = client.health();
    // The API accepts orders while billing waits for its database. So route requests by /ready, and alert on /health.
    const ok = request.url === "/ready" ? health.state === "open" : health.ready;
    return respond(response, ok ? 200 : 503, health);
  }
  if (request.method !== "POST" || request.url !== "/orders") return respond(response, 404, { error: "unknown path" });
  try {
    const body = JSON.parse(await text(request));
    // A request without a type places a new order.
    const event = OrderEvent.parse("type" in body ? body : { type: "placed", id: crypto.randomUUID(), ...body });
    const id = await client.send(orders, event);
    respond(response, 201, { id: id.toString() });
  } catch (error) {
    // Pulsar could not store a valid event, so the caller can try again.
    const status = error instanceof PulsarError ? 503 : 400;
    respond(response, status, { error: String(error) });
  }
});

let isStopping = false;

/** Accepts no more requests, finishes those that have been started, and then the orders in progress. */
async function stop(): Promise<void> {
  // A launcher can deliver a signal twice.
  if (isStopping) return;
  isStopping = true;
  const closed = once(server, "close");
  server.close();
  // Do not wait longer for callers that are too slow.
  const limit = setTimeout(() => server.closeAllConnections(), 5_000);
  await closed;
  clearTimeout(limit);
  // Requests need the client, and its handlers need the database.
  await client.close({ drain: true, timeoutMs: 20_000 });
  await closeDatabase();
}

for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, stop);

await startBilling(client).catch((error) => {
  if (error.code !== "AlreadyClosed") throw error; // A signal during the start is no failure.
});
if (!isStopping) {
  server.listen(Number(process.env.PORT ?? 3000), "127.0.0.1", () => {
    console.log(`listening on http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  });
}
