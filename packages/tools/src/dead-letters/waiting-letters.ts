import { findWaitingCopies, waitingText } from "@pulsewire/workbench/letters/waiting-copies";
import { retryTopicsOf } from "@pulsewire/workbench/letters/way-back";
import type { OpenCluster } from "../target/open-cluster.ts";
import { printedCommand } from "../target/printed-command.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import { failureOf, type LetterPlaces } from "./letter-search.ts";

/** Returns lines that say how many returned letters wait for a worker, and how to send them on. Empty if none waits. */
export async function waitingLettersAdvice(cluster: OpenCluster, places: LetterPlaces): Promise<string[]> {
  const { origin, names, areCopies, shared } = places;
  if (areCopies) return [];
  const { source, subscription } = failureOf(origin);
  // A shared topic has no open letter of the origin once all have been returned.
  const retryTopics = [
    ...retryTopicsOf(source, subscription, names),
    ...shared.topics.flatMap(({ way }) => way?.topic ?? []),
  ];
  const also = retryTopics.map(({ name }) => ({ topic: name, subscription }));
  const topic = shownTopic(source.name);
  return (await findWaitingCopies(cluster, names, { also })).flatMap((waiting) => {
    const own = waiting.groups.find(
      (group) => group.source.name === source.name && group.subscription === subscription,
    );
    if (own === undefined) return [];
    const options = { "dead-letter-topic": shownTopic(waiting.topic.name), redrive: true, to: topic };
    return [
      waitingText(waiting, own.letters),
      `Start such a worker, or send the letters on to all subscriptions of ${topic}:`,
      `  ${printedCommand(cluster.target, "dead-letters", [topic, subscription], options)}`,
    ];
  });
}
