import type { PulsarClient } from "@pulsewire/client";
import type { Clock, Timer } from "@pulsewire/runtime";

/** Time between two checks, in ms. */
const CHECK_MS = 2000;

/**
 * Reports on standard error when the client has lost its connection, because a silent `tail` would look like an idle
 * topic. Ignores a loss that only one check sees, such as the move of a topic.
 */
export function reportDisconnections(client: Pick<PulsarClient, "health">, clock: Clock): Disposable {
  let failures = 0;
  const check = (): void => {
    timer = clock.setTimer(CHECK_MS, check);
    const health = client.health();
    // A client is not ready either while a reader opens, which takes long on a slow broker.
    const isConnected = health.disconnected.length === 0;
    if (isConnected && failures >= 2) console.error("Connected again.");
    failures = isConnected ? 0 : failures + 1;
    if (failures === 2) console.error("Lost the connection to the cluster. Trying again.");
  };
  let timer: Timer = clock.setTimer(CHECK_MS, check);
  return { [Symbol.dispose]: () => timer.cancel() };
}
