// A worker of the queues in `queue-definitions.ts`. It prints the start and the end of each call as a line of JSON.
// Arguments: the cluster's URL, a token, the worker's name, and the exports of its queues.
// The line `release` on standard input ends the held calls, and `repair` lets the failing jobs succeed.
import { createInterface } from "node:readline";
import { FinalError, PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { bulk, mails, shop } from "./queue-definitions.ts";

const queues = { bulk, mails, shop };
const [serviceUrl, token, consumerName, ...names] = process.argv.slice(2);
const ignore = () => undefined;
const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
const client = new PulsarClient({ serviceUrl, authentication: tokenAuthentication(token), logger });
const released = Promise.withResolvers<void>();
let isRepaired = false;

async function work(job: string): Promise<void> {
  if (job.startsWith("hold")) await released.promise;
  if (job.startsWith("flaky")) throw new Error("the server is busy");
  if (isRepaired) return;
  if (job.startsWith("full")) throw new FinalError(`mailbox ${job.slice(5)} is full`);
  if (job.startsWith("typo")) throw new FinalError("the address has no <domain>");
}

for (const queue of names) {
  const worker = await client.subscribe({ ...queues[queue], consumerName });
  const handle = async (message, { jobId }) => {
    const job = queue === "bulk" ? message.text() : (message.value.to ?? message.value);
    const print = (event) => console.log(JSON.stringify({ queue, job, jobId, event }));
    print("started");
    await work(job).catch((error) => {
      print("threw");
      throw error;
    });
    print("done");
  };
  void worker.run(handle, { concurrency: 1, onError: ignore });
}
for await (const line of createInterface(process.stdin)) {
  if (line === "release") released.resolve();
  if (line === "repair") isRepaired = true;
  console.log(JSON.stringify({ event: line }));
}
await client.close();
