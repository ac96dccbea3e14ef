import { type ReactNode, useCallback, useState } from "react";
import { ReportContext, type Run } from "../cluster/access/use-action.ts";
import { RunStatus } from "../ui/run-status.tsx";

/** Lists the tasks whose dialogs or pages are closed. A success gives way to the next task, and a failure stays. */
export function Reports({ children }: { children: ReactNode }): ReactNode {
  const [runs, setRuns] = useState<readonly Run[]>([]);
  const report = useCallback((run: Run): void => {
    setRuns((before) =>
      before.some(({ id }) => id === run.id)
        ? before.map((other) => (other.id === run.id ? run : other))
        : [...before.filter(({ state }) => state !== "done"), run],
    );
  }, []);
  return (
    <ReportContext value={report}>
      {children}
      <section className="reports" aria-label="Actions">
        {runs.map((run) => (
          <div key={run.id} className="row">
            <b>{run.title}</b>
            <RunStatus run={run} />
            {run.state !== "running" && (
              <button type="button" onClick={() => setRuns(runs.filter((other) => other !== run))}>
                Hide
              </button>
            )}
          </div>
        ))}
      </section>
    </ReportContext>
  );
}
