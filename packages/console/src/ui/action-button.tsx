import type { ReactNode } from "react";
import { type Task, useAction } from "../cluster/access/use-action.ts";
import { RunStatus } from "./run-status.tsx";

interface ActionButtonProps {
  action: Task["run"];
  /** Closes the button's dialog after a success. */
  onDone?: () => void;
  children: ReactNode;
  isMain?: boolean;
  isDisabled?: boolean;
}

/** A button for an action whose success shows on the page. It ignores a double click, and shows why the action failed. */
export function ActionButton({ action, onDone, children, isMain, isDisabled }: ActionButtonProps): ReactNode {
  const { run, start } = useAction(onDone);
  return (
    <>
      <button
        type="button"
        className={isMain ? "main" : ""}
        disabled={run?.state === "running" || isDisabled}
        onClick={({ currentTarget, detail }) => detail <= 1 && start(currentTarget.textContent, { run: action })}
      >
        {children}
      </button>
      {run?.state === "failed" && <RunStatus run={run} />}
    </>
  );
}
