import type { ReactNode } from "react";
import type { Run } from "../cluster/access/use-action.ts";
import { time } from "./format.ts";

const STATES = { running: "Working …", done: "Done.", stopped: "Stopped.", failed: "" } as const;

/** The progress of a task with its button to stop it, or its end. */
export function RunStatus({ run }: { run: Run | undefined }): ReactNode {
  if (run === undefined) return null;
  const { state, note, failure, failedAtMs, stop } = run;
  return (
    <>
      <span className={state === "failed" ? "run bad" : "run"} role={state === "failed" ? "alert" : "status"}>
        {(note === undefined || state === "stopped") && STATES[state]} {note}{" "}
        {failedAtMs !== undefined && `Failed at ${time(failedAtMs).slice(11, 19)}: `}
        {failure}
      </span>
      {state === "running" && stop !== undefined && (
        <button type="button" onClick={stop}>
          Stop
        </button>
      )}
    </>
  );
}
