import type { ReactNode } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { useAction } from "../cluster/access/use-action.ts";
import type { Preview } from "../cluster/access/use-preview.ts";
import { commandLine } from "../cluster/changes/change.ts";
import { CopyButton } from "./copy-button.tsx";
import { Dialog } from "./dialog.tsx";
import { TextField, useField } from "./fields.tsx";
import { Form } from "./form.tsx";

interface ConfirmProps {
  title: string;
  preview: Preview;
  verb: string;
  /** What the user types to accept an unknown loss. Default: the title. */
  name?: string;
  /** Commands to show in place of the change's own. */
  commands?: readonly (readonly string[])[];
  /** Called after the change has succeeded, unless the user has closed the dialog. */
  onDone?: () => void;
  onClose: () => void;
  children?: ReactNode;
}

/** Says what a change does, and runs it once the user confirms it. Closing the dialog does not stop the change. */
export function Confirm(props: ConfirmProps): ReactNode {
  const { title, preview, verb, name = title, onDone, onClose, children } = props;
  const { text, change, loss } = preview;
  const { commands = change?.command === undefined ? [] : [change.command] } = props;
  const action = useAction(() => {
    onClose();
    onDone?.();
  });
  const typed = useField("");
  const needsName = change !== undefined && loss === "unknown";
  const state = action.run?.state;
  const isEnabled = state !== "stopped" && (!needsName || typed.value.trim() === name.trim());
  const close = (): void => {
    action.dismiss();
    onClose();
  };
  const cancel = (
    <button type="button" onClick={close}>
      {state === "running" ? "Continue in the background" : state === "stopped" ? "Done" : "Cancel"}
    </button>
  );
  return (
    <Dialog title={title} onClose={close}>
      <Form {...{ action, title, verb }} task={isEnabled ? change : undefined} isLoss={!!loss} buttons={cancel}>
        <fieldset className="plain" disabled={state === "running" || state === "stopped"}>
          {children}
          <p className="effect" aria-live="polite">
            {text}
          </p>
          {needsName && <TextField label={`Type “${name}” to confirm`} {...typed} />}
        </fieldset>
        {commands.map((args) => (
          <Command key={args.join(" ")} args={args} />
        ))}
      </Form>
    </Dialog>
  );
}

/** The command that does the same as a form. */
export function Command({ args }: { args: readonly string[] }): ReactNode {
  const { url, headers } = useCluster();
  const line = commandLine(args, url);
  return (
    <div className="command">
      <span className="soft">In a terminal{"authorization" in headers && ", with your token in PULSEWIRE_TOKEN"}</span>
      <CopyButton text={() => line}>Copy command</CopyButton>
      <pre>
        {line.split(/(?<= )/).map((word, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: The words only keep a line from ending within an option.
          <span key={index}>{word}</span>
        ))}
      </pre>
    </div>
  );
}
