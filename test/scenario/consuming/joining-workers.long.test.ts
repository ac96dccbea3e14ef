import { expect, it } from "vitest";
import { startJobs } from "../outages/outage-fixture.ts";

it.each(["2.10", "3.0"])(
  "uses no attempt of the fetched messages when run starts on Pulsar %s",
  async (pulsarVersion) => {
    const { t, send, subscribe } = await startJobs({}, { network: "memory", settings: { pulsarVersion } });
    await subscribe({ type: "Shared", receiverQueueSize: 0 });
    const consumer = await subscribe({ type: "Shared" });
    await send(3);
    const attempts = [];
    void consumer.run((_, { attempt }) => attempts.push(attempt));
    await t.time.advance(1000);
    expect(attempts).toEqual([1, 1, 1]);
  },
);
