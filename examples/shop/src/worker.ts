import { PulsarClient } from "@pulsewire/client";
import { startBilling } from "./billing.ts";

const client = new PulsarClient({ serviceUrl: process.env.PULSEWIRE_URL ?? "pulsar://localhost:6650" });
// Finish the orders in progress before each restart, and after Ctrl-C.
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => client.close({ drain: true }));

await startBilling(client).then(
  () => console.log("Billing is running"),
  (error) => {
    if (error.code !== "AlreadyClosed") throw error; // A signal during the start is no failure.
  },
);
