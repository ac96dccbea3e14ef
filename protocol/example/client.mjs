// A minimal Pulsar client over WebSocket, written from ../README.md and ../PulsarApi.proto. It sends, receives,
// acknowledges and retries on a topic without partitions. It does not reconnect, decompress or decrypt.
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import protobuf from "protobufjs";
import WebSocket from "ws";

const root = new protobuf.Root().loadSync(fileURLToPath(new URL("../PulsarApi.proto", import.meta.url)));
const [Command, Metadata, Single] = ["BaseCommand", "MessageMetadata", "SingleMessageMetadata"].map((name) =>
  root.lookupType(name),
);

function sized(bytes) {
  const size = Buffer.alloc(4);
  size.writeUInt32BE(bytes.length);
  return Buffer.concat([size, bytes]);
}

/** Decodes a message that starts with its size. Returns it and the bytes after it. */
function readSized(type, bytes) {
  const end = 4 + bytes.readUInt32BE(0);
  return [type.decode(bytes.subarray(4, end)), bytes.subarray(end)];
}

/** Returns the payload and the metadata of each message in an entry. */
function messagesOf(entry) {
  const hasChecksum = entry.readUInt16BE(0) === 0x0e01;
  let [metadata, rest] = readSized(Metadata, entry.subarray(hasChecksum ? 6 : 0));
  if (!Object.hasOwn(metadata, "numMessagesInBatch")) return [[rest, metadata]];
  return Array.from({ length: metadata.numMessagesInBatch }, () => {
    const [single, after] = readSized(Single, rest);
    rest = after.subarray(single.payloadSize);
    return [after.subarray(0, single.payloadSize), single];
  });
}

async function connect(url, proxyToBrokerUrl, onMessage) {
  const socket = new WebSocket(url);
  await once(socket, "open");
  const waiting = new Map();
  let requests = 0;
  const write = (name, body, entry = Buffer.alloc(0)) => {
    const type = Command.lookupEnum("Type").values[name];
    const command = Command.encode(Command.fromObject({ type, [Command.fieldsById[type].name]: body })).finish();
    socket.send(sized(Buffer.concat([sized(command), entry])));
  };
  const answer = (key) => new Promise((resolve, reject) => waiting.set(key, { resolve, reject }));
  socket.on("message", (frame) => {
    const [command, entry] = readSized(Command, frame.subarray(4));
    const name = Command.lookupEnum("Type").valuesById[command.type];
    const body = command[Command.fieldsById[command.type].name];
    if (name === "PING") return write("PONG", {});
    if (name === "MESSAGE") return onMessage(body, messagesOf(entry));
    const key = name.startsWith("SEND_")
      ? `send ${body.sequenceId}`
      : name === "CONNECTED"
        ? name
        : `${body.requestId}`;
    if (Object.hasOwn(body, "error")) waiting.get(key)?.reject(new Error(body.message));
    else waiting.get(key)?.resolve(body);
    waiting.delete(key);
  });
  socket.on("close", (code, reason) => {
    for (const { reject } of waiting.values()) reject(new Error(`the connection has ended: ${code} ${reason}`));
  });
  write("CONNECT", { clientVersion: "example", protocolVersion: 21, proxyToBrokerUrl });
  await answer("CONNECTED");
  const request = (name, body) => {
    write(name, { ...body, requestId: ++requests });
    return answer(`${requests}`);
  };
  return { write, answer, request, close: () => socket.close() };
}

/** Connects to the broker that owns a topic. */
async function connectToOwner(url, topic, onMessage) {
  const any = await connect(url);
  const { brokerServiceUrl } = await any.request("LOOKUP", { topic }).finally(any.close);
  return connect(url, brokerServiceUrl, onMessage);
}

/** Creates a producer. Returns a function that sends a payload with fields of `MessageMetadata`, such as keys. */
async function produce(broker, command) {
  const { producerName, lastSequenceId } = await broker.request("PRODUCER", { ...command, producerId: 1 });
  let last = Number(lastSequenceId);
  return async (payload, { sequenceId = last + 1, ...fields } = {}) => {
    last = Math.max(last, sequenceId);
    const metadata = Metadata.encode({ ...fields, producerName, sequenceId, publishTime: Date.now() }).finish();
    broker.write("SEND", { producerId: 1, sequenceId }, Buffer.concat([sized(metadata), Buffer.from(payload)]));
    const receipt = await broker.answer(`send ${sequenceId}`);
    // The id -1 travels as a uint64.
    return { ...receipt, isDuplicate: `${receipt.messageId.entryId}` === "18446744073709551615" };
  };
}

/** Copies messages to the dead-letter topic. Resolves when they are stored. */
async function deadLetter(url, topic, subscription, { ledgerId, entryId }, messages) {
  const letters = `${topic}-${subscription}-DLQ`;
  const origin = [
    { key: "REAL_TOPIC", value: topic },
    { key: "ORIGIN_MESSAGE_ID", value: `${ledgerId}:${entryId}:-1` },
  ];
  const broker = await connectToOwner(url, letters);
  try {
    const send = await produce(broker, { topic: letters, initialSubscriptionName: subscription });
    for (const [payload, { partitionKey, properties }] of messages) {
      await send(payload, { partitionKey: partitionKey || undefined, properties: [...properties, ...origin] });
    }
  } finally {
    broker.close();
  }
}

/**
 * Opens a producer and a consumer of a topic. Acknowledges each entry once `handle(payload, metadata)` has returned for
 * its messages. If it throws, the entry comes again after `retryMs`, up to `maxRedeliverCount` times.
 */
export async function open(url, topic, subscription, handle, options = {}) {
  const { subType = "Shared", producerName, retryMs = 1000, maxRedeliverCount = Infinity } = options;
  const broker = await connectToOwner(url, topic, async ({ messageId, redeliveryCount }, messages) => {
    const failed = [];
    for (const message of messages) {
      try {
        handle(...message);
      } catch {
        failed.push(message);
      }
    }
    const acknowledge = () => broker.write("ACK", { consumerId: 1, ackType: "Individual", messageId: [messageId] });
    const redeliver = () =>
      broker.write("REDELIVER_UNACKNOWLEDGED_MESSAGES", { consumerId: 1, messageIds: [messageId] });
    const retry = () => void sleep(retryMs, undefined, { ref: false }).then(redeliver);
    if (failed.length === 0) acknowledge();
    else if (redeliveryCount < maxRedeliverCount) retry();
    else await deadLetter(url, topic, subscription, messageId, failed).then(acknowledge, retry);
    broker.write("FLOW", { consumerId: 1, messagePermits: messages.length });
  });
  try {
    await broker.request("SUBSCRIBE", { topic, subscription, subType, consumerId: 1 });
    broker.write("FLOW", { consumerId: 1, messagePermits: 100 });
    const send = await produce(broker, { topic, producerName });
    return { send, close: () => broker.request("CLOSE_CONSUMER", { consumerId: 1 }).finally(broker.close) };
  } catch (error) {
    broker.close();
    throw error;
  }
}
