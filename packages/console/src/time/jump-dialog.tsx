import { STILL_PROCESSED } from "@pulsewire/workbench/topics/loss";
import type { ReactNode } from "react";
import type { Cluster } from "../cluster/access/cluster.ts";
import { usePreview } from "../cluster/access/use-preview.ts";
import { expiringUntil } from "../cluster/changes/policy-effects.ts";
import { Confirm } from "../ui/confirm.tsx";
import { entryCount } from "../ui/format.ts";

/** A move of the cluster's time. */
export interface Jump {
  title: string;
  advanceMs: number;
  run: () => Promise<void>;
}

/** A shorter jump does not ask if its effect is unknown, because waiting would have the same effect. */
const LONG_MS = 3_600_000;

/** Resolves with whether the time can move without a question. */
export async function isHarmless(cluster: Cluster, { advanceMs }: Jump): Promise<boolean> {
  // Time must also move while a fault keeps the brokers from answering.
  const entries = await Promise.race([
    expiringUntil(cluster, cluster.now() + advanceMs).catch(() => undefined),
    new Promise<undefined>((resolve) => setTimeout(resolve, advanceMs < LONG_MS ? 500 : 5000)),
  ]);
  return entries === undefined ? advanceMs < LONG_MS : entries === 0;
}

export function JumpDialog({ jump, onClose }: { jump: Jump; onClose: () => void }): ReactNode {
  const { title, advanceMs } = jump;
  const preview = usePreview({
    unchecked: jump,
    read: (cluster) => expiringUntil(cluster, cluster.now() + advanceMs),
    describe: (entries) => ({
      text: `Time cannot move back. A time to live or a quota drops ${entries === 0 ? "no entries" : `up to ${entryCount(entries)}`} that consumers have not acknowledged. An entry counts once for each subscription.${entries > 0 ? ` ${STILL_PROCESSED}` : ""}`,
      change: jump,
      loss: entries > 0 ? "growing" : undefined,
    }),
  });
  return (
    <Confirm title={`Move the time: ${title}`} name={title} preview={preview} verb="Move the time" onClose={onClose} />
  );
}
