/**
 * Says what Apache Pulsar may not repeat if it has transactions. It remembers the acknowledgements of transactions and
 * of unfinished batches apart from the cursor, and a seek clears neither.
 */
import { AdminError, type PulsarAdmin } from "@pulsewire/client/admin";
import { encodeSubscription, encodeTopicWithoutDomain } from "@pulsewire/protocol/rest-paths";
import { each } from "@pulsewire/workbench/admin/requests";
import type { Seek } from "./replay-plan.ts";

/** Whether the cluster has transactions, and whether they have used a subscription on one partition. */
type TransactionUse = "disabled" | "unused" | "possible";

/** @param unload The command that unloads the topic. */
export async function transactionWarnings(
  admin: PulsarAdmin,
  subscription: string,
  seeks: readonly Seek[],
  unload: string,
): Promise<string[]> {
  const parts = await each(seeks, async (seek) => ({
    ...seek,
    use: await useIn(admin, seek.place.name, subscription),
  }));
  const losesBatches = parts.some((part) => part.use !== "disabled" && mayHaveOpenBatch(part));
  const losesCommits = parts.some(({ use, again }) => use === "possible" && again > 0);
  // An unload cures the first limit, and triggers the second.
  const remedy = losesCommits
    ? "To avoid that, let the workers finish their backlog before you replay."
    : `To get those messages too, unload the topic right after the replay: \`${unload}\``;
  return [
    losesBatches &&
      `Apache Pulsar with transactions leaves out the acknowledged messages of a partly acknowledged batch, and then keeps that batch in the backlog. ${remedy}`,
    losesCommits &&
      "If a transaction has acknowledged a message, Apache Pulsar acknowledges it again when the topic is unloaded or its broker restarts. Start the workers at once, and do not unload the topic before they have finished. If it is unloaded earlier, replay again. On Pulsar 3.0, batches then need a new subscription.",
  ].filter((text) => text !== false);
}

/** Only the shared types lose a part of a batch. A connected consumer can begin one at any time. */
function mayHaveOpenBatch({ kept, place: { stats } }: Seek): boolean {
  return stats.type !== "Exclusive" && stats.type !== "Failover" && (kept > 0 || stats.consumers.length > 0);
}

async function useIn(admin: PulsarAdmin, name: string, subscription: string): Promise<TransactionUse> {
  const path = `/admin/v3/transactions/pendingAckStats/${encodeTopicWithoutDomain(name)}/${encodeSubscription(subscription)}`;
  try {
    const { state } = await admin.request<{ state?: string }>("GET", path);
    return state === "None" ? "unused" : "possible";
  } catch (error) {
    if (!(error instanceof AdminError)) throw error;
    return error.status === 503 && error.reason.includes("transactionCoordinatorEnabled") ? "disabled" : "possible";
  }
}
