import { formatDuration } from "@pulsewire/runtime/units";
import { type ReactNode, Suspense, useRef, useState } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { controlRequest, useControl } from "../cluster/access/control.ts";
import { useAction } from "../cluster/access/use-action.ts";
import { ActionButton } from "../ui/action-button.tsx";
import { time } from "../ui/format.ts";
import { RunStatus } from "../ui/run-status.tsx";
import { onDemand } from "../views/page.ts";
import type { Jump } from "./jump-dialog.tsx";

const JumpDialog = onDemand(async () => (await import("./jump-dialog.tsx")).JumpDialog);

const STEPS = [
  ["+1 s", 1000],
  ["+30 s", 30_000],
  ["+10 min", 600_000],
  ["+1 day", 86_400_000],
] as const;

/** The time of the cluster, which can stand still or jump ahead. Hidden for clusters that only have the real time. */
export function ClusterTime(): ReactNode {
  const cluster = useCluster();
  const { data, refetch } = useControl();
  const [asked, setAsked] = useState<Jump>();
  const { run, start } = useAction();
  // Each click counts, also while an earlier one still moves the time.
  const clicked = useRef<Jump[]>([]).current;
  if (data === undefined || data === null) return null;
  const change = async (body: object): Promise<void> => {
    await controlRequest(cluster, "POST", "/time", body);
    await refetch();
  };
  const moveAll = async (): Promise<void> => {
    try {
      const { isHarmless } = await import("./jump-dialog.tsx");
      for (const jump of clicked) {
        if (!(await isHarmless(cluster, jump))) return setAsked(jump);
        await jump.run();
      }
    } finally {
      clicked.length = 0;
    }
  };
  const move = (title: string, advanceMs: number): void => {
    clicked.push({ title, advanceMs, run: () => change({ advanceMs }) });
    start(title, { run: moveAll });
  };
  const aheadMs = Math.round((cluster.now() - Date.now()) / 1000) * 1000;
  const text = time(data.now);
  return (
    <section className="clock" aria-label="Cluster time">
      <span className="soft">Cluster time{data.paused && " · paused"}</span>
      <p>
        <b>{text.slice(11, 19)}</b> <span className="soft">{text.slice(0, 10)}</span>
      </p>
      {aheadMs > 0 && <span className="warn">{formatDuration(aheadMs)} ahead</span>}
      <div>
        <ActionButton action={() => change({ paused: !data.paused })}>{data.paused ? "Run" : "Pause"}</ActionButton>
        {STEPS.map(([title, advanceMs]) => (
          <button key={title} type="button" onClick={() => move(title, advanceMs)}>
            {title}
          </button>
        ))}
      </div>
      {run?.state === "failed" && <RunStatus run={run} />}
      <Suspense>{asked && <JumpDialog jump={asked} onClose={() => setAsked(undefined)} />}</Suspense>
    </section>
  );
}
