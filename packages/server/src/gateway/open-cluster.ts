import { CommandType, createFrameDecoder, encodeFrame, ServerError } from "@pulsewire/protocol";
import { type Clock, type Network, Timeout } from "@pulsewire/runtime";
import type { BrokerAddress } from "./broker-address.ts";

const ANSWER_MS = 10_000;

/** Resolves with whether a broker accepts clients without credentials. Rejects if none of them answers. */
export async function isOpenCluster(
  network: Network,
  clock: Clock,
  brokers: readonly BrokerAddress[],
): Promise<boolean> {
  const results = await Promise.allSettled(brokers.map((broker) => acceptsAnyone(network, clock, broker)));
  if (results.every((result) => result.status === "rejected")) throw results[0]?.reason;
  return results.some((result) => result.status === "fulfilled" && result.value);
}

async function acceptsAnyone(network: Network, clock: Clock, broker: BrokerAddress): Promise<boolean> {
  const channel = await network.connect(broker);
  const verdict = Promise.withResolvers<boolean>();
  const frames = createFrameDecoder({
    onFrame({ type, body }) {
      if (type === CommandType.ERROR && body.error !== ServerError.AuthenticationError)
        verdict.reject(new Error(body.message));
      else if (type !== CommandType.PING) verdict.resolve(type === CommandType.CONNECTED);
    },
  });
  channel.setSink({
    onData(chunk) {
      try {
        frames.push(chunk);
      } catch (error) {
        verdict.reject(error);
      }
    },
    onDrain: () => undefined,
    onClose: (error) => verdict.reject(error ?? new Error("the broker closed the connection")),
  });
  const body = { clientVersion: "Pulsewire gateway", protocolVersion: 19, authMethodName: "none" };
  channel.write(encodeFrame({ type: CommandType.CONNECT, body }));
  const timeout = new Timeout(clock, ANSWER_MS, () => {
    throw new Error(`no answer within ${ANSWER_MS} ms`);
  });
  try {
    return await timeout.run(() => verdict.promise);
  } finally {
    channel.destroy();
  }
}
