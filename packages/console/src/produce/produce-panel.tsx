import type { StoredSchema } from "@pulsewire/client/admin";
import type { AddressedMessage } from "@pulsewire/workbench/letters/letter";
import { groupOf } from "@pulsewire/workbench/letters/open-letters";
import { returnLetter } from "@pulsewire/workbench/letters/return-letters";
import { copyOf, sendOne } from "@pulsewire/workbench/messages/outgoing";
import { readMessage } from "@pulsewire/workbench/messages/read-message";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { parseTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useState } from "react";
import { pageClock } from "../cluster/access/page-clock.ts";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { usePreview } from "../cluster/access/use-preview.ts";
import { useLetterState } from "../cluster/messages/use-letters.ts";
import { useSchemas } from "../cluster/topics/use-schema.ts";
import { CorrectionForm } from "../message-form/correction-form.tsx";
import { MessageForm, type MessageFormProps, type Send, schemaFor } from "../message-form/message-form.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { LetterOrigin } from "../ui/single-letter.tsx";
import { useWayBack } from "../ui/way-back.tsx";
import { topicView, useViewState, ViewLink } from "../views/view-state.tsx";
import { ImportCard } from "./import-card.tsx";

/** Sends messages to a topic: new ones, a changed copy of an earlier one, or those in a file. */
export function ProducePanel({ topic }: { topic: TopicRef }): ReactNode {
  const [copied] = useViewState("copy");
  const schemas = useSchemas(topic);
  // Only the list finds a message in chunks, so keep what the message's page has shown.
  const copy = useAnswer<SeenMessage | null>(["message", topic.name, copied], async (cluster, _signal, before) =>
    copied === "" ? null : ((await readMessage(cluster, topic, copied)) ?? before ?? null),
  );
  return (
    <Loaded answer={schemas} what="The schema of the topic">
      {(versions) => (
        <Loaded answer={copy} what="The message">
          {(message) =>
            message === null ? (
              copied === "" ? (
                <Forms topic={topic} versions={versions} copy={null} />
              ) : (
                <Notice title={`Message ${copied} is not stored, so it cannot be sent again`} />
              )
            ) : (
              <CopyForms key={message.id} topic={topic} versions={versions} copy={message} />
            )
          }
        </Loaded>
      )}
    </Loaded>
  );
}

interface FormsProps {
  topic: TopicRef;
  versions: readonly StoredSchema[];
  copy: SeenMessage | null;
}

function Forms({ topic, versions, copy, note }: FormsProps & Pick<MessageFormProps, "note">): ReactNode {
  const send: Send = async (cluster, changes) => {
    const sent = await sendOne(cluster, topic, { data: null, ...(copy && copyOf(copy)), ...changes });
    const id = String(sent);
    // A job with a long delay is in another topic than its queue.
    const place = (sent.jobId !== undefined && parseTopic(sent.topic ?? "")) || topic;
    return (
      <>
        Stored as <ViewLink view={topicView(place, "messages", { message: id })}>message {id}</ViewLink>
        {place.name !== topic.name && ` of ${place.localName}`}
        {sent.jobId !== undefined && `, with the job id ${sent.jobId}`}
      </>
    );
  };
  return (
    <>
      <MessageForm schema={schemaFor(versions, copy)} copy={copy} note={note} send={send} />
      <ImportCard topic={topic} schema={versions.at(-1)} />
    </>
  );
}

/** Returns the correction of an open dead letter as the letter itself would return, and sends any other copy to the same topic. */
function CopyForms({ topic, versions, copy }: FormsProps & { copy: SeenMessage }): ReactNode {
  const answer = useLetterState(topic, copy);
  // The form keeps its destination if the letter is returned while the user types.
  const [letter, setLetter] = useState<AddressedMessage>();
  if (letter === undefined && answer.data?.isOpen) setLetter(answer.data.letter);
  if (letter !== undefined) return <Correction topic={topic} letter={letter} />;
  const note = (
    <p className="destination">
      This letter has been returned or dismissed, so a copy goes to <b>{topic.localName}</b>, as another dead letter.
    </p>
  );
  return (
    <Loaded answer={answer} what="The message">
      {(state) => <Forms topic={topic} versions={versions} copy={copy} note={state && note} />}
    </Loaded>
  );
}

function Correction({ topic, letter }: { topic: TopicRef; letter: AddressedMessage }): ReactNode {
  const way = useWayBack(topic, [{ ...groupOf(letter), letters: 1 }]);
  const preview = usePreview(way.question());
  const send: Send = async (cluster, changes) => {
    await returnLetter(cluster, letter, { clock: pageClock, to: way.to, correction: changes });
    return "The correction is sent, and the old letter is marked as returned.";
  };
  const note = (
    <>
      <LetterOrigin topic={topic} letter={letter} />
      {way.fields}
      <p className="destination">{preview.text}</p>
    </>
  );
  return <CorrectionForm topic={topic} letter={letter} note={note} send={preview.answer && send} />;
}
