// Loaded on demand, because few pages use batches or transactions.
import { deferred } from "@pulsewire/runtime";
import type { CoordinatedTransaction } from "../../coordinators/coordinated-transaction.ts";
import { textOf } from "../../errors/errors.ts";
import type { BatchCall } from "../engine/batch-call.ts";
import { BatchWorkers } from "../engine/batch-workers.ts";
import { inTransaction, type TransactionalCall } from "../engine/in-transaction.ts";
import type { Attempt } from "../engine/loan-attempt.ts";
import { statesOf } from "../engine/message-states.ts";
import { putBack, type Scheduler } from "../engine/scheduler.ts";
import { Workers } from "../engine/workers.ts";
import type { BatchHandler } from "../options/run-options.ts";
import type { BeginTransaction, CreateWorkers, HandlerRunParts } from "./handler-run.ts";

/** Time in ms before the messages of a transaction that could not begin start again. */
const BEGIN_AGAIN_MS = 1000;

/** Creates the workers of a run with batches, with transactions, or with both. */
export const createWorkers: CreateWorkers = (parts, handler, { batches, transactionTimeoutMs }, plain) => {
  const { context, queue } = parts;
  const transactions: Pick<TransactionalCall, "begin" | "isPaused"> = {
    begin: () => begin(parts, transactionTimeoutMs as number, workers),
    isPaused: () => workers.isPaused,
  };
  const workers: Scheduler = batches === undefined ? forMessages() : forBatches(batches);
  return workers;

  function forMessages(): Scheduler {
    return new Workers(context, {
      ...plain,
      call: (attempt) =>
        inTransaction({
          attempts: [attempt],
          signal: attempt.signal,
          ...transactions,
          handle: (transaction) => plain.call(Object.assign(attempt, { transaction })),
        }),
      succeeded: ({ acknowledges, message }) => putBack(acknowledges ? [message] : []),
    });
  }

  function forBatches(limits: NonNullable<typeof batches>): Scheduler {
    const { succeeded, ...work } = plain;
    const handle = handler as BatchHandler<unknown>;
    const process = (call: BatchCall): unknown =>
      context.telemetry === undefined ? handle(call.messages(), call) : traced(call, handle);
    const onSplit = (attempts: readonly Attempt[], error: unknown): void => {
      const { topic } = (attempts[0] as Attempt).message;
      context.logger.warn(
        `${topic}: the handler failed for ${attempts.length} messages, so it gets them again in halves: ${textOf(error)}`,
      );
    };
    const inOne = (batch: BatchCall): Promise<void> =>
      inTransaction({
        attempts: batch.attempts,
        signal: batch.signal,
        ...transactions,
        handle: (transaction) => process(Object.assign(batch, { transaction })),
        hasFailures: () => batch.hasFailures,
      });
    const calls = transactionTimeoutMs === undefined ? { call: process, succeeded } : { call: inOne };
    return new BatchWorkers(context, { onSplit, ...work, ...limits, queue, ...calls });
  }
};

/** Resolves with `undefined` if the transaction cannot begin. */
async function begin(
  { beginTransaction, context, options }: HandlerRunParts,
  timeoutMs: number,
  workers: Scheduler,
): Promise<CoordinatedTransaction | undefined> {
  try {
    return await (beginTransaction as BeginTransaction)(timeoutMs);
  } catch (error) {
    if (workers.isStopped) return undefined;
    context.logger.error(`${options.subscription}: cannot start a transaction, retrying: ${textOf(error)}`);
    await context.waits.pause(BEGIN_AGAIN_MS).catch(() => undefined);
    return undefined;
  }
}

/** Calls a handler, and reports the call to the telemetry as the processing of each of its messages. */
async function traced(call: BatchCall, handler: BatchHandler<unknown>): Promise<void> {
  const done = deferred<unknown>();
  const reported = call
    .messages()
    .map((message) => statesOf(message).partition.processing(message, () => done.promise, undefined));
  void Promise.allSettled(reported);
  try {
    done.resolve(await handler(call.messages(), call));
  } catch (error) {
    done.reject(error);
    throw error;
  }
}
