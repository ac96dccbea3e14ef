import type { Pitfall } from "@pulsewire/server";
import { vi } from "vitest";
import { RunningCluster } from "../../packages/server/src/cluster/running-cluster.ts";

/** Timing decides whether a fault that a page injects makes a producer with a generated name send a message again. */
function isResend({ code, client }: Pitfall): boolean {
  return code === "deduplication-off" && /^producer "\w+-\d+-\d+"/.test(client);
}

/** Returns a list to which every cluster that watches for pitfalls adds them when it closes, until the mocks are restored. */
export function collectPitfalls(): readonly Pitfall[] {
  const found: Pitfall[] = [];
  const { close } = RunningCluster.prototype;
  vi.spyOn(RunningCluster.prototype, "close").mockImplementation(async function (this: RunningCluster) {
    found.push(...((await this.pitfallWatch?.list()) ?? []).filter((pitfall) => !isResend(pitfall)));
    return close.call(this);
  });
  return found;
}
