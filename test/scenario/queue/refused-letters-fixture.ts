import { defineQueue, type QueueOptions, stringSchema } from "@pulsewire/client";

export const RETRY = "jobs-workers-RETRY";
export const DEAD = "jobs-workers-DLQ";
export const PULSAR = { pulsarVersion: "4.2" };

/** Makes the broker refuse each message with a longer delay. */
export function limitDelays({ admin }, maxDeliveryDelayInMillis: number) {
  const body = { active: true, tickTime: 1000, maxDeliveryDelayInMillis };
  return admin.request("POST", "/admin/v2/namespaces/public/default/delayedDelivery", { body });
}

/** Creates the queue `jobs` in a simulated scene. */
export async function startRefusing(scene, options: QueueOptions<string>) {
  const jobs = defineQueue("jobs", { schema: stringSchema(), ...options });
  await scene.createQueue();
  return {
    async send(...values: string[]) {
      for (const value of values) await scene.sender.send(jobs, value);
    },
    async work(node: string, handle, runOptions = {}, clientOptions = {}) {
      const { client } = scene.start(node, clientOptions);
      const worker = await client.subscribe(jobs);
      /** Each call as `name`, or as `name#attempt` after the first attempt. The last attempt ends in `!`. */
      const calls: string[] = [];
      const startsMs: number[] = [];
      void worker.run((message, { attempt, isLastAttempt }) => {
        calls.push(`${message.value.trim()}${attempt > 1 ? `#${attempt}` : ""}${isLastAttempt ? "!" : ""}`);
        startsMs.push(scene.now());
        return handle(message, worker);
      }, runOptions);
      return { client, calls, startsMs, stalls: () => (client.health().stalls ?? []).map(({ kind }) => kind) };
    },
  };
}
