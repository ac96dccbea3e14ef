import { type CommandProducer, ProducerAccessMode } from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import type { Timer } from "@pulsewire/runtime";
import type { Connection } from "../../connection/connection.ts";
import type { ClientContext } from "../../context/client-context.ts";
import { isMissingTopic, toPulsarError } from "../../errors/errors.ts";

const CHECK_MS = 10_000;

type Probe = Pick<CommandProducer, "topic" | "schema" | "encrypted">;

/**
 * Calls `onLost` if the broker has forgotten a producer that waits for exclusive access. Pulsar can leave it in the queue of
 * a topic that it has closed, and never answers then.
 *
 * The watch asks for a shared producer, which a topic rejects while an exclusive one is attached or queued. Repeating the
 * request itself would cost the place in the queue.
 */
export function watchQueue(context: ClientContext, connection: Connection, probe: Probe, onLost: () => void): Timer {
  return context.runtime.clock.setTicker(CHECK_MS, async () => {
    if (await isQueueGone(connection, probe, context.nextId())) onLost();
  });
}

async function isQueueGone(connection: Connection, probe: Probe, producerId: number): Promise<boolean> {
  const what = `checking the queue of ${probe.topic}`;
  const error = await connection
    .request(what, (requestId) => ({
      type: CommandType.PRODUCER,
      body: { ...probe, producerId, requestId, producerAccessMode: ProducerAccessMode.Shared },
    }))
    .then(() => undefined, toPulsarError);
  if (error === undefined || error.code === "Timeout") {
    await Promise.allSettled([
      connection.request(what, (requestId) => ({ type: CommandType.CLOSE_PRODUCER, body: { producerId, requestId } })),
    ]);
  }
  return error === undefined || error.code === "ServiceNotReady" || isMissingTopic(error);
}
