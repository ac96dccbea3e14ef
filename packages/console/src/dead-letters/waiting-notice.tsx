import { returnLetters } from "@pulsewire/workbench/letters/return-letters";
import { sourceOfCopy, type WaitingCopies, waitingText } from "@pulsewire/workbench/letters/waiting-copies";
import type { ReactNode } from "react";
import { DialogButton } from "../ui/dialog-button.tsx";
import { Notice } from "../ui/notice.tsx";
import { ReturnDialog, type ReturnPlan } from "../ui/return-dialog.tsx";

interface WaitingNoticeProps {
  waiting: WaitingCopies;
  /** Runs an action while the list of letters stands still. */
  act: (action: () => Promise<void>) => Promise<void>;
}

/** Says that returned letters wait in a retry topic without a worker, and can send them on. */
export function WaitingNotice({ waiting, act }: WaitingNoticeProps): ReactNode {
  const { topic, subscription, groups, stretches } = waiting;
  const total = groups.reduce((sum, { letters }) => sum + letters, 0);
  const plan: ReturnPlan = {
    groups,
    dismisses: false,
    areCopies: true,
    filter: "",
    run: (cluster, options) =>
      act(() =>
        returnLetters(cluster, {
          ...options,
          stretches,
          addressing: (message) => sourceOfCopy(message, subscription),
          isWanted: () => true,
        }),
      ),
  };
  return (
    <Notice title="Returned letters are waiting for a worker" tone="warn">
      <p>{waitingText(waiting, total)}</p>
      <p>Start such a worker, or send the letters on to all subscriptions of their topic.</p>
      <DialogButton dialog={(close) => <ReturnDialog topic={topic} plan={plan} onClose={close} />}>
        Send on…
      </DialogButton>
    </Notice>
  );
}
