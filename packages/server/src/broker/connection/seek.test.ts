import { CommandType } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { LimitsFixture } from "../limits/limits-fixture.ts";
import { ProtocolClient } from "./protocol-client-fixture.ts";

it.each([
  ["Pulsar-Java-v4.2.4", [CommandType.CLOSE_CONSUMER]],
  ["Pulsar Go 0.19.0", [CommandType.CLOSE_CONSUMER, CommandType.SUCCESS]],
])("only a Java client gets time to discard old messages before a seek ends: %s", async (clientVersion, atOnce) => {
  await using fixture = await LimitsFixture.start();
  const { runtime, cluster } = fixture;
  const client = await ProtocolClient.connect(runtime, cluster.serviceUrl, { clientVersion });
  await client.consumer("t", 1);
  client.send(CommandType.SEEK, { consumerId: 1, requestId: 99, messagePublishTime: 0 });
  await runtime.clock.settle();
  expect(client.pendingTypes).toEqual(atOnce);
  await runtime.clock.advance(50);
  expect(client.pendingTypes).toEqual([CommandType.CLOSE_CONSUMER, CommandType.SUCCESS]);
});

it.each([
  [0, [CommandType.CLOSE_CONSUMER, CommandType.SUCCESS]],
  [-1, [CommandType.CLOSE_CONSUMER]],
])("a Java client's seek ends sooner for a message than for the earliest id: ledger %d", async (ledgerId, early) => {
  await using fixture = await LimitsFixture.start();
  const { runtime, cluster } = fixture;
  const client = await ProtocolClient.connect(runtime, cluster.serviceUrl, { clientVersion: "Pulsar-Java-v4.2.4" });
  await client.consumer("t", 1);
  client.send(CommandType.SEEK, { consumerId: 1, requestId: 99, messageId: { ledgerId, entryId: ledgerId } });
  await runtime.clock.settle();
  await runtime.clock.advance(10);
  expect(client.pendingTypes).toEqual(early);
});
