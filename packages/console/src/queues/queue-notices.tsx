import { formatDuration } from "@pulsewire/runtime/units";
import { UNMARKED } from "@pulsewire/workbench/queues/queue";
import type { ReactNode } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { useControl } from "../cluster/access/control.ts";

/** Says that workers do not follow the cluster's clock, once that has been moved or paused. */
export function ClockNotice(): ReactNode {
  const cluster = useCluster();
  const { data } = useControl();
  const aheadMs = Math.round((cluster.now() - Date.now()) / 1000) * 1000;
  if (!data || (aheadMs === 0 && !data.paused)) return null;
  const offset = `${formatDuration(Math.abs(aheadMs))} ${aheadMs > 0 ? "ahead" : "behind"}`;
  return (
    <p className="banner">
      <b>The cluster's clock is {data.paused ? "paused" : offset}.</b> Workers in other processes keep their own time,
      so moving the clock does not hurry their retries and schedules.
    </p>
  );
}

/** The advice for a queue without the mark of `apply`. */
export function Unmarked({ subject }: { subject: string }): ReactNode {
  const [before, command, after] = UNMARKED.split("`");
  return (
    <p className="banner">
      {subject} {before}
      <code>{command}</code>
      {after}
    </p>
  );
}
