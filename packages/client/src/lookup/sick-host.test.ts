import { CommandType, ServerError } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { FullClient } from "../client.ts";
import { FakeBroker } from "../testing/fake-broker.ts";
import { memoryRuntime, outcome } from "../testing/fixture.ts";

it.each([
  ["ignores", undefined],
  ["is overloaded by", ServerError.TooManyRequests],
  ["is not ready for", ServerError.ServiceNotReady],
])("leaves a host that answers pings but %s lookups", async (_, error) => {
  for (const type of [CommandType.PARTITIONED_METADATA, CommandType.LOOKUP]) {
    const { clock, network, runtime } = memoryRuntime();
    const sick = await FakeBroker.start(network, "sick");
    const healthy = await FakeBroker.start(network, "healthy");
    sick.on(type, ({ requestId }, connection) => {
      if (error !== undefined) connection.send({ type: CommandType.ERROR, body: { requestId, error, message: "no" } });
      return true;
    });
    const client = new FullClient({ serviceUrl: healthy.url.replace("pulsar://", `${sick.url},`) }, runtime);
    const first = outcome(client.send("first", "m"));
    await clock.advance(3200);
    expect(await first).toBe("resolved");
    const asked = sick.of(type).length;
    await client.createProducer({ topic: "second" });
    expect(sick.of(type)).toHaveLength(asked);
  }
});

it.each([429, 500, 503])("leaves a web service that answers lookups with status %i", async (status) => {
  const { clock, network, runtime } = memoryRuntime();
  const asked: string[] = [];
  const fetch = async ({ url }: Request): Promise<Response> => {
    asked.push(new URL(url).hostname);
    return url.includes("sick") ? Response.json({ reason: "no" }, { status }) : Response.json({ partitions: 0 });
  };
  const client = new FullClient(
    { serviceUrl: "http://sick:1,healthy:1" },
    { ...runtime, network: { ...network, fetch } },
  );
  const first = client.getPartitionsForTopic("t");
  await clock.advance(3200);
  await first;
  await client.getPartitionsForTopic("t");
  expect(asked.slice(-3)).toEqual(["sick", "healthy", "healthy"]);
});

it("stays with a host that refuses a lookup once, as during an unload", async () => {
  const { clock, network, runtime } = memoryRuntime();
  const first = await FakeBroker.start(network, "first");
  const second = await FakeBroker.start(network, "second");
  first.on(CommandType.LOOKUP, ({ requestId }, connection) => {
    first.off(CommandType.LOOKUP);
    connection.send({ type: CommandType.ERROR, body: { requestId, error: ServerError.ServiceNotReady, message: "" } });
    return true;
  });
  const client = new FullClient({ serviceUrl: second.url.replace("pulsar://", `${first.url},`) }, runtime);
  const sending = outcome(client.send("t", "m"));
  await clock.advance(200);
  expect([await sending, second.connections]).toEqual(["resolved", []]);
});
