import { MessageId } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";

const topic = "t";

describe("a seek to an id that the topic reaches only afterwards", () => {
  const OPEN = {
    reader: (client, listener) =>
      client.createReader({ topic, startMessageId: MessageId.latest, readerListener: listener }),
    consumer: (client, listener) =>
      client.subscribe({ topic, subscription: "s", initialPosition: "Latest", messageListener: listener }),
  };
  const PACKINGS = { alone: {}, "in chunks": { chunkingEnabled: true, chunkMaxMessageSize: 1000 } };
  const rows = Object.keys(OPEN).flatMap((way) => Object.keys(PACKINGS).map((packing) => [way, packing]));

  it.each(rows)("hides no message from a %s, sent %s", async (way, packing) => {
    await using old = await startTestCluster({ clock: "virtual" });
    await using t = await startTestCluster({ clock: "virtual" });
    const send = async ({ client }, letters) => {
      await using producer = await client.createProducer({ topic, ...PACKINGS[packing] });
      const ids = [];
      for (const letter of letters) ids.push(await producer.send(letter.repeat(1500)));
      return ids;
    };
    const [, , id] = await send(old, "xyz");
    await send(t, "a");
    const seen = [];
    const opened = await OPEN[way](t.client, (message) => void seen.push(message.text()[0]));
    const subscribing = t.cluster.faults.commands.hold("SUBSCRIBE", { count: 1 });
    const seeking = opened.seek(id);
    await subscribing.arrived();
    const [, namesake] = await send(t, "bcd");
    subscribing.release();
    await seeking;
    await t.time.advance(1000);
    expect([namesake.compareTo(id), seen.join("")]).toEqual([0, "bcd"]);
  });
});
