import { ProducerAccessMode, ServerError, TopicName } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { BrokerError } from "../../broker-error.ts";
import { AttachedProducer, type ProducerSession, type ProducerTopic } from "./producer.ts";
import { Producers } from "./producers.ts";

function producerWith(accessMode: number, isAlive: Promise<boolean>): AttachedProducer {
  const session = { remoteAddress: "memory:1", checkAlive: () => isAlive, closeProducer: () => undefined };
  return new AttachedProducer({
    ...{ topic: {} as ProducerTopic, session: session as unknown as ProducerSession, accessMode },
    ...{ producerId: 1, name: "p", userProvidedName: true, epoch: 0 },
    ...{ metadata: {}, encrypted: false, connectedSinceMs: 0 },
  });
}

describe.each(["Shared", "Exclusive", "WaitForExclusive"] as const)("a producer in mode %s", (mode) => {
  /** Adds a producer whose name belongs to a silent connection. By default, it is the same producer that returns. */
  async function contested(isRival = false) {
    const producers = new Producers({
      topic: TopicName.parse("t"),
      producersMax: () => 0,
      perAddressMax: () => 0,
      storeEpoch: async () => undefined,
      topicEpoch: undefined,
    });
    const isAlive = Promise.withResolvers<boolean>();
    const old = producerWith(ProducerAccessMode[mode], isAlive.promise);
    await producers.add(old, undefined);
    const next = producerWith(ProducerAccessMode[mode], Promise.resolve(true));
    return { producers, isAlive, old, next, adding: producers.add(next, isRival ? undefined : old.topicEpoch) };
  }

  it("takes the name of a dead one", async () => {
    const { producers, isAlive, next, adding } = await contested();
    isAlive.resolve(false);
    await adding;
    expect(producers.byName.get("p")).toBe(next);
  });

  it.runIf(mode !== "Shared")("leaves the access of a silent rival with the same name alone", async () => {
    const { producers, old, adding } = await contested(true);
    const outcome = await adding.then(
      () => producers.waitingCount,
      ({ code }) => code,
    );
    expect(outcome).toBe(mode === "Exclusive" ? ServerError.ProducerFenced : 1);
    expect(producers.byName.get("p")).toBe(old);
  });

  it("gets ServiceNotReady if the topic closes while it waits for that name", async () => {
    const { producers, isAlive, adding } = await contested();
    producers.removeAll(new BrokerError(ServerError.ServiceNotReady, "Topic is closing"));
    isAlive.resolve(false);
    await expect(adding).rejects.toMatchObject({ code: ServerError.ServiceNotReady });
    expect(producers.byName.size).toBe(0);
  });
});
