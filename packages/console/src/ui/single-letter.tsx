import { type AddressedMessage, isFromHere } from "@pulsewire/workbench/letters/letter";
import { groupOf } from "@pulsewire/workbench/letters/open-letters";
import { returnLetter } from "@pulsewire/workbench/letters/return-letters";
import { shortName, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { DialogButton } from "./dialog-button.tsx";
import { ReturnDialog } from "./return-dialog.tsx";

interface LetterProps {
  /** The dead-letter topic. */
  topic: TopicRef;
  letter: AddressedMessage;
}

/** Returns one letter to its topic, once the user confirms it. */
export function ReturnButton({ topic, letter }: LetterProps): ReactNode {
  const cluster = useCluster();
  const groups = [{ ...groupOf(letter), letters: 1, ids: [letter.id] }];
  const plan = { groups, dismisses: false, filter: "", run: () => returnLetter(cluster, letter) };
  return (
    <DialogButton isMain dialog={(close) => <ReturnDialog topic={topic} plan={plan} onClose={close} />}>
      Return…
    </DialogButton>
  );
}

/** Says where a letter goes, and who gets it there. */
export function Destination({ topic, letter, what }: LetterProps & { what: string }): ReactNode {
  const { source } = groupOf(letter);
  return (
    <p className="destination">
      {what} to <b>{shortName(source)}</b>. Its other subscriptions get the message too.
      {!isFromHere(letter, topic) && (
        <b className="warn"> Check this topic first, because any producer can write a topic's name into a letter.</b>
      )}
    </p>
  );
}
