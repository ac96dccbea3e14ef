import { PulsarAdmin } from "@pulsewire/client/admin";

const { topics } = new PulsarAdmin({ serviceUrl: process.env.PULSAR_ADMIN_URL ?? "http://localhost:8080" });
await topics.create("outbox-orders").catch((error) => {
  if (error.status !== 409) throw error; // A topic that exists needs the policies too.
});
await topics.setPolicy("outbox-orders", "deduplicationEnabled", true);
await topics.setPolicy("outbox-orders", "retention", { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
