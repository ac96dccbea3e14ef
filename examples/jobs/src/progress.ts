// Progress. Workers send each job's state to a topic, and `page.ts` shows the last state of each job.
import { defineTopic, type HandlerContext, jsonSchema, type PulsarClient } from "@pulsewire/client";
import * as z from "zod";

const Progress = z.object({ state: z.enum(["running", "retrying", "stopped", "failed", "done"]), percent: z.number() });
export type Progress = z.infer<typeof Progress>;

/** The key is a job's id. A page that opens reads the last day. */
export const progress = defineTopic("progress", {
  schema: jsonSchema(Progress),
  setup: { policies: { retention: { retentionTimeInMinutes: 24 * 60, retentionSizeInMB: -1 } } },
});

type Work = (report: (percent: number) => void) => Promise<unknown>;

/** Runs the work of a job, and publishes its start, the percentages that it reports, and its end. */
export async function withProgress(client: PulsarClient, id: string, context: HandlerContext, work: Work) {
  let percent = 0;
  // A lost update must not fail the job. The sends of one client keep their order.
  const publish = (state: Progress["state"]) =>
    client.send(progress, { state, percent }, { key: id }).catch(console.error);

  void publish("running");
  try {
    await work((reached) => {
      percent = reached;
      void publish("running");
    });
    percent = 100;
    await publish("done");
  } catch (error) {
    await publish(context.signal.aborted ? "stopped" : context.isLastAttempt ? "failed" : "retrying");
    throw error;
  }
}
