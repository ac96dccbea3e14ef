// One rate limit for all workers. One worker, the leader, sends permits at that rate, and each call takes one.
// A non-persistent topic drops the permits that no worker waits for, so a quiet hour allows no burst.
import { setTimeout as sleep } from "node:timers/promises";
import { AlreadyClosedError, defineTopic, type PulsarClient, UnavailableError } from "@pulsewire/client";

/** Returns a function that waits for a permit. Give all workers the same `name` and `perSecond`. */
export async function shareRateLimit(client: PulsarClient, name: string, perSecond: number) {
  const topic = defineTopic(`non-persistent://public/default/${name}-permits`, { batchingEnabled: false });
  // Without a receiver queue, a worker asks for a permit only while one of its calls waits.
  const permits = await client.subscribe({ topic, subscription: "callers", type: "Shared", receiverQueueSize: 0 });

  async function lead(): Promise<void> {
    // The broker admits one such producer at a time. The others wait here until its worker has gone.
    await using producer = await client.createProducer({ topic, accessMode: "WaitForExclusive" });
    while (true) await Promise.all([producer.send("permit"), sleep(1000 / perSecond)]);
  }
  void (async () => {
    while (client.health().state === "open") await lead().catch(() => sleep(1000, undefined, { ref: false }));
  })();

  return async function takePermit(signal: AbortSignal): Promise<void> {
    try {
      await permits.acknowledge(await permits.receive({ signal }));
    } catch (cause) {
      // A drain ends the wait. With this error, the job goes to another worker and keeps its attempt.
      throw cause instanceof AlreadyClosedError ? new UnavailableError("the worker stops", { cause }) : cause;
    }
  };
}
