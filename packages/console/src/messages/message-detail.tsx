import type { PulsarAdmin } from "@pulsewire/client/admin";
import { LETTER } from "@pulsewire/protocol/letters";
import { queueTopics } from "@pulsewire/protocol/queues";
import { ifExists } from "@pulsewire/workbench/admin/requests";
import { originalIdOf } from "@pulsewire/workbench/letters/letter";
import { errorTextOf } from "@pulsewire/workbench/messages/letter-reason";
import { readMessage } from "@pulsewire/workbench/messages/read-message";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { parseTopic, partitionIndex, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { useLetterState } from "../cluster/messages/use-letters.ts";
import { CopyButton } from "../ui/copy-button.tsx";
import { Fact, Failure } from "../ui/facts.tsx";
import { OpenedHeading } from "../ui/focus.tsx";
import { time } from "../ui/format.ts";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { Payload } from "../ui/payload.tsx";
import { LetterOrigin, ReturnButton } from "../ui/single-letter.tsx";
import { topicView, ViewLink } from "../views/view-state.tsx";
import { MessageLife } from "./message-life.tsx";
import { asPulsarAdmin, asTypeScript } from "./snippets.ts";

interface MessageDetailProps {
  topic: TopicRef;
  id: string;
  /** The message, if the list contains it. Otherwise, it is read from the topic. */
  message: SeenMessage | undefined;
  onClose: () => void;
}

/** Returns the id of the link that opens a message in the list. */
export function rowIdOf(messageId: string): string {
  return `message-${messageId}`;
}

/** Everything about one message. */
export function MessageDetail({ topic, id, message, onClose }: MessageDetailProps): ReactNode {
  const answer = useAnswer(
    ["message", topic.name, id],
    async (cluster) => message ?? (await readMessage(cluster, topic, id)) ?? null,
  );
  return (
    <section className="card detail" aria-label={`Message ${id}`}>
      <header>
        <OpenedHeading homeId={rowIdOf(message?.id ?? id)}>Message {id}</OpenedHeading>
        <span className="space" />
        <button type="button" className="quiet" onClick={onClose} aria-label="Close the message">
          ✕
        </button>
      </header>
      <Loaded answer={answer} what="The message">
        {(read) => {
          // The list also has messages that only the compacted ledger keeps.
          const found = read ?? message;
          return found === undefined ? (
            <Notice title="This message is not stored any more">
              <p>All subscriptions have acknowledged it, or it has expired.</p>
            </Notice>
          ) : (
            <Found topic={topic} message={found} />
          );
        }}
      </Loaded>
    </section>
  );
}

function Found({ topic, message }: { topic: TopicRef; message: SeenMessage }): ReactNode {
  const { url } = useCluster();
  return (
    <div className="body">
      <Failure message={message} />
      <Payload message={message} />
      <Actions topic={topic} message={message} />
      <Facts message={message} />
      <div className="row">
        <CopyButton text={() => asTypeScript(topic, message, url)}>Copy as TypeScript</CopyButton>
        <CopyButton text={() => asPulsarAdmin(message)}>Copy as pulsar-admin</CopyButton>
      </div>
      <MessageLife topic={topic} message={message} />
    </div>
  );
}

function Actions({ topic, message }: { topic: TopicRef; message: SeenMessage }): ReactNode {
  const { data: state } = useLetterState(topic, message);
  return (
    <>
      {state?.isOpen === true && <LetterOrigin topic={topic} letter={state.letter} />}
      {state?.isOpen === false && (
        <p role="status" className="destination">
          This letter has been returned or dismissed.
        </p>
      )}
      <div className="row">
        {state?.isOpen === true && <ReturnButton topic={topic} letter={state.letter} />}
        <ViewLink view={topicView(topic, "produce", { copy: message.id })} className="button">
          Edit and resend
        </ViewLink>
      </div>
    </>
  );
}

function Facts({ message }: { message: SeenMessage }): ReactNode {
  const { key, eventTime, batchIndex, batchSize, partition, schemaVersion, replicatedFrom } = message;
  const shownAbove: string[] =
    errorTextOf(message) === undefined ? [] : [LETTER.error, LETTER.errorMessage, LETTER.stack];
  return (
    <dl className="facts">
      {key !== undefined && <Fact title="Key">{key}</Fact>}
      <Fact title="Published">{time(message.publishTime)}</Fact>
      <Fact title="Producer">{message.producerName}</Fact>
      {eventTime > 0 && <Fact title="Event time">{time(eventTime)}</Fact>}
      {partition >= 0 && <Fact title="Partition">{partition}</Fact>}
      {batchIndex >= 0 && <Fact title="Batch">{`${batchIndex + 1} of ${batchSize}`}</Fact>}
      {schemaVersion !== undefined && <Fact title="Schema">{`version ${schemaVersion}`}</Fact>}
      {replicatedFrom !== undefined && replicatedFrom !== "" && (
        <Fact title="Replicated">{`from ${replicatedFrom}`}</Fact>
      )}
      <Origin message={message} />
      {Object.entries(message.properties)
        .filter(([name]) => !shownAbove.includes(name))
        .map(([name, value]) => (
          <Fact key={name} title={name}>
            {value}
          </Fact>
        ))}
    </dl>
  );
}

/**
 * Resolves with the topic that stores the first message of a job, or with `undefined` if its ledger is deleted. A letter
 * names the queue even if the job comes from the topic of long delays.
 */
async function topicOfJob(admin: PulsarAdmin, queue: string, ledgerId?: number): Promise<TopicRef | undefined> {
  const { waiting, delayed } = queueTopics(queue);
  let unknown: string | undefined;
  for (const name of [waiting, delayed]) {
    const stats = await ifExists(admin.topics.internalStats(name)).catch(() => null);
    if (stats?.ledgers.some((ledger) => ledger.ledgerId === ledgerId)) return parseTopic(name);
    if (stats === null) unknown ??= name;
  }
  return unknown === undefined ? undefined : parseTopic(unknown);
}

/** Leads from a dead letter to the message that it is a copy of. */
function Origin({ message }: { message: SeenMessage }): ReactNode {
  const { [LETTER.topic]: topic = "" } = message.properties;
  const original = originalIdOf(message);
  const named = topic === "" ? undefined : parseTopic(topic);
  const isJob = LETTER.jobId in message.properties;
  const { data } = useAnswer(
    ["origin", topic, isJob && original?.ledgerId],
    async ({ admin }, signal) => ({
      partitions: await admin.topics.partitions(topic, { signal }).catch(() => null),
      source: isJob ? await topicOfJob(admin, topic, original?.ledgerId) : named,
    }),
    { enabled: named !== undefined },
  );
  if (original === undefined || data === undefined) return null;
  const { source, partitions } = data;
  const { ledgerId, entryId, batchIndex } = original;
  if (source === undefined)
    return <Fact title="Copy of">{`${ledgerId}:${entryId}, which is not stored any more`}</Fact>;
  // Go's client writes the partition 0 for a topic without partitions. Reading that partition could create it.
  const partition = partitions === 0 ? partitionIndex(source.name) : (original.partition ?? -1);
  const id = [ledgerId, entryId, partition, ...(batchIndex === undefined ? [] : [batchIndex])].join(":");
  return (
    <Fact title="Copy of">
      <ViewLink view={topicView(source, "messages", { message: id })}>{`${source.localName} ${id}`}</ViewLink>
    </Fact>
  );
}
