import { CommandType, ServerError } from "@pulsewire/protocol";
import type { Consumer } from "../consuming/options/consumer.ts";
import type { ConsumerOptions } from "../consuming/options/consumer-options.ts";
import type { PulsarClientOptions } from "../core/client-options.ts";
import { type Fixture, startFixture } from "./fixture.ts";

/** A consumer, and a fake broker that delivers chunks. */
export interface WithChunks extends Fixture {
  consumer: Consumer;
  chunk(entryId: number, text: string, part: Part): void;
  drain(): Promise<string[]>;
  acked(): number[];
}

interface Part {
  uuid?: string;
  id: number;
  of: number;
  total: number;
  publishTime?: number;
  redeliveryCount?: number;
}

export async function start(
  options: Partial<ConsumerOptions> = {},
  clientOptions: Partial<PulsarClientOptions> = {},
): Promise<WithChunks> {
  const fixture = await startFixture(clientOptions);
  const { broker, clock, settle } = fixture;
  const consumer = await fixture.client.subscribe({
    topic: "t",
    subscription: "s",
    type: "Shared",
    acknowledgmentGroupTimeMs: 0,
    ...options,
  });
  await settle();
  const consumerId = broker.of(CommandType.SUBSCRIBE)[0]?.consumerId ?? 0;
  // Reject the temporary subscriptions that read chunks from the topic, so that the consumer needs redeliveries.
  broker.on(CommandType.SUBSCRIBE, ({ requestId, durable }, connection) => {
    if (durable !== false) return false;
    const body = { requestId, error: ServerError.AuthorizationError, message: "on purpose" };
    connection.send({ type: CommandType.ERROR, body });
    return true;
  });
  return {
    ...fixture,
    consumer,
    chunk(entryId, text, { uuid = "p-0", id, of, total, publishTime = clock.now(), redeliveryCount = 0 }) {
      const metadata = { uuid, chunkId: id, numChunksFromMsg: of, totalChunkMsgSize: total, publishTime };
      broker.deliver({ consumerId, entryId, texts: [text], metadata, redeliveryCount });
    },
    async drain() {
      await settle();
      const texts: string[] = [];
      while (consumer.queuedMessages > 0) texts.push((await consumer.receive()).text());
      return texts;
    },
    acked: () => broker.of(CommandType.ACK).flatMap((a) => (a.messageId ?? []).map((id) => id.entryId)),
  };
}

/** Delivers a message in three chunks. */
export const three = (c: WithChunks, from: number, uuid = "p-0"): void => {
  for (const [id, text] of ["abc", "def", "g"].entries()) c.chunk(from + id, text, { uuid, id, of: 3, total: 7 });
};
