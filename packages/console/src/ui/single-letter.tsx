import { type AddressedMessage, isFromHere } from "@pulsewire/workbench/letters/letter";
import { groupOf } from "@pulsewire/workbench/letters/open-letters";
import { returnLetter } from "@pulsewire/workbench/letters/return-letters";
import { shortName, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { DialogButton } from "./dialog-button.tsx";
import { ReturnDialog, type ReturnPlan } from "./return-dialog.tsx";

interface LetterProps {
  /** The dead-letter topic. */
  topic: TopicRef;
  letter: AddressedMessage;
}

/** Returns one letter to its subscription, once the user confirms it. */
export function ReturnButton({ topic, letter }: LetterProps): ReactNode {
  const groups = [{ ...groupOf(letter), letters: 1, ids: [letter.id] }];
  const plan: ReturnPlan = {
    groups,
    dismisses: false,
    filter: "",
    run: (cluster, { clock, to }) => returnLetter(cluster, letter, { clock, to }),
  };
  return (
    <DialogButton isMain dialog={(close) => <ReturnDialog topic={topic} plan={plan} onClose={close} />}>
      Return…
    </DialogButton>
  );
}

/** Says where a letter has failed, and warns if that may be forged. */
export function LetterOrigin({ topic, letter }: LetterProps): ReactNode {
  const { source, subscription } = groupOf(letter);
  return (
    <p className="destination">
      This letter has failed in {subscription === undefined ? "a subscription" : <b>{subscription}</b>} of{" "}
      <b>{shortName(source)}</b>.
      {!isFromHere(letter, topic) && (
        <b className="warn"> Check this topic first, because any producer can write a topic's name into a letter.</b>
      )}
    </p>
  );
}
