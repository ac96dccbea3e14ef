import { counted, formatCount } from "@pulsewire/runtime/units";
import type { LetterGroup } from "@pulsewire/workbench/letters/open-letters";
import type { Returning } from "@pulsewire/workbench/letters/return-letters";
import type { Destination } from "@pulsewire/workbench/letters/way-back";
import { shortName, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import type { Cluster } from "../cluster/access/cluster.ts";
import { pageClock } from "../cluster/access/page-clock.ts";
import { type Change, type Effect, usePreview } from "../cluster/access/use-preview.ts";
import { Confirm } from "./confirm.tsx";
import { LISTED_MAX, useWayBack } from "./way-back.tsx";

/** Letters to return or dismiss, as they were when the user chose them. */
export interface ReturnPlan {
  /** With `ids`, the command names each letter. */
  readonly groups: readonly (LetterGroup & { readonly ids?: readonly string[] })[];
  readonly dismisses: boolean;
  /** Whether the letters are copies that wait in a retry topic. */
  readonly areCopies?: boolean;
  /** The filter that has selected the letters, or an empty text. */
  readonly filter: string;
  run(cluster: Cluster, options: Pick<Returning, "clock" | "to" | "signal" | "onReturned">): Promise<void>;
}

interface ReturnDialogProps {
  topic: TopicRef;
  plan: ReturnPlan;
  onClose: () => void;
}

/** Says where letters go, and returns or dismisses them once the user confirms it. */
export function ReturnDialog({ topic, plan, onClose }: ReturnDialogProps): ReactNode {
  const { groups, dismisses, areCopies, run } = plan;
  const way = useWayBack(topic, groups, areCopies);
  const total = groups.reduce((sum, { letters }) => sum + letters, 0);
  const change: Change = {
    canStop: total > 1,
    async run(cluster, signal, report) {
      let done = 0;
      const progress = (): string =>
        `${dismisses ? "Dismissed" : "Returned"} ${formatCount(done)} of ${counted(total, "letter")}.`;
      const onReturned = (letters: number): void => {
        done += letters;
        report(progress());
      };
      await run(cluster, { clock: pageClock, to: way.to, signal, onReturned });
      if (signal.aborted) report(`${progress()} The others stay open.`);
    },
  };
  const dismissal: Effect = { text: dismissalOf(groups, total), change, loss: "counted" };
  const preview = usePreview(dismisses ? dismissal : way.question(change));
  const verb = dismisses ? "Dismiss" : "Return";
  return (
    <Confirm
      title={`${verb} dead letters`}
      preview={preview}
      verb={`${verb} ${counted(total, "letter")}`}
      commands={preview.change ? commandsOf(topic, plan, way.to) : []}
      onClose={onClose}
    >
      {!dismisses && way.fields}
    </Confirm>
  );
}

/** Returns the commands that do the same as the dialog, or none if there is no short and complete list. */
function commandsOf(
  topic: TopicRef,
  { groups, dismisses, filter }: ReturnPlan,
  to: Destination | undefined,
): string[][] {
  const commands = groups.flatMap(({ source, subscription, ids = [] }) => {
    if (subscription === undefined) return [];
    const options = [dismisses ? "--dismiss" : "--redrive", ...ids.flatMap((id) => ["--id", id])];
    if (to !== undefined) options.push("--to", (to === "source" ? source : to).name);
    if (ids.length === 0 && filter !== "") options.push("--filter", filter);
    const names = [source.name, subscription];
    const rest = [...options, "--dead-letter-topic", topic.name];
    return [["dead-letters", ...(subscription.startsWith("-") ? [...rest, "--", ...names] : [...names, ...rest])]];
  });
  return commands.length === groups.length && commands.length <= LISTED_MAX ? commands : [];
}

function dismissalOf(groups: readonly LetterGroup[], total: number): string {
  const names = [...new Set(groups.map(({ source }) => shortName(source)))];
  const more = names.length > LISTED_MAX ? ` and ${counted(names.length - LISTED_MAX, "other topic")}` : "";
  const topics = `${names.slice(0, LISTED_MAX).join(", ")}${more}`;
  return `This removes ${counted(total, "dead letter")} from the list, and sends nothing to ${topics}.`;
}
