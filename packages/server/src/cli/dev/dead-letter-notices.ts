import { TopicName } from "@pulsewire/protocol";
import { LETTER } from "@pulsewire/protocol/letters";
import { hasQueueMark, isQueue, QUEUE_SUBSCRIPTION, queueByName } from "@pulsewire/protocol/queues";
import { withoutPartition } from "@pulsewire/protocol/topic-name";
import { withJoinedJson } from "@pulsewire/runtime";
import { shownTopic } from "@pulsewire/tools/terminal/shown-topic";
import { shortErrorOf } from "@pulsewire/workbench/messages/letter-reason";
import type { Rule, RuleContext } from "../../pitfalls/rules/rule.ts";
import { isDeadLetter } from "../../pitfalls/seen/dead-letter.ts";
import { quoted } from "../../pitfalls/seen/names.ts";
import { isLetter } from "../../pitfalls/seen/seen.ts";
import type { LetterTopics } from "./letter-topics.ts";
import type { PrintNotice } from "./print-notice.ts";

/** Number of a producer's entries without a dead letter after which its batches are no longer opened. */
const OTHER_ENTRIES_MAX = 100;
const REASON_LENGTH_MAX = 300;
const NO_REASON = { ours: "no reason is stored (see deadLetterPolicy.reason)", others: "its client stores no reason" };

export interface DeadLetterNoticeOptions extends Pick<RuleContext, "sampler" | "loaded"> {
  readonly letterTopics: LetterTopics;
  readonly adminUrl: string;
  readonly print: PrintNotice;
}

/** Prints each dead letter that a client stores, with its reason and a link to the console. */
export function deadLetterNotices({ sampler, loaded, letterTopics, adminUrl, print }: DeadLetterNoticeOptions): Rule {
  return {
    producer(seen, { topic: { name }, session }) {
      const isOurs = session.clientVersion.startsWith("Pulsewire-");
      let others = 0;
      return {
        stored(publication, { ledgerId, entryId }) {
          const { metadata, entry } = publication;
          if (++others > OTHER_ENTRIES_MAX && !isLetter(metadata)) return;
          sampler.read(entry, (messages) => {
            for (const [index, message] of messages.entries()) {
              if (!isDeadLetter(message, publication)) continue;
              const properties = Object.fromEntries(message.metadata.properties.map(({ key, value }) => [key, value]));
              others = 0;
              letterTopics.add(properties[LETTER.topic], seen.topic.name);
              const place = `${ledgerId}:${entryId}:${seen.partition}`;
              const id = metadata.numMessagesInBatch === undefined ? place : `${place}:${index}`;
              // The id of a chunked message names its first chunk too.
              const hasId = (metadata.numChunksFromMsg ?? 1) <= 1;
              void queueOfLetters(name, loaded).then((queue) => {
                const view = queue
                  ? jobView(queue, properties[LETTER.jobId])
                  : letterView(name, hasId ? id : undefined);
                print(seen.topic.name, [headline(name, properties, isOurs)], `${adminUrl}/console/${view}`);
              });
            }
          });
        },
      };
    },
  };
}

function headline(topic: TopicName, properties: Readonly<Record<string, string>>, isOurs: boolean): string {
  const { [LETTER.topic]: origin, [LETTER.subscription]: subscription } = properties;
  const from = origin === undefined ? "" : `, from ${shownTopic(withoutPartition(origin))}`;
  const by = subscription === undefined ? "" : `, subscription ${quoted(subscription)}`;
  const reason = withJoinedJson(
    shortErrorOf({ properties }) ?? properties.EXCEPTION ?? (isOurs ? NO_REASON.ours : NO_REASON.others),
  );
  const short = reason.length > REASON_LENGTH_MAX ? `${reason.slice(0, REASON_LENGTH_MAX)}…` : reason;
  return `Dead letter in ${shownTopic(topic.partitionedTopicName)}${from}${by}: ${short}`;
}

/** Resolves with the queue whose failed jobs a topic stores. The worker that has failed keeps the queue's topics loaded. */
async function queueOfLetters(topic: TopicName, loaded: RuleContext["loaded"]): Promise<string | undefined> {
  const { queue, part } = queueByName(topic.partitionedTopicName);
  const signs = {
    exists: (name: string) => loaded(name) !== undefined,
    isMarked: () =>
      hasQueueMark({
        subscriptionProperties: loaded(queue)?.stats().subscriptions.get(QUEUE_SUBSCRIPTION)?.properties,
      }),
  };
  return part === "failed" && (await isQueue(queue, signs)) ? queue : undefined;
}

function jobView(queue: string, job: string | undefined): string {
  const { tenant, namespacePortion, localName } = TopicName.parse(queue);
  const path = [tenant, namespacePortion, localName].map(encodeURIComponent).join("/");
  return `queues/${path}?${new URLSearchParams({ state: "failed", ...(job && { job }) })}`;
}

function letterView({ partitionedTopicName: name }: TopicName, id: string | undefined): string {
  const query = new URLSearchParams({ topic: name.replace(/^persistent:\/\//, ""), ...(id && { message: id }) });
  return `topic/messages?${String(query).replace(/%(2F|3A)/g, decodeURIComponent)}`;
}
