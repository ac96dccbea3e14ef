import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import type { Cluster } from "../cluster/access/cluster.ts";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { problemOf } from "../cluster/access/problem.ts";
import type { Answer } from "../cluster/access/use-answer.ts";
import { ActionButton } from "../ui/action-button.tsx";
import { Dialog } from "../ui/dialog.tsx";

/** The subscription that a dialog changes. */
export interface DialogProps {
  topic: TopicRef;
  partitions: number;
  subscription: string;
  /** The type of the subscription, such as `Shared`. */
  type: string;
  hasConsumers: boolean;
  onClose: () => void;
}

interface ConfirmProps {
  title: string;
  effect: ReactNode;
  verb: string;
  /** Undefined until the effect is known, which disables the button. */
  run: ((cluster: Cluster) => Promise<void>) | undefined;
  onClose: () => void;
  children?: ReactNode;
}

/** Says what an action does, and runs it once the user confirms it. */
export function Confirm({ title, effect, verb, run, onClose, children }: ConfirmProps): ReactNode {
  const cluster = useCluster();
  const act = async (): Promise<void> => {
    await run?.(cluster);
    onClose();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      {children}
      <p className="effect" aria-live="polite">
        {effect}
      </p>
      <div className="row end">
        <button type="button" onClick={onClose}>
          Cancel
        </button>
        <ActionButton isMain isDisabled={run === undefined} action={act}>
          {verb}
        </ActionButton>
      </div>
    </Dialog>
  );
}

/** Returns the text for an effect, or says why it is not known. */
export function previewOf<T>({ data, error }: Answer<T>, textOf: (effect: T) => string): string {
  if (error !== null) return problemOf(error).message;
  return data === undefined ? "Computing the effect …" : textOf(data);
}
