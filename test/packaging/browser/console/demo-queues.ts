import { defineQueue, FinalError, type PulsarClient } from "@pulsewire/client";
import { type PulsarAdmin, QueueAdmin } from "@pulsewire/client/admin";
import type { Cluster } from "@pulsewire/server";
import { applyQueues } from "./apply-queues.ts";
import { bulk, mails, shop } from "./queue-definitions.ts";

/** Adds a queue with jobs in each state, one with a schedule, a paused one, and one as Pulsewire 0.7.0 has stored it. */
export async function addDemoQueues(cluster: Cluster, client: PulsarClient, admin: PulsarAdmin): Promise<void> {
  await applyQueues(cluster, { mails, bulk, shop, exports: defineQueue("payments/eu/monthly-statement-exports") });
  await admin.subscriptions.create("thumbnails", "workers");
  await admin.topics.create("thumbnails-workers-STARTS");
  await new QueueAdmin(bulk, { client, admin }).pause();
  await Promise.all(Array.from({ length: 1200 }, (_, i) => client.send(bulk, `newsletter ${i}`)));
  void (await client.subscribe(shop)).run(() => undefined);
  const deliver = async ({ value: { to } }, { signal }): Promise<void> => {
    if (to.startsWith("slow")) await new Promise((resolve) => signal.addEventListener("abort", resolve));
    else if (to.endsWith(".org")) throw new Error("the server is busy");
    else
      throw new FinalError(to.includes("@") ? `the mailbox has ${to.length} MB too much` : "the address has no domain");
  };
  for (const consumerName of ["mailer-1", "mailer-2"])
    void (await client.subscribe({ ...mails, consumerName })).run(deliver, { onError: () => undefined });
  const names = ["ada", "grace", "linus", "barbara", "edsger"];
  for (const domain of ["@example.com", "", "@example.org"])
    for (const name of names) await client.send(mails, { to: name + domain });
  for (const name of names) await client.send(mails, { to: `${name}@example.net` }, { deliverAfterMs: 86_400_000 });
  for (const name of names) await client.send(mails, { to: `slow-${name}@example.com` });
}
