import { type ReactNode, Suspense, useState } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { ActionButton } from "../ui/action-button.tsx";
import { entryCount } from "../ui/format.ts";
import { onDemand } from "../views/page.ts";

const Confirm = onDemand(async () => (await import("../ui/confirm.tsx")).Confirm);

/** A shorter jump does not ask if its effect is unknown, because waiting would have the same effect. */
const LONG_MS = 3_600_000;

interface JumpButtonProps {
  title: string;
  nowMs: number;
  advanceMs: number;
  jump: () => Promise<void>;
}

/** Moves the cluster's time ahead. Asks first if that makes unacknowledged messages expire. */
export function JumpButton({ title, nowMs, advanceMs, jump }: JumpButtonProps): ReactNode {
  const cluster = useCluster();
  const [warning, setWarning] = useState<string>();
  const start = async (): Promise<void> => {
    const { expiringUntil } = await import("../cluster/changes/policy-effects.ts");
    // Time must also move while a fault keeps the brokers from answering.
    const entries = await Promise.race([
      expiringUntil(cluster, nowMs + advanceMs).catch(() => undefined),
      new Promise<undefined>((resolve) => setTimeout(resolve, advanceMs < LONG_MS ? 500 : 5000)),
    ]);
    if (entries === 0 || (entries === undefined && advanceMs < LONG_MS)) return jump();
    setWarning(
      entries === undefined
        ? "The console cannot know whether a time to live or a quota drops messages by then."
        : `A time to live or a quota drops up to ${entryCount(entries)} that consumers have not acknowledged. An entry counts once for each subscription.`,
    );
  };
  return (
    <>
      <ActionButton action={start}>{title}</ActionButton>
      <Suspense>
        {warning !== undefined && (
          <Confirm
            title={`Move the time: ${title}`}
            effect={`${warning} Time cannot move back.`}
            verb="Move the time"
            run={jump}
            onClose={() => setWarning(undefined)}
          />
        )}
      </Suspense>
    </>
  );
}
