import { type QueueLook, type QueueTrouble, troublesOf } from "@pulsewire/workbench/queues/queue";
import type { ReactNode } from "react";

const HELP: Readonly<Record<QueueTrouble, string>> = {
  paused: "Workers start no jobs",
  "no workers": "Jobs are stored, but no worker is connected",
  behind: "The oldest waiting job is long overdue",
  failing: "The queue has failed jobs",
};

/** What is unusual about a queue, in words. */
export function Troubles({ look }: { look: QueueLook }): ReactNode {
  return troublesOf(look).map((trouble) => (
    <span key={trouble} className={`pill ${trouble === "failing" ? "bad" : "warn"}`} title={HELP[trouble]}>
      {trouble}
    </span>
  ));
}
