import { PulsarAdmin } from "@pulsewire/client/admin";

const { topics } = new PulsarAdmin({ serviceUrl: process.env.PULSAR_ADMIN_URL ?? "http://localhost:8080" });
await topics.createPartitioned("outbox-orders", 3);
await topics.setPolicy("outbox-orders", "deduplicationEnabled", true);
await topics.setPolicy("outbox-orders", "retention", { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
