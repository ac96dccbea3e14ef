// A shared module can be newer than the client of the service that imports it.
import { defineSubscription, defineTopic, stringSchema } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { expect, it } from "vitest";
import { releasedClient } from "./released-client.ts";

it.each(["0.3.0", "0.4.0"])("the client %s sends and subscribes with today's definitions", async (release) => {
  const { PulsarClient } = await releasedClient(release);
  await using cluster = await startCluster();
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const topic = defineTopic("orders", {
    schema: stringSchema(),
    setup: { partitions: 2, policies: { messageTTL: 60 } },
  });
  const billing = defineSubscription({
    topic,
    subscription: "billing",
    type: "Shared",
    deadLetterPolicy: { maxRedeliverCount: 1 },
  });
  await client.send(topic, "a");
  for (const options of [billing, { ...billing, subscription: "copy" }]) {
    expect((await (await client.subscribe(options)).receive()).value).toBe("a");
  }
});
