import { type ReactNode, Suspense, useState } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { controlRequest, useControl } from "../cluster/access/control.ts";
import { ActionButton } from "../ui/action-button.tsx";
import { time } from "../ui/format.ts";
import { onDemand } from "../views/page.ts";
import type { Jump } from "./jump-dialog.tsx";

const JumpDialog = onDemand(async () => (await import("./jump-dialog.tsx")).JumpDialog);

const STEPS = [
  ["+1 s", 1000],
  ["+30 s", 30_000],
  ["+1 day", 86_400_000],
] as const;

/** The time of the cluster, which can stand still or jump ahead. Hidden for clusters that only have the real time. */
export function ClusterTime(): ReactNode {
  const cluster = useCluster();
  const { data, refetch } = useControl();
  const [asked, setAsked] = useState<Jump>();
  if (data === undefined || data === null) return null;
  const change = async (body: object): Promise<void> => {
    await controlRequest(cluster, "POST", "/time", body);
    await refetch();
  };
  const move = async (title: string, advanceMs: number): Promise<void> => {
    const jump: Jump = { title, advanceMs, run: () => change({ advanceMs }) };
    const { isHarmless } = await import("./jump-dialog.tsx");
    return (await isHarmless(cluster, jump, data.now)) ? jump.run() : setAsked(jump);
  };
  const text = time(data.now);
  return (
    <section className="clock" aria-label="Cluster time">
      <span className="soft">Cluster time{data.paused && " · paused"}</span>
      <p>
        <b>{text.slice(11, 19)}</b> <span className="soft">{text.slice(0, 10)}</span>
      </p>
      <div>
        <ActionButton action={() => change({ paused: !data.paused })}>{data.paused ? "Run" : "Pause"}</ActionButton>
        {STEPS.map(([title, advanceMs]) => (
          <ActionButton key={title} action={() => move(title, advanceMs)}>
            {title}
          </ActionButton>
        ))}
      </div>
      <Suspense>{asked && <JumpDialog jump={asked} nowMs={data.now} onClose={() => setAsked(undefined)} />}</Suspense>
    </section>
  );
}
