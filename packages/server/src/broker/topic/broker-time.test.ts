import { CommandType, parseBrokerEntryMetadata, withBrokerEntryMetadata } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { entryOf, ProtocolClient } from "../connection/protocol-client-fixture.ts";
import { LimitsFixture } from "../limits/limits-fixture.ts";

const STAMPED = { brokerEntryMetadataInterceptors: "AppendBrokerTimestampMetadataInterceptor" };
const EXPOSED = { exposingBrokerEntryMetadataToClientEnabled: true };

it.each([
  ["the broker's time", { ...STAMPED, ...EXPOSED }, true, true],
  ["nothing to a client without the feature", { ...STAMPED, ...EXPOSED }, false, false],
  ["nothing unless it is exposed", STAMPED, true, false],
  ["nothing that the producer has added", EXPOSED, true, false],
])("a broker delivers %s", async (_, settings, supportsBrokerEntryMetadata, isDelivered) => {
  await using fixture = await LimitsFixture.start(settings);
  const { runtime, cluster } = fixture;
  const client = await ProtocolClient.connect(runtime, cluster.serviceUrl, {
    featureFlags: { supportsBrokerEntryMetadata },
  });
  await client.consumer("t", 1);
  await client.producer("t", 1);
  const forged = withBrokerEntryMetadata(entryOf(0), { brokerTimestamp: 5, index: 7 });
  client.send(CommandType.SEND, { producerId: 1, sequenceId: 0 }, forged);
  const { entry } = await client.nextWithEntry(CommandType.MESSAGE);
  expect(parseBrokerEntryMetadata(entry)).toEqual(isDelivered ? { brokerTimestamp: runtime.clock.now() } : undefined);
});

it("seeks and expiry use the broker's time instead of the producer's", async () => {
  const ttl = { ttlDurationDefaultInSeconds: 100, messageExpiryCheckIntervalInMinutes: 1 };
  await using fixture = await LimitsFixture.start({ ...STAMPED, ...ttl });
  const { client, runtime } = fixture;
  await client.consumer("t", 1, {}, 0);
  await client.producer("t", 1);
  const startMs = runtime.clock.now();
  for (let i = 0; i < 3; i++) {
    client.publish(1, i, "x", { publishTime: 1 });
    await runtime.clock.advance(15_000);
  }
  const backlog = async (): Promise<unknown> => (await fixture.topic()).subscriptions.get("s")?.cursor.backlogEntries;
  await client.request(CommandType.SEEK, { consumerId: 1, messagePublishTime: startMs + 1 });
  expect(await backlog()).toBe(2);
  await runtime.clock.advance(80_000);
  expect(await backlog()).toBe(1);
});
