/**
 * Says what Apache Pulsar may not repeat if it has transactions. It remembers the acknowledgements of transactions and
 * of unfinished batches apart from the cursor, and a seek clears neither.
 */
import type { AdminError, PulsarAdmin } from "@pulsewire/client/admin";
import { encodeSubscription, encodeTopicWithoutDomain } from "@pulsewire/protocol/rest-paths";
import { each } from "../admin/requests.ts";
import type { Rewind } from "./seek.ts";

/** Whether the cluster has transactions, and whether they have used a subscription on one partition. */
type TransactionUse = "disabled" | "unused" | "possible";

/**
 * Resolves with sentences on the messages that Apache Pulsar with transactions can leave out of a rewind.
 * @param unload The command that unloads the topic.
 */
export async function transactionWarnings(
  admin: PulsarAdmin,
  subscription: string,
  seeks: readonly Rewind[],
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
    ? "To avoid that, let the workers finish their backlog first."
    : `To get those messages too, unload the topic right afterwards: \`${unload}\``;
  return [
    losesBatches &&
      `Apache Pulsar with transactions leaves out the acknowledged messages of a partly acknowledged batch, and then keeps that batch in the backlog. ${remedy}`,
    losesCommits &&
      "If a transaction has acknowledged a message, Apache Pulsar acknowledges it again when the topic is unloaded or its broker restarts. Start the workers at once, and do not unload the topic before they have finished. If it is unloaded earlier, rewind again. On Pulsar 3.0, batches then need a new subscription.",
  ].filter((text) => text !== false);
}

/** Only the shared types lose a part of a batch. A connected consumer can begin one at any time. */
function mayHaveOpenBatch({ kept, place: { stats } }: Rewind): boolean {
  return stats.type !== "Exclusive" && stats.type !== "Failover" && (kept > 0 || stats.consumers.length > 0);
}

async function useIn(admin: PulsarAdmin, name: string, subscription: string): Promise<TransactionUse> {
  const path = `/admin/v3/transactions/pendingAckStats/${encodeTopicWithoutDomain(name)}/${encodeSubscription(subscription)}`;
  try {
    const { state } = await admin.request<{ state?: string }>("GET", path);
    return state === "None" ? "unused" : "possible";
  } catch (error) {
    const { status, reason = "" } = error as Partial<AdminError>;
    return status === 503 && reason.includes("transactionCoordinatorEnabled") ? "disabled" : "possible";
  }
}
