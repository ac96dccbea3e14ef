import { PulsarClient } from "@pulsewire/client";
import { startBilling } from "./billing.ts";

const client = new PulsarClient({ serviceUrl: process.env.PULSEWIRE_URL ?? "pulsar://localhost:6650" });
await startBilling(client);
console.log("Billing is running");

// Finish the orders in progress before each restart, and after Ctrl-C.
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => client.close({ drain: true }));
