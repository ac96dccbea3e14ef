// Uses scalable topics with our client and the official one, while segments are split and merged, and while the
// controller moves.

import { PulsarClient } from "@pulsewire/client";
import { it } from "vitest";
import type { ServerAddress } from "../../support/process.ts";
import { sleep, until } from "../client/kit.ts";
import { javaV5 } from "../programs.ts";
import { useBothClients } from "./load.ts";
import { ScalableTopic } from "./scalable-topic.ts";

const SPLITS = 4;
/** Time between two changes of the segments. */
const CHANGE_MS = 500;

/** Splits segments, and merges them until one is left. */
async function splitAndMerge(topic: ScalableTopic): Promise<void> {
  for (const change of ["split", "merge"] as const) {
    for (let i = 0; i < SPLITS; i++) {
      await sleep(CHANGE_MS);
      await topic[change]();
    }
  }
  await sleep(CHANGE_MS);
}

/** Shuts down the broker with the controller. The next one must then assign the segments of a split to the consumers. */
async function moveController(topic: ScalableTopic): Promise<void> {
  await topic.split();
  await sleep(CHANGE_MS);
  const before = await topic.shutDownController();
  await until("another controller, with all consumers", 20_000, async () => {
    const { controllerBroker, subscriptions } = await topic.stats();
    const consumers = subscriptions.stream?.consumers ?? [];
    return controllerBroker !== before && consumers.length === 4 && consumers.every(({ connected }) => connected);
  });
  await topic.split();
  await topic.split();
  const ids = await topic.active();
  await until("assignments of the new segments", 20_000, async () => {
    const { subscriptions } = await topic.stats();
    const assigned = (subscriptions.stream?.consumers ?? []).map(({ segmentIds }) => segmentIds);
    return assigned.every(({ length }) => length === 1) && ids.every((id) => assigned.flat().includes(id));
  });
  await sleep(CHANGE_MS);
}

async function createTopic({ adminUrl }: ServerAddress, name: string): Promise<ScalableTopic> {
  await javaV5.prepare();
  return ScalableTopic.create(adminUrl, `public/default/${name}-${Date.now().toString(36)}`);
}

export function testSplitsAndMerges(server: () => ServerAddress): void {
  it("both clients keep the order of keys while segments are split and merged", async () => {
    const { serviceUrl, isApache } = server();
    const topic = await createTopic(server(), "splits-and-merges");
    await using client = new PulsarClient({ serviceUrl });
    await useBothClients({
      client,
      serviceUrl,
      topic: topic.name,
      streams: { ours: ["ours"], official: ["official"] },
      // The checkpoint consumer of Pulsar 5.0.1 can lack the last messages of a sealed segment. It does not with our server.
      incomplete: isApache ? "reader of the official client" : undefined,
      change: () => splitAndMerge(topic),
    });
  });
}

export function testControllerMoves(server: () => ServerAddress): void {
  it("both clients continue when the controller moves", async () => {
    const { serviceUrl } = server();
    const topic = await createTopic(server(), "controller-moves");
    await using client = new PulsarClient({ serviceUrl });
    await useBothClients({
      client,
      serviceUrl,
      topic: topic.name,
      streams: { ours: ["ours-1", "ours-2"], official: ["official-1", "official-2"] },
      // Clients send messages again if the connection is lost before the receipt has arrived.
      mayRepeat: true,
      change: () => moveController(topic),
    });
  });
}
