import { createServer, type Server, type Socket } from "node:net";
import { PulsarClient, type PulsarClientOptions, type PulsarError } from "@pulsewire/client";
import {
  type Command,
  CommandLookupTopicResponseLookupType,
  CommandType,
  createFrameDecoder,
  encodeFrame,
} from "@pulsewire/protocol";
import { afterEach, describe, expect, it } from "vitest";

/** The responses of a malicious server. */
interface Harm {
  readonly maxMessageSize?: number;
  readonly partitions?: number;
  readonly topics?: readonly string[];
  /** Called with the socket of each new connection. */
  greeted?(socket: Socket): void;
}

const servers: Server[] = [];
const clients: PulsarClient[] = [];
afterEach(async () => {
  await Promise.all(clients.splice(0).map((client) => client.close()));
  for (const server of servers.splice(0)) server.close();
});

async function clientOf(harm: Harm, options: Partial<PulsarClientOptions> = {}): Promise<PulsarClient> {
  const server = createServer((socket) => {
    const decoder = createFrameDecoder({ onFrame: (command) => answer(socket, command, harm) });
    socket.on("data", (chunk) => decoder.push(chunk));
    socket.on("error", () => undefined); // the client ends connections that do harm
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  servers.push(server);
  const address = server.address();
  const port = typeof address === "object" ? address?.port : 0;
  const client = new PulsarClient({ serviceUrl: `pulsar://127.0.0.1:${port}`, operationTimeoutMs: 2000, ...options });
  clients.push(client);
  return client;
}

function answer(socket: Socket, command: Command, harm: Harm): void {
  const send = (reply: Command): void => void socket.write(encodeFrame(reply));
  const { body } = command;
  const requestId = "requestId" in body ? (body.requestId as number) : 0;
  switch (command.type) {
    case CommandType.CONNECT: {
      const { maxMessageSize } = harm;
      send({ type: CommandType.CONNECTED, body: { serverVersion: "hostile", protocolVersion: 21, maxMessageSize } });
      harm.greeted?.(socket);
      return;
    }
    case CommandType.PARTITIONED_METADATA: {
      const partitions = harm.partitions ?? 0;
      send({ type: CommandType.PARTITIONED_METADATA_RESPONSE, body: { requestId, partitions, response: 0 } });
      return;
    }
    case CommandType.LOOKUP: {
      const { localAddress, localPort } = socket;
      const brokerServiceUrl = `pulsar://${localAddress}:${localPort}`;
      const response = CommandLookupTopicResponseLookupType.Connect;
      send({ type: CommandType.LOOKUP_RESPONSE, body: { requestId, response, brokerServiceUrl } });
      return;
    }
    case CommandType.GET_TOPICS_OF_NAMESPACE:
      send({
        type: CommandType.GET_TOPICS_OF_NAMESPACE_RESPONSE,
        body: { requestId, topics: [...(harm.topics ?? [])] },
      });
      return;
    case CommandType.PRODUCER:
      send({ type: CommandType.PRODUCER_SUCCESS, body: { requestId, producerName: "p", lastSequenceId: -1 } });
      return;
    default:
      if (requestId > 0) send({ type: CommandType.SUCCESS, body: { requestId } });
  }
}

const codeOf = (promise: Promise<unknown>): Promise<string> =>
  promise.then(
    () => "resolved",
    (error: PulsarError) => error.code,
  );

describe("a malicious server", () => {
  it.each([3_000_000, 2 ** 31 - 1, 10_001])("cannot make a client open %d partitions", async (partitions) => {
    const client = await clientOf({ partitions, topics: ["persistent://public/default/t-partition-0"] });
    const before = process.memoryUsage().heapUsed;
    const attempts = [
      client.createProducer({ topic: "t" }),
      client.subscribe({ topic: "t", subscription: "s" }),
      client.getPartitionsForTopic("t"),
    ];
    expect(await Promise.all(attempts.map(codeOf))).toEqual(Array(3).fill("TooManyPartitions"));
    expect(process.memoryUsage().heapUsed - before).toBeLessThan(50_000_000);
  });

  it("cannot make a consumer with a topic pattern subscribe to more topics than allowed", async () => {
    const topics = Array.from({ length: 30 }, (_, i) => `persistent://public/default/t${i}`);
    const client = await clientOf({ topics }, { maxPartitions: 20 });
    const subscribing = client.subscribe({ topicsPattern: "t.*", subscription: "s" });
    await expect(subscribing).rejects.toThrow(/more than 20 partitions or topics/);
  });

  it("cannot make a client buffer a frame of several gigabytes", async () => {
    let sent = 0;
    const closed = new Promise<void>((resolve) => {
      const greeted = (socket: Socket): void => {
        socket.on("close", () => resolve());
        const part = new Uint8Array(65_536);
        const more = (): void => {
          while (!socket.destroyed && sent < 64 * 1024 * 1024) {
            sent += part.length;
            if (!socket.write(part)) return;
          }
        };
        socket.on("drain", more);
        socket.write(Uint8Array.of(0x7f, 0xff, 0xff, 0xff));
        more();
      };
      void clientOf({ maxMessageSize: 2 ** 31 - 1, greeted }).then((client) => {
        void codeOf(client.createProducer({ topic: "t" }));
      });
    });
    await closed;
    expect(sent).toBeLessThan(64 * 1024 * 1024);
  });

  it("cannot make a producer send messages that are larger than the client allows", async () => {
    const client = await clientOf({ maxMessageSize: 2 ** 31 - 1 }, { maxMessageSizeBytes: 1_000_000 });
    const producer = await client.createProducer({ topic: "t", batchingEnabled: false });
    expect(await codeOf(producer.send(new Uint8Array(1_000_001)))).toBe("MessageTooBig");
  });
});
