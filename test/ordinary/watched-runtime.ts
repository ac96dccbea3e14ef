import { CommandType, createFrameDecoder } from "@pulsewire/protocol";
import { type Channel, type ClientRuntime, NetworkError, type Random } from "@pulsewire/runtime";
import type { BuiltClient } from "./built-client.ts";
import type { Traffic } from "./observations.ts";

const COMMAND_NAMES = new Map<number, string>(Object.entries(CommandType).map(([name, type]) => [type, name]));

/** Returns the runtime for a program. It records the program's traffic. */
export function watchedRuntime(
  runtime: ClientRuntime,
  built: BuiltClient,
  traffic: Traffic,
  note: (line: string) => void,
): ClientRuntime {
  const connect = runtime.network.connect.bind(runtime.network);
  runtime.network.connect = async (address, options) => {
    try {
      const channel = await connect(address, options);
      traffic.connections++;
      watch(channel, traffic, note);
      return channel;
    } catch (error) {
      traffic.failedDials++;
      throw error instanceof NetworkError ? Object.setPrototypeOf(error, built.NetworkError.prototype) : error;
    }
  };
  return { ...runtime, random: withoutJitter(runtime.random) };
}

/** Two versions draw their random numbers in another order. With jitter, the same backoff would give other delays. */
function withoutJitter(random: Random): Random {
  return {
    float: () => 0.5,
    integer: (below) => random.integer(below),
    bytes: (length) => random.bytes(length),
    fork: (name) => withoutJitter(random.fork(name)),
  };
}

function watch(channel: Channel, traffic: Traffic, note: (line: string) => void): void {
  const subscriptions = new Map<number, string>();
  const sent = createFrameDecoder({
    onFrame(command) {
      const name = COMMAND_NAMES.get(command.type) ?? String(command.type);
      traffic.commands.push(name);
      if (name !== "PING" && name !== "PONG") note(`asks ${name} ${JSON.stringify(command.body)}`);
      if (command.type !== CommandType.SUBSCRIBE) return;
      const { consumerId, subscription, durable } = command.body;
      subscriptions.set(consumerId, subscription);
      traffic.subscriptions.push({ name: subscription, isDurable: durable !== false });
    },
  });
  const received = createFrameDecoder({
    onFrame(command, entry) {
      const name = COMMAND_NAMES.get(command.type);
      if (name !== "PING" && name !== "PONG") note(`gets ${name} ${JSON.stringify(command.body)}`);
      if (command.type !== CommandType.MESSAGE) return;
      const subscription = subscriptions.get(command.body.consumerId) ?? "";
      traffic.entries.push({ subscription, bytes: entry?.length ?? 0 });
    },
  });
  const write = channel.write.bind(channel);
  channel.write = (head, body) => {
    sent.push(head);
    if (body !== undefined) sent.push(body);
    return write(head, body);
  };
  const setSink = channel.setSink.bind(channel);
  channel.setSink = (sink) =>
    setSink({
      onData(chunk) {
        received.push(chunk);
        sink.onData(chunk);
      },
      onDrain: () => sink.onDrain(),
      onClose: (error) => sink.onClose(error),
    });
}
