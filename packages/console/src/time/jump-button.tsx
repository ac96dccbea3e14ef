import { type ReactNode, Suspense, useState } from "react";
import type { Task } from "../cluster/access/use-action.ts";
import { ActionButton } from "../ui/action-button.tsx";
import { onDemand } from "../views/page.ts";
import type { Jump } from "./jump-dialog.tsx";

const JumpDialog = onDemand(async () => (await import("./jump-dialog.tsx")).JumpDialog);

/** Moves the cluster's time ahead. Asks first if that makes unacknowledged messages expire. */
export function JumpButton(jump: Jump): ReactNode {
  const [isAsking, setAsking] = useState(false);
  const start: Task["run"] = async (cluster) => {
    const { isHarmless } = await import("./jump-dialog.tsx");
    return (await isHarmless(cluster, jump)) ? jump.run() : setAsking(true);
  };
  return (
    <>
      <ActionButton action={start}>{jump.title}</ActionButton>
      <Suspense>{isAsking && <JumpDialog jump={jump} onClose={() => setAsking(false)} />}</Suspense>
    </>
  );
}
