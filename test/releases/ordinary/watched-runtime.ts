import { CommandType, createFrameDecoder } from "@pulsewire/protocol";
import { type Channel, type ClientRuntime, NetworkError, type Random } from "@pulsewire/runtime";
import type { BuiltClient } from "./built-client.ts";
import type { Request, Traffic } from "./observations.ts";

const COMMAND_NAMES = new Map<number, string>(Object.entries(CommandType).map(([name, type]) => [type, name]));

/** The fields that several commands have. */
interface Fields {
  requestId?: number;
  consumerId?: number;
  error?: number;
}

/** Returns the runtime for a program. It records the program's traffic. */
export function watchedRuntime(
  runtime: ClientRuntime,
  built: BuiltClient,
  traffic: Traffic,
  note: ((line: string) => void) | undefined,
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

function watch(channel: Channel, traffic: Traffic, note: ((line: string) => void) | undefined): void {
  const subscriptions = new Map<number | undefined, string>();
  const requests = new Map<number | undefined, Request>();
  const sent = createFrameDecoder({
    onFrame(frame) {
      if (frame.type === CommandType.PING || frame.type === CommandType.PONG) return;
      const command = COMMAND_NAMES.get(frame.type) ?? String(frame.type);
      note?.(`asks ${command} ${JSON.stringify(frame.body)}`);
      if (frame.type === CommandType.SUBSCRIBE) subscriptions.set(frame.body.consumerId, frame.body.subscription);
      const { requestId, consumerId } = frame.body as Fields;
      // Each close follows an opening that is already counted.
      if (requestId === undefined || command === "ACK" || command.startsWith("CLOSE_")) return;
      const request = { command, subscription: subscriptions.get(consumerId) ?? "", isRefused: false };
      requests.set(requestId, request);
      traffic.requests.push(request);
    },
  });
  const received = createFrameDecoder({
    onFrame(frame, entry) {
      if (frame.type === CommandType.PING || frame.type === CommandType.PONG) return;
      note?.(`gets ${COMMAND_NAMES.get(frame.type)} ${JSON.stringify(frame.body)}`);
      const { requestId, consumerId, error } = frame.body as Fields;
      const request = requests.get(requestId);
      if (request !== undefined && error !== undefined) request.isRefused = true;
      if (frame.type !== CommandType.MESSAGE) return;
      const subscription = subscriptions.get(consumerId) ?? "";
      const { ledgerId, entryId } = frame.body.messageId;
      traffic.entries.push({ subscription, ledgerId, entryId, bytes: entry?.length ?? 0 });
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
