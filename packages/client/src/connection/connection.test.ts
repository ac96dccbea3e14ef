import { CommandType, ServerError } from "@pulsewire/protocol";
import { type Channel, ERRORS_ONLY, ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { type BoundAuthentication, tokenAuthentication } from "../auth/authentication.ts";
import { FullClient } from "../client.ts";
import { MessageId } from "../messages/message-id.ts";
import { outcome, startFixture } from "../testing/fixture.ts";
import { Connection } from "./connection.ts";

describe("the handshake", () => {
  it("sends the protocol version, the features and the credentials", async () => {
    const tokens = ["first", "second"];
    const authentication = tokenAuthentication(() => tokens.shift() ?? "none left");
    const { client, broker } = await startFixture({ authentication });
    await client.createProducer({ topic: "t" });
    const [connect] = broker.of(CommandType.CONNECT);
    expect(connect?.protocolVersion).toBe(21);
    expect(connect?.featureFlags?.supportsAuthRefresh).toBe(true);
    expect([connect?.authMethodName, new TextDecoder().decode(connect?.authData)]).toEqual(["token", "first"]);
  });

  it("sends new credentials when challenged", async () => {
    const authentication = tokenAuthentication(async () => "again");
    const { client, broker, settle } = await startFixture({ authentication });
    await client.createProducer({ topic: "t" });
    const challenge = { authMethodName: "token", authData: Uint8Array.of(1) };
    broker.connection.send({ type: CommandType.AUTH_CHALLENGE, body: { challenge } });
    await settle();
    const [response] = broker.of(CommandType.AUTH_RESPONSE);
    expect(new TextDecoder().decode(response?.response?.authData)).toBe("again");
  });

  it("rejects immediately with the broker's error", async () => {
    const { client, broker } = await startFixture();
    broker.on(CommandType.CONNECT, (_, connection) => {
      const body = { requestId: 0, error: ServerError.AuthenticationError, message: "who are you" };
      connection.send({ type: CommandType.ERROR, body });
      return true;
    });
    const error = await client.createProducer({ topic: "t" }).catch((e) => e);
    expect(error.message).toBe("AuthenticationError: who are you");
    expect([error.code, error.serverError, error.retryable]).toEqual([
      "AuthenticationError",
      "AuthenticationError",
      false,
    ]);
  });

  it.each([
    ["HTTP", "HTTP/1.1 400 Bad Request", "it responds with HTTP"],
    ["TLS", "\x15\x03\x03\x00\x02\x02\x50", "it responds with TLS; use pulsar+ssl://"],
    ["something else", "SSH-2.0-OpenSSH_9.6", "FrameTooLarge"],
  ])("fails with an error that names the host's protocol if it responds with %s", async (_what, answer, why) => {
    const { client, broker } = await startFixture();
    broker.on(CommandType.CONNECT, (_, connection) => {
      connection.channel.write(new TextEncoder().encode(answer));
      return true;
    });
    const error = await client.createProducer({ topic: "t" }).catch((e) => e);
    const [, remote] = broker.url.split("//");
    expect(error.code).toBe("ProtocolViolation");
    expect(error.message).toContain(`${remote} does not speak Pulsar's binary protocol: `);
    expect(error.message).toContain(why === "FrameTooLarge" ? "the frame has" : why);
  });

  it("is retried after a timeout until the operation times out", async () => {
    const { client, broker, clock } = await startFixture({ connectionTimeoutMs: 1000, operationTimeoutMs: 5000 });
    broker.on(CommandType.CONNECT, () => true);
    const result = outcome(client.createProducer({ topic: "t" }));
    await clock.advance(10_000);
    expect(await result).toBe("ConnectTimeout");
    expect(broker.connections.length).toBeGreaterThan(2);
  });

  it("adopts the broker's size limit", async () => {
    const { client, broker } = await startFixture();
    broker.maxMessageSize = 100;
    const producer = await client.createProducer({ topic: "t" });
    expect(await outcome(producer.send(new Uint8Array(101)))).toBe("MessageTooBig");
  });
});

describe("a connection", () => {
  it("answers pings", async () => {
    const { client, broker, settle } = await startFixture();
    await client.createProducer({ topic: "t" });
    broker.connection.send({ type: CommandType.PING, body: {} });
    await settle();
    expect(broker.of(CommandType.PONG).length).toBe(1);
  });

  it("is replaced if the broker does not answer a ping", async () => {
    const { client, broker, clock } = await startFixture({ keepAliveIntervalMs: 1000 });
    const producer = await client.createProducer({ topic: "t" });
    await clock.advance(5500);
    expect(broker.of(CommandType.PING).length).toBe(5);
    expect(broker.connections.length).toBe(1);
    broker.on(CommandType.PING, () => true);
    await clock.advance(2500);
    expect(broker.connections.length).toBe(2);
    expect(producer.isConnected).toBe(true);
  });

  it("is shared by producers, unless `connectionsPerBroker` is set", async () => {
    const one = await startFixture();
    for (let i = 0; i < 4; i++) await one.client.createProducer({ topic: `t${i}` });
    expect(one.broker.connections.length).toBe(1);
    const three = await startFixture({ connectionsPerBroker: 3 });
    for (let i = 0; i < 6; i++) await three.client.createProducer({ topic: `t${i}` });
    expect(three.broker.connections.length).toBe(3);
  });

  it("is replaced after invalid data", async () => {
    const { client, broker, clock } = await startFixture();
    const producer = await client.createProducer({ topic: "t" });
    broker.connection.channel.write(Uint8Array.of(0, 0, 0, 0, 1, 2, 3));
    await clock.advance(200);
    expect(broker.connections.length).toBe(2);
    expect(await outcome(Promise.all([producer.send("x"), clock.advance(10)]))).toBe("resolved");
  });

  it("is opened to the next host if the first one is unreachable", async () => {
    const { broker, runtime } = await startFixture();
    const client = new FullClient({ serviceUrl: `pulsar://dead:6650,${broker.url.slice(9)}` }, runtime);
    expect(await outcome(client.createProducer({ topic: "t" }))).toBe("resolved");
  });

  it("fails with the last error when the operation times out", async () => {
    const { runtime, clock } = await startFixture();
    const client = new FullClient({ serviceUrl: "pulsar://dead:6650", operationTimeoutMs: 3000 }, runtime);
    const result = outcome(client.subscribe({ topic: "t", subscription: "s" }));
    await clock.advance(5000);
    expect(await result).toBe("ConnectFailed");
    expect(clock.pendingTimers).toBe(0);
  });

  it("rejects an unanswered request after the operation timeout", async () => {
    const { client, broker, clock } = await startFixture({ operationTimeoutMs: 3000 });
    broker.on(CommandType.SUBSCRIBE, () => true);
    const result = outcome(client.subscribe({ topic: "t", subscription: "s" }));
    await clock.advance(5000);
    expect(await result).toBe("Timeout");
    expect(broker.of(CommandType.CLOSE_CONSUMER).length).toBe(1);
  });
});

describe("a request", () => {
  it("rejects if it cannot be encoded", async () => {
    const { client, clock } = await startFixture({ operationTimeoutMs: 1000 });
    const consumer = await client.subscribe({ topic: "t", subscription: "s" });
    const before = clock.pendingTimers;
    const id = new MessageId(1, 10n as unknown as number, -1, -1, 0, undefined);
    expect(await outcome(consumer.seek(id))).toBe("UnknownError");
    expect(clock.pendingTimers).toBe(before);
  });
});

/** Creates a connection over a channel that counts writes. Tests set its `queuedBytes`. */
function rawConnection(authentication?: BoundAuthentication) {
  const channel = {
    queuedBytes: 0,
    written: 0,
    destroyed: false,
    transport: "tcp",
    setSink: () => undefined,
    write: () => ++channel.written > 0,
    destroy: () => {
      channel.destroyed = true;
    },
  };
  const options = {
    clock: new ManualClock(),
    logger: ERRORS_ONLY,
    operationTimeoutMs: 1,
    keepAliveIntervalMs: 0,
    maxMessageSizeBytes: 1024,
    service: { authentication },
  };
  const handshake = { onConnected: () => undefined, onFailed: () => undefined };
  return { channel, connection: new Connection(channel as unknown as Channel, "broker:1", options, handshake) };
}

describe("pings", () => {
  it("are answered only while the broker reads the answers", () => {
    const { channel, connection } = rawConnection();
    connection.onFrame({ type: CommandType.PING, body: {} }, undefined);
    channel.queuedBytes = 2 ** 21;
    connection.onFrame({ type: CommandType.PING, body: {} }, undefined);
    expect(channel.written).toBe(1);
  });
});

describe("authentication challenges", () => {
  const challenge = { type: CommandType.AUTH_CHALLENGE, body: {} } as const;

  it("close the connection if the broker does not read the answers", async () => {
    const { channel, connection } = rawConnection({ methodName: "token", authData: () => "t", certificate: undefined });
    const clock = new ManualClock();
    const challengeTimes = async (times: number): Promise<void> => {
      for (let i = 0; i < times; i++) {
        connection.onFrame(challenge, undefined);
        await clock.settle();
      }
    };
    await challengeTimes(20);
    channel.queuedBytes = 2 ** 21;
    await challengeTimes(8);
    expect([channel.written, channel.destroyed]).toEqual([28, false]);
    await challengeTimes(2);
    expect([channel.written, channel.destroyed]).toEqual([28, true]);
  });

  it("close the connection if they arrive faster than the client can answer them", () => {
    let asked = 0;
    const authData = (): Promise<string> => {
      asked++;
      return new Promise(() => undefined);
    };
    const { channel, connection } = rawConnection({ methodName: "token", authData, certificate: undefined });
    for (let i = 0; i < 2000; i++) connection.onFrame(challenge, undefined);
    expect([asked, channel.destroyed]).toEqual([8, true]);
  });
});
