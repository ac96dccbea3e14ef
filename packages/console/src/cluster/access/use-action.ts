import { type Context, createContext, type ReactNode, useContext, useEffect, useRef, useState } from "react";
import type { Cluster } from "./cluster.ts";
import { useCluster } from "./cluster-context.tsx";
import { problemOf } from "./problem.ts";
import { useRefresh } from "./use-answer.ts";

/** Work that the user starts. */
export interface Task {
  /** Whether the task ends early when `signal` aborts, so that the user can stop it. */
  readonly canStop?: boolean | undefined;
  /** @param report Shows the progress. The last report is the result. */
  run(cluster: Cluster, signal: AbortSignal, report: (note: ReactNode) => void): Promise<unknown>;
}

/** A task that has been started. */
export interface Run {
  readonly id: number;
  readonly title: string;
  readonly state: "running" | "done" | "stopped" | "failed";
  readonly note?: ReactNode;
  readonly failure?: string;
  /** A failure stays on the page, although its cause can have ended since. */
  readonly failedAtMs?: number;
  readonly stop: (() => void) | undefined;
}

export interface Action {
  /** The latest run. Undefined before the first. */
  readonly run: Run | undefined;
  /** Has no effect while a run is in progress. */
  start(title: string, task: Task): void;
  /** Removes a run that has ended, because the user has seen it and moved on. */
  dismiss(): void;
}

/** Shows a run whose component is gone. */
export const ReportContext: Context<(run: Run) => void> = createContext<(run: Run) => void>(() => undefined);

/**
 * Runs tasks for a component, which shows their state. A task survives the component, and then goes to `ReportContext`.
 * @param onDone Closes the component after a success. Called only if the component is still shown.
 */
export function useAction(onDone?: () => void): Action {
  const cluster = useCluster();
  const refresh = useRefresh();
  const report = useContext(ReportContext);
  const [run, setRun] = useState<Run>();
  const own = useRef<{ isShown: boolean; run?: Run | undefined }>({ isShown: false }).current;
  useEffect(() => {
    own.isShown = true;
    return () => {
      own.isShown = false;
      if (own.run !== undefined && own.run.state !== "done") report(own.run);
    };
  }, [own, report]);
  const start = async (title: string, task: Task): Promise<void> => {
    const controller = new AbortController();
    const stop = task.canStop ? () => controller.abort() : undefined;
    let current: Run = { id: performance.now(), title, state: "running", stop };
    const change = (part: Partial<Run>): void => {
      current = { ...current, ...part };
      own.run = current;
      (own.isShown ? setRun : report)(current);
    };
    change({});
    try {
      await task.run(cluster, controller.signal, (note) => change({ note }));
      change({ state: controller.signal.aborted ? "stopped" : "done" });
    } catch (error) {
      const { kind, message } = problemOf(error);
      const failure = kind === "gone" ? `${message}. It can still take effect.` : message;
      change({ state: "failed", failure, failedAtMs: Date.now() });
    }
    // A failed task can have changed the cluster too.
    refresh();
    if (current.state !== "done" || !own.isShown || onDone === undefined) return;
    report(current);
    onDone();
  };
  return {
    run,
    start: (title, task) => own.run?.state !== "running" && void start(title, task),
    dismiss() {
      if (own.run?.state === "running") return;
      own.run = undefined;
      setRun(undefined);
    },
  };
}
