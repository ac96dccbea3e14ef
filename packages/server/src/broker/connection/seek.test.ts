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
