import { UsageError } from "@pulsewire/workbench/usage-error";
import { useId, useState } from "react";
import type { Cluster } from "./cluster.ts";
import { problemOf } from "./problem.ts";
import type { Task } from "./use-action.ts";
import { useAnswer } from "./use-answer.ts";
import { useSettled } from "./use-settled.ts";

/** A change of the cluster. */
export interface Change extends Task {
  /** The arguments of the `pulsewire` command that does the same, without the address of the cluster. */
  readonly command?: readonly string[];
}

/** What a change does. */
export interface Effect {
  readonly text: string;
  /** Undefined if the change is impossible, in which case `text` says why. */
  readonly change?: Change | undefined;
  /** Whether messages are lost: only the counted ones, also later ones, or an unknown number. Default: none. */
  readonly loss?: "counted" | "growing" | "unknown" | undefined;
}

/** How to find out the effect of a change. */
export interface Question<T> {
  /** What `read` depends on, as JSON. */
  readonly inputs?: unknown;
  /** Rejects with a `UsageError` if the change is impossible. */
  read(cluster: Cluster, signal?: AbortSignal): Promise<T>;
  describe(answer: T): Effect;
  /** Whether to read only once, because the change acts on exactly that answer. Default false. */
  readonly isFixed?: boolean;
  /** The change to offer, with an unknown loss, if `read` fails. */
  readonly unchecked?: Change;
}

export interface Preview<T = unknown> extends Effect {
  /** Undefined unless it belongs to the present inputs, and the latest read has succeeded. */
  readonly answer: T | undefined;
}

/** Time between the end of a count and the start of the next, in ms. */
const PAUSE_MS = 2000;

/** Time without typing after which a count starts, in ms. */
const TYPING_MS = 300;

export const INCOMPLETE = "The effect appears when all fields are valid.";

/**
 * Keeps the effect of a change current. If the effect has no loss, the returned change counts again before it runs.
 * @param asked An effect that needs no answer of the cluster, a question, or `undefined` while a field is invalid.
 */
export function usePreview<T>(asked: Question<T> | Effect | undefined): Preview<T> {
  const question = asked !== undefined && "read" in asked ? asked : undefined;
  const inputs = question && JSON.stringify([question.inputs]);
  const isSettled = useSettled(inputs, TYPING_MS) === inputs;
  const [isRunning, setRunning] = useState(false);
  const { data, error, refetch } = useAnswer(
    ["preview", useId(), inputs],
    async (cluster, signal) => ({ answer: (await question?.read(cluster, signal)) as T }),
    {
      enabled: question !== undefined && isSettled && !isRunning,
      everyMs: question?.isFixed ? undefined : PAUSE_MS,
      isPrivate: true,
    },
  );
  if (question === undefined) return { text: INCOMPLETE, ...asked, answer: undefined };
  if (error !== null) return { ...failed(error, question.unchecked), answer: undefined };
  if (data === undefined) return { text: "Computing the effect …", answer: undefined };

  const { text, change, loss } = question.describe(data.answer);
  const recount = async (cluster: Cluster): Promise<void> => {
    const now = await question.read(cluster).then(question.describe, failed);
    if (now.change !== undefined && now.loss === undefined) return;
    await refetch();
    throw new Error("Nothing was done, because the effect has changed. Check it, and confirm again.");
  };
  const run: Task["run"] = async (cluster, signal, report) => {
    setRunning(true);
    try {
      if (loss === undefined && question.unchecked !== undefined) await recount(cluster);
      await change?.run(cluster, signal, report);
    } finally {
      setRunning(false);
    }
  };
  const later = loss === "growing" ? " Messages that arrive later go too." : "";
  return { text: text + later, change: change && { ...change, run }, loss, answer: data.answer };
}

function failed(error: unknown, change?: Change): Effect {
  if (error instanceof UsageError) return { text: error.message };
  return { text: `The effect is unknown: ${problemOf(error).message}`, change, loss: "unknown" };
}
