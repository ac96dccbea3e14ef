import { UnavailableError } from "@pulsewire/client";
import { acknowledging, messages$ } from "@pulsewire/client/rxjs";
import { expect, it } from "vitest";
import { startJobs } from "../outages/outage-fixture.ts";

it.each(["succeeds", "rejects its message"])(
  "a drain on Pulsar 4.0 waits for the retry in a batch that starts after a call that %s",
  async (ending) => {
    const { t, send, subscribe, sleep } = await startJobs({}, { pulsarVersion: "4.0" });
    const consumer = await subscribe();
    const events: string[] = [];
    const handle = async (message) => {
      if (events.push(`starts ${message.value}`) === 1) throw new Error("once");
      await sleep(3000);
      events.push(`ends ${message.value}`);
      if (message.value === "1" && ending !== "succeeds") consumer.negativeAcknowledge(message);
    };
    messages$(consumer)
      .pipe(acknowledging(handle, { order: "key" }))
      .subscribe();
    await send(2, 0);
    await t.time.advance(2000);
    void consumer.close({ drain: true }).then(() => events.push("closed"));
    await t.time.advance(10_000);
    expect(events).toEqual(["starts 0", "starts 1", "ends 1", "starts 0", "ends 0", "closed"]);
  },
);

it("a drain does not repeat a call of a stream that meets an outage", async () => {
  const { t, client, send, start, sleep, calls } = await startJobs();
  await start("RxJS", {}, async (job) => {
    await sleep(job === 0 ? 2000 : 5000);
    if (job === 0) throw new UnavailableError("the database is down");
  });
  await send(2);
  const closing = client.close({ drain: true });
  await t.time.advance(40_000);
  expect([calls, await closing]).toEqual([[0, 1], { drained: true }]);
});
