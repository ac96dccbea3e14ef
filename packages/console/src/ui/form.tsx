import type { FormEvent, KeyboardEvent, ReactNode } from "react";
import type { Action, Task } from "../cluster/access/use-action.ts";
import { RunStatus } from "./run-status.tsx";

interface FormProps {
  action: Action;
  /** Parses the texts and sends them. Undefined disables the button. */
  task: Task | undefined;
  verb: string;
  /** What the report of the task is called after the form is closed. Default: the verb. */
  title?: string;
  /** Whether the task loses messages, so that only a single press of the button starts it. */
  isLoss?: boolean;
  /** Further buttons. */
  buttons?: ReactNode;
  children: ReactNode;
}

/** A form. The browser does not send it while a field has a mistake, and moves the focus there. */
export function Form({ action, task, verb, title = verb, isLoss = false, buttons, children }: FormProps): ReactNode {
  const { dismiss } = action;
  const send = (event: FormEvent): void => {
    event.preventDefault();
    if (task !== undefined) action.start(title, task);
  };
  const guardEnter = (event: KeyboardEvent): void => {
    const field = event.target as Element;
    const isGuarded = field.matches(isLoss ? "input, select" : "[type=checkbox], [type=radio], select");
    if (event.key === "Enter" && (isGuarded || (isLoss && event.repeat))) event.preventDefault();
  };
  return (
    <form className="form" onSubmit={send} onInput={dismiss} onInvalidCapture={dismiss} onKeyDown={guardEnter}>
      {children}
      <div className="row">
        <button
          type="submit"
          className="main"
          disabled={task === undefined || action.run?.state === "running"}
          onClick={(event) => event.detail > 1 && event.preventDefault()}
        >
          {verb}
        </button>
        {buttons}
        <RunStatus run={action.run} />
      </div>
    </form>
  );
}
