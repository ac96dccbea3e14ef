import { defineQueue, defineTopic, jsonSchema } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";

const visits = defineTopic("visits", { schema: jsonSchema<{ page: string }>() });
const mails = defineQueue("mails", { schema: jsonSchema<{ to: string }>(), attempts: 3 });
await using t = await startTestCluster({ topics: [visits, mails] });

// A stream of events: each subscription gets every event.
const stats = await t.client.subscribe({ topic: visits, subscription: "stats" });
void stats.run(({ value }) => console.log(`a visit to ${value.page}`));
await t.client.send(visits, { page: "/cart" });

// A queue of jobs: workers share the jobs, and retry those that fail.
const worker = await t.client.subscribe(mails);
void worker.run(({ value }) => console.log(`a mail to ${value.to}`), { concurrency: 5 });
await t.client.send(mails, { to: "ada@example.com" });
await t.settle();
