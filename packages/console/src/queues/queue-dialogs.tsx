import { pauseEffect, storePause } from "@pulsewire/workbench/queues/changes";
import { pauseDoubtOf, type QueueLook } from "@pulsewire/workbench/queues/queue";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useState } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { useAction } from "../cluster/access/use-action.ts";
import { usePreview } from "../cluster/access/use-preview.ts";
import { queueIn } from "../cluster/queues/queue-access.ts";
import { mistakeInJobId } from "../cluster/queues/use-jobs.ts";
import { Confirm } from "../ui/confirm.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { TextField, useField } from "../ui/fields.tsx";
import { Form } from "../ui/form.tsx";
import { queuePath, useOpenView, useWholeViewState } from "../views/view-state.tsx";

interface DialogProps {
  queue: TopicRef;
  onClose: () => void;
}

export function PauseDialog({ queue, look, onClose }: DialogProps & { look: QueueLook }): ReactNode {
  // If another operator changes the queue meanwhile, the button must not turn into its opposite.
  const [pauses] = useState(!look.isPaused);
  const access = queueIn(useCluster(), queue);
  const doubt = pauses ? pauseDoubtOf(look) : undefined;
  const preview = usePreview({
    text: `${pauseEffect(access, pauses)} ${doubt ?? ""}`,
    change: { command: ["queues", pauses ? "pause" : "resume", queue.name], run: () => storePause(access, pauses) },
  });
  const verb = pauses ? "Pause" : "Resume";
  return (
    <Confirm title={`${verb} ${queue.localName}`} preview={preview} verb={`${verb} the queue`} onClose={onClose} />
  );
}

/** Opens the job with an id, in whichever state it is. */
export function FindDialog({ queue, onClose }: DialogProps): ReactNode {
  const id = useField("", mistakeInJobId);
  const view = useWholeViewState();
  const open = useOpenView();
  const run = async (): Promise<void> => {
    onClose();
    open({ path: queuePath(queue), state: { ...view, form: undefined, job: id.value.trim() } });
  };
  return (
    <Dialog title="Find a job" onClose={onClose}>
      <Form action={useAction()} verb="Find" task={{ run }}>
        <TextField label="Job id" isFirst {...id} />
      </Form>
    </Dialog>
  );
}
