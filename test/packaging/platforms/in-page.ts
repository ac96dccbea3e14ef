// Runs the cases in a browser, and posts the results.
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { type Addresses, type Results, runCases, type Scene, same, TIMEOUT_MS } from "./scene.ts";

/** A cluster inside the page serves the URLs of the one outside. */
async function msw({ webSocketUrl, adminUrl }: Scene): Promise<void> {
  const { pulsarHandlers, startTestCluster } = await import("@pulsewire/server/msw");
  const { setupWorker } = await import("msw/browser");
  await using t = await startTestCluster({ clock: "virtual" });
  await setupWorker(...pulsarHandlers(t, { webSocketUrl, adminUrl })).start({
    quiet: true,
    onUnhandledFrame: "bypass",
  });
  await using client = new PulsarClient({ serviceUrl: webSocketUrl });
  const consumer = await client.subscribe({ topic: "orders", subscription: "s", type: "Shared" });
  const producer = await client.createProducer({ topic: "orders" });
  await producer.send({ data: "in an hour", deliverAfterMs: 3_600_000 });
  await producer.send("now");
  same((await consumer.receive(TIMEOUT_MS)).text(), "now");
  const admin = new PulsarAdmin({ serviceUrl: adminUrl });
  same(await admin.topics.list("public/default"), ["persistent://public/default/orders"]);
  same(await admin.schemas.post("notes", { type: "STRING", schema: "", properties: {} }), 0);
  await t.time.advance(3_610_000);
  same((await consumer.receive(TIMEOUT_MS)).text(), "in an hour");
}

async function run(): Promise<Results> {
  const canEvaluate = await Promise.resolve()
    .then(() => new Function("return true")())
    .catch(() => false);
  same(canEvaluate, false);
  const addresses: Addresses = JSON.parse(decodeURIComponent(location.hash.slice(1)));
  // Loaded here, so that an error of an import is posted too.
  const { CASES } = await import("./cases.ts");
  return runCases({ ...CASES, "MSW in a page": msw }, addresses, addresses.webSocketUrl);
}

const post = (results: Results): void => void fetch("/results", { method: "POST", body: JSON.stringify(results) });
addEventListener("error", ({ message }) => post({ uncaught: message }));
addEventListener("unhandledrejection", ({ reason }) => post({ uncaught: String(reason) }));
void run().then(post);
