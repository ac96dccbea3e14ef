import { counted } from "@pulsewire/runtime/units";
import { toJsonLines } from "@pulsewire/workbench/messages/line-writer";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useState } from "react";
import { useAction } from "../cluster/access/use-action.ts";
import { Dialog } from "../ui/dialog.tsx";
import { download } from "../ui/download.ts";
import { Form } from "../ui/form.tsx";
import { RunStatus } from "../ui/run-status.tsx";

interface ExportProps {
  topic: TopicRef;
  /** Oldest first. */
  messages: readonly SeenMessage[];
  /** The sentences that say which messages the list lacks. */
  gaps: readonly string[];
  isLoading: boolean;
}

/** Saves the listed messages as a file. If the list lacks messages, it first says which. */
export function ExportButton({ topic, messages, gaps, isLoading }: ExportProps): ReactNode {
  const [isAsking, setAsking] = useState(false);
  const close = (): void => setAsking(false);
  const action = useAction(isAsking ? close : undefined);
  const task = { run: async () => download(`${topic.localName}.jsonl`, await toJsonLines(messages)) };
  const isDisabled = isLoading || messages.length === 0;
  const verb = `Export ${counted(messages.length, "message")}`;
  return (
    <>
      <button
        type="button"
        disabled={isDisabled}
        onClick={({ detail }) => (gaps.length > 0 ? setAsking(true) : detail <= 1 && action.start(verb, task))}
      >
        {gaps.length > 0 && !isLoading ? "Export…" : "Export"}
      </button>
      {!isAsking && action.run?.state === "failed" && <RunStatus run={action.run} />}
      {isAsking && (
        <Dialog title="Export a part of the messages" onClose={close}>
          <Form
            action={{ ...action, run: action.run?.state === "done" ? undefined : action.run }}
            task={isDisabled ? undefined : task}
            verb={verb}
            buttons={
              <button type="button" onClick={close}>
                Cancel
              </button>
            }
          >
            <p className="effect">{["The file gets only the messages of the list.", ...gaps].join(" ")}</p>
            <p className="soft">
              To save any number of messages, use <code>pulsewire tail</code> with <code>--until-end</code>.
            </p>
          </Form>
        </Dialog>
      )}
    </>
  );
}
