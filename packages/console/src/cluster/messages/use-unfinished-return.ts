import { unfinishedText, usedWaysOf } from "@pulsewire/workbench/letters/waiting-copies";
import { useAnswer } from "../access/use-answer.ts";

/** Returns a note if an interrupted return may have sent letters of a dead-letter topic that are still open. */
export function useUnfinishedReturn(name: string, enabled: boolean): string | undefined {
  const { data } = useAnswer<{ ways: string; text: string | undefined }>(
    ["letters", name, "unfinished"],
    async (cluster, _signal, before) => {
      const ways = JSON.stringify(await usedWaysOf(cluster, name));
      // The check can need readers, and a return that has left no doubt cannot raise one later.
      if (ways === before?.ways && before.text === undefined) return before;
      return { ways, text: await unfinishedText(cluster, name) };
    },
    { everyMs: 2000, enabled, isPrivate: true },
  );
  return enabled ? data?.text : undefined;
}
