import { deadLetterTopic, KEEPING_SUBSCRIPTION } from "@pulsewire/protocol/letters";
import type { ServerRuntime } from "@pulsewire/runtime";
import { counted, formatCount } from "@pulsewire/runtime/units";
import type { Letter } from "@pulsewire/workbench/letters/letter";
import { unfinishedText } from "@pulsewire/workbench/letters/waiting-copies";
import { isLetterTopic, isRetryTopic, wholeName } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { printable } from "../printable.ts";
import { topicNamed } from "../target/find-topic.ts";
import { withCluster } from "../target/open-cluster.ts";
import { Progress } from "../terminal/progress.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import { keptLettersAdvice } from "./kept-letters.ts";
import { findLetters, type LetterPlaces, LetterSearch, USAGE } from "./letter-search.ts";
import { groupsOf, printLines, ROWS_MAX, tableOf } from "./list-letters.ts";
import { countLetters, redrive } from "./redrive.ts";
import { type DeadLetterOptions, requireKnownFields, Selection } from "./selection.ts";
import { waitingLettersAdvice } from "./waiting-letters.ts";

const note = (text: string): void => console.error(printable(text));

/** Runs `pulsewire dead-letters`. Returns the exit code. */
export function runDeadLetters(
  topic: string,
  subscription: string,
  options: DeadLetterOptions,
  runtime: ServerRuntime,
): Promise<number> {
  const { clock } = runtime;
  return withCluster(options, process.env, runtime, async (cluster) => {
    if (options.to !== undefined && !options.redrive) throw new UsageError("--to needs --redrive");
    const selection = new Selection(options, clock.now());
    const origin = { topic: topicNamed(topic), subscription, ownsAll: options.anyOrigin === true };
    const given = options.deadLetterTopic;
    const places = await findLetters(cluster, origin, { given, needsOrigin: options.redrive === true });
    if (given === undefined) for (const line of searchedText(places)) note(line);
    if (places.areCopies && !places.letterTopics.every(isRetryTopic)) {
      const remedy = `If it has dead letters instead, give it the subscription ${KEEPING_SUBSCRIPTION}`;
      note(`${given} counts as a retry topic of ${subscription}, so only returned letters are listed. ${remedy}.`);
    }
    if (places.letterTopics.length === 0) {
      const advice = isLetterTopic(origin.topic) ? USAGE : "Name another topic with --dead-letter-topic";
      note(`${deadLetterTopic(origin.topic.name, subscription)} does not exist. ${advice}.`);
    }
    const search = new LetterSearch(cluster, places);
    const letters = search.letters(selection, options.count);
    const reading = async <T>(work: Promise<T>): Promise<T> => {
      using _ = new Progress(clock, () => `Read ${counted(search.read, "dead letter")}`);
      return await work;
    };
    const noteForeign = (): void => {
      if (search.foreign > 0)
        note(
          `Left out ${counted(search.foreign, "message")} of other topics or subscriptions. --any-origin includes them.`,
        );
    };
    const noteMissing = (): void => {
      const warning = selection.filter.warning(options.count !== undefined ? "dead letter so far" : "dead letter");
      if (warning !== undefined) note(`--filter: ${warning}`);
    };
    const noteAdvice = async (waiting: readonly string[]): Promise<void> => {
      // While copies wait, the stored letters are all that an operator has if the copies get lost.
      const isDone = waiting.length === 0 && !options.json;
      for (const line of isDone ? await keptLettersAdvice(cluster, places.names) : waiting) note(line);
    };
    if (options.redrive || options.dismiss) {
      const found = await reading(countLetters(letters, places, options));
      noteForeign();
      if (found.wanted > 0 || selection.filter.mismatch()) {
        const again = new LetterSearch(cluster, places);
        const read = (count?: number): AsyncIterable<Letter> => again.letters(selection, count);
        await reading(
          requireKnownFields({ filter: selection.filter, count: options.count, noun: "dead letter", read }),
        );
      }
      noteMissing();
      const code = await redrive(cluster, places, { ...found, selection }, options, runtime);
      if (code === 0) await noteAdvice(await waitingLettersAdvice(cluster, places));
      return code;
    }
    const waiting = await waitingLettersAdvice(cluster, places);
    const noteSummary = (total: number, shown: number): void => {
      if (total > 0 || waiting.length === 0) note(summaryOf(total, shown, places, options));
    };
    if (options.group) {
      const { groups, ungrouped, text } = await reading(groupsOf(letters, options.json === true));
      if (groups.length > 0) console.log(text);
      if (ungrouped > 0) note(`Left out ${counted(ungrouped, "dead letter")} with further causes.`);
      if (!options.json) {
        if (groups.length > 0) note(`--filter 'letter.cause = "CAUSE"' selects a group.`);
        else noteSummary(0, 0);
      }
    } else if (options.json) await printLines(letters);
    else {
      const shown = options.count ?? ROWS_MAX;
      const { total, table } = await reading(tableOf(letters, shown));
      if (total > 0) console.log(table);
      noteSummary(total, shown);
    }
    noteForeign();
    noteMissing();
    for (const name of new Set(places.stretches.map(({ name }) => wholeName(name)))) {
      const unfinished = await unfinishedText(cluster, name);
      if (unfinished !== undefined) note(`${shownTopic(name)}: ${unfinished}`);
    }
    await noteAdvice(waiting);
    return 0;
  });
}

/** Returns the lines that name where the command has looked for letters, and where it could not. */
function searchedText({ letterTopics, shared: { topics, skipped } }: LetterPlaces): string[] {
  const names = new Set([...letterTopics, ...topics.map(({ topic }) => topic)].map(({ name }) => shownTopic(name)));
  return [
    ...(names.size === 0 ? [] : [`Looked in ${[...names].join(", ")}.`]),
    ...(skipped.length === 0 ? [] : [`Could not look for a shared dead-letter topic in ${skipped.join(", ")}.`]),
  ];
}

function summaryOf(
  total: number,
  shown: number,
  { letterTopics, areCopies }: LetterPlaces,
  options: DeadLetterOptions,
): string {
  const [first, second] = letterTopics;
  const place = first === undefined ? "" : ` in ${second ? counted(letterTopics.length, "topic") : first.name}`;
  const noun = options.filter === undefined ? "dead letter" : "matching dead letter";
  if (total === 0) return `No ${noun}s${place}.`;
  const size = total === options.count ? `The oldest ${counted(total, noun)}` : counted(total, noun);
  const rest = total > shown ? ` The table has the oldest ${formatCount(shown)}, and --json prints all.` : "";
  return `${size}${place}.${rest} ${areCopies ? "--redrive --to TOPIC sends them on" : "--redrive sends them back"}.`;
}
