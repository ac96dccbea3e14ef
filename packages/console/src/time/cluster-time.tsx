import type { ReactNode } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { controlRequest, useControl } from "../cluster/access/control.ts";
import { ActionButton } from "../ui/action-button.tsx";
import { time } from "../ui/format.ts";
import { JumpButton } from "./jump-button.tsx";

const STEPS = [
  ["+1 s", 1000],
  ["+30 s", 30_000],
  ["+1 day", 86_400_000],
] as const;

/** The time of the cluster, which can stand still or jump ahead. Hidden for clusters that only have the real time. */
export function ClusterTime(): ReactNode {
  const cluster = useCluster();
  const { data, refetch } = useControl();
  if (data === undefined || data === null) return null;
  const change = async (body: object): Promise<void> => {
    await controlRequest(cluster, "POST", "/time", body);
    await refetch();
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
          <JumpButton
            key={title}
            title={title}
            nowMs={data.now}
            advanceMs={advanceMs}
            run={() => change({ advanceMs })}
          />
        ))}
      </div>
    </section>
  );
}
