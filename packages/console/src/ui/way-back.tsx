import { counted } from "@pulsewire/runtime/units";
import { each } from "@pulsewire/workbench/admin/requests";
import type { LetterGroup } from "@pulsewire/workbench/letters/open-letters";
import { type Destination, effectOfReturn, findWayBack } from "@pulsewire/workbench/letters/way-back";
import { parseTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useState } from "react";
import type { Change, Question } from "../cluster/access/use-preview.ts";
import { SelectField, TextField, useField } from "./fields.tsx";

/** Number of subscriptions whose effects or commands a dialog lists. */
export const LISTED_MAX = 5;

const CHOICES = [
  ["retry", "Only the subscription that failed"],
  ["source", "All subscriptions of the topic (--to)"],
  ["other", "Another topic (--to)"],
] as const;

/** Where the user has chosen to send letters. */
export interface ChosenWay {
  /** Undefined for the retry topics. */
  readonly to: Destination | undefined;
  /** Asks who receives the letters, or why they cannot go there. Undefined while the name of a topic is invalid. */
  question(change?: Change): Question<string[]> | undefined;
  readonly fields: ReactNode;
}

/**
 * Lets the user choose where letters go.
 * @param topic The topic that has the letters. A short name is in its namespace.
 * @param areCopies Whether the letters are in their retry topic already.
 */
export function useWayBack(topic: TopicRef, groups: readonly LetterGroup[], areCopies = false): ChosenWay {
  const [choice, setChoice] = useState<string>(areCopies ? "source" : "retry");
  const other = useField("", (text) => (topicBeside(topic, text) ? undefined : "Enter the name of a topic."));
  const to = choice === "other" ? topicBeside(topic, other.value) : choice === "source" ? "source" : undefined;
  const read: Question<string[]>["read"] = (cluster) =>
    each(groups, async (group) => {
      const way = await findWayBack(cluster, group, [topic.name], to);
      return effectOfReturn(way, group, counted(group.letters, "dead letter"));
    });
  const question: ChosenWay["question"] = (change) => {
    if (choice === "other" && to === undefined) return undefined;
    return { inputs: [groups, to], read, describe: (effects) => ({ text: listed(effects), change }) };
  };
  const fields = (
    <>
      <SelectField label="Send to" value={choice} onChange={setChoice} choices={CHOICES.slice(areCopies ? 1 : 0)} />
      {choice === "other" && <TextField label="Topic" {...other} />}
    </>
  );
  return { to, question, fields };
}

/** Parses the name of a topic that the user has typed. A short name is in the namespace of another topic. */
export function topicBeside({ namespace }: TopicRef, typed: string): TopicRef | undefined {
  const text = typed.trim();
  return text === "" ? undefined : parseTopic(text.includes("/") ? text : `${namespace}/${text}`);
}

function listed(effects: readonly string[]): string {
  const more = effects.length - LISTED_MAX;
  const rest = more > 0 ? [`The letters of ${counted(more, "other subscription")} are sent too.`] : [];
  return [...effects.slice(0, LISTED_MAX), ...rest].join(" ");
}
