// Pages have their own `defineQueue`, so that they do not reach the code for cron expressions.
import { createQueue, type QueueDefinition } from "./queue-definition.ts";
import type { QueueOptions } from "./queue-options.ts";
import { ruleOf } from "./schedules/rule.ts";
import type { NamedSchedule } from "./schedules/schedule-options.ts";

/**
 * Defines a queue of jobs once for its senders, for its workers and for `pulsewire apply`. A worker fetches a job only for a
 * free place of its `concurrency`. Failed jobs wait in a retry topic, so their attempts survive deployments. A job becomes
 * a dead letter after its last attempt, or after it has crashed four workers. Only `run` consumes a queue.
 *
 * A worker can add its own options to a spread copy: `client.subscribe({ ...reports, consumerName })`.
 *
 * Does not connect. Throws a `PulsarError` for an invalid name or option. The cron expressions and zones of
 * `schedules` are checked by `subscribe`, `pulsewire apply` and test clusters.
 *
 * @example
 * export const reports = defineQueue("reports", { schema: jsonSchema(Job), attempts: 3, handlerTimeoutMs: 600_000 });
 * await client.send(reports, job);
 * const worker = await client.subscribe(reports);
 * void worker.run(async ({ value }, { signal }) => render(value, signal), { concurrency: 5 });
 */
export function defineQueue<T = Uint8Array, R = T>(
  name: string,
  options: QueueOptions<T, R> = {},
): QueueDefinition<T, R> {
  return createQueue(name, options, checkRules);
}

async function checkRules(queue: string, schedules: readonly NamedSchedule[]): Promise<void> {
  for (const schedule of schedules) await ruleOf({}, queue, schedule);
}
