import { defineTopic, MessageId, stringSchema } from "@pulsewire/client";
import { expect } from "vitest";
import { FaultProxy } from "../../../support/fault-proxy.ts";
import { SENDERS, type Sender } from "../drivers/senders.ts";
import { TwinClient } from "../drivers/twin-client.ts";
import { NEVER_MS, type Scene } from "../scene.ts";
import type { Scenario } from "./scenario.ts";

const schema = stringSchema();

/** Runs steps with a client whose backoff never ends by itself. They have to store exactly the message `m`. */
async function withLink(scene: Scene, steps: (client: TwinClient, link: FaultProxy) => Promise<void>): Promise<void> {
  const link = await FaultProxy.open(scene.serviceUrl);
  try {
    await using client = new TwinClient({
      serviceUrl: link.url,
      startingBackoffIntervalMs: NEVER_MS,
      maxBackoffIntervalMs: NEVER_MS,
    });
    await steps(client, link);
  } finally {
    await link.close();
  }
  expect((await scene.take(scene.topic)).map((message) => message.text())).toEqual(["m"]);
}

export const RECONNECTING: readonly Scenario<Sender>[] = [
  {
    name: "cuts a backoff short, as a waiting reader does",
    play: (scene, open) =>
      withLink(scene, async (client, link) => {
        const topic = defineTopic(scene.topic, { schema });
        const send = await open(client, topic);
        const reader = await client.createReader({ topic, startMessageId: MessageId.earliest });
        link.arm({ from: "client", command: "SEND", occurrence: 1, moment: "before", fault: "reset" });
        const [message] = await Promise.all([reader.readNext(), send([{ value: "m" }])]);
        expect([link.struck, message.value]).toEqual([true, "m"]);
      }),
  },
  {
    name: "replaces a silent connection after a timeout, whatever the backoff",
    applies: (sender) => sender === SENDERS.producer,
    play: (scene, open) =>
      withLink(scene, async (client, link) => {
        const hasty = await open(client, defineTopic(scene.topic, { schema, sendTimeoutMs: 100 }));
        const patient = await open(client, defineTopic(scene.topic, { schema }));
        link.arm({ from: "client", command: "SEND", occurrence: 1, moment: "before", fault: "half-open" });
        await expect(hasty([{ value: "lost" }])).rejects.toMatchObject({ code: "Timeout" });
        await patient([{ value: "m" }]);
      }),
  },
];
