import { AlreadyClosedError, PulsarClient } from "@pulsewire/client";
import { startBilling } from "./billing.ts";

const client = new PulsarClient({ serviceUrl: process.env.PULSEWIRE_URL ?? "pulsar://localhost:6650" });
// Finish the orders in progress before each restart, and after Ctrl-C.
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => client.close({ drain: true }));

try {
  await startBilling(client);
  console.log("Billing is running");
} catch (error) {
  if (!(error instanceof AlreadyClosedError)) throw error; // A signal during the start is no failure.
}
