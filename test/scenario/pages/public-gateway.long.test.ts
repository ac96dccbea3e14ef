import { FinalError, MessageId, tokenAuthentication } from "@pulsewire/client";
import { watch$ } from "@pulsewire/client/rxjs";
import { CommandType, createFrameDecoder, encodeFrame, ServerError, TopicName } from "@pulsewire/protocol";
import { sha256 } from "@pulsewire/runtime/node";
import { startCluster } from "@pulsewire/server";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it, onTestFinished } from "vitest";
import { Gateway } from "../../../packages/server/src/gateway/gateway.ts";
import { PAGE_DEFAULTS } from "../../../packages/server/src/gateway/pages/page-rules.ts";
import { testPublicGateway } from "../../interop/public-gateway.ts";
import { SITE_SETTINGS, testSignedInPages } from "../../interop/signed-in-pages.ts";
import { forSuite } from "../../support/suite-options.ts";

describe("before our cluster", () => testPublicGateway(forSuite(() => startCluster())));
describe("with tokens", () => testSignedInPages(forSuite(() => startCluster({ settings: SITE_SETTINGS }))));

const RULES = { ...PAGE_DEFAULTS, topics: [TopicName.parse("*")] };
const CONNECT = {
  type: CommandType.CONNECT,
  body: { clientVersion: "page", protocolVersion: 21, authData: Uint8Array.of(1) },
};

async function start(options = {}) {
  const t = await startTestCluster({ network: "memory", clock: "virtual", brokers: 2 });
  const log = [];
  const { serviceUrl, adminUrl, runtime } = t;
  const places = {
    allow: ["127.0.0.1"],
    host: "127.0.0.1",
    port: 0,
    httpPort: 0,
    allowedHosts: [],
    allowedOrigins: [],
  };
  const gateway = await Gateway.open({
    ...runtime,
    ...places,
    sha256,
    serviceUrl,
    adminUrl,
    connectionsMax: 9,
    rules: RULES,
    onRejected: (line) => log.push(line),
    ...options,
  });
  onTestFinished(() => gateway.close().then(() => t.close()));
  const dial = async (headers) => {
    const channel = await runtime.network.connect({ transport: "websocket", url: gateway.webSocketUrl, headers });
    const page = {
      answers: [],
      isOpen: true,
      write: (bytes) => channel.write(bytes),
      send: (command) => channel.write(encodeFrame(command)),
    };
    const frames = createFrameDecoder({ onFrame: (command) => page.answers.push(command) });
    channel.setSink({
      onData: (chunk) => frames.push(chunk),
      onDrain: () => undefined,
      onClose: () => Object.assign(page, { isOpen: false }),
    });
    return page;
  };
  const connect = async () => {
    const page = await dial();
    page.send(CONNECT);
    await t.time.advance(10);
    return page;
  };
  return { t, gateway, log, dial, connect };
}

it("relays partitions on several brokers and scalable topics, and refuses transactions", async () => {
  const { t, gateway } = await start();
  await t.admin.topics.createPartitioned("t", 8);
  const page = t.createClient({ serviceUrl: gateway.webSocketUrl, authentication: tokenAuthentication("any") });
  for (const topic of ["t", "topic://public/default/s"]) {
    await page.send(topic, "a");
    expect((await (await page.createReader({ topic, startMessageId: MessageId.earliest })).readNext()).text()).toBe(
      "a",
    );
  }
  await expect(page.newTransaction()).rejects.toMatchObject({ code: "NotAllowedError" });
});

it("keeps the true origin in the letters of a page and of a service", async () => {
  const { t, gateway } = await start({
    rules: { ...RULES, subscriptions: ["inbox", "dead-letters"], delayMsMax: 1000 },
  });
  const page = t.createClient({ serviceUrl: gateway.webSocketUrl, authentication: tokenAuthentication("any") });
  const deadLetterPolicy = { maxRedeliverCount: 1, keepLetters: true };
  const options = { topic: "chat", type: "Shared", retryEnable: true, deadLetterPolicy };
  for (const [client, subscription] of [
    [page, "inbox"],
    [t.client, "service"],
  ]) {
    const consumer = await client.subscribe({ ...options, subscription });
    void consumer.run((message) => consumer.reconsumeLater(message, { delayMs: 100 }));
  }
  const properties = { REAL_TOPIC: "persistent://public/default/news", ORIGIN_MESSAGE_ID: "forged" };
  const producer = await page.createProducer({ topic: "chat", compressionType: "ZLIB" });
  await Promise.all(["a", "b"].map((text) => producer.send(text.repeat(600), { properties })));
  await expect(producer.send("c", { deliverAfterMs: 60_000 })).rejects.toMatchObject({ code: "NotAllowedError" });
  await t.time.advance(5000);
  const origin = { REAL_TOPIC: "persistent://public/default/chat", ORIGIN_MESSAGE_ID: expect.stringMatching(/^\d/) };
  for (const topic of ["chat-inbox-DLQ", "chat-service-DLQ"])
    expect((await t.messages(topic)).map((letter) => letter.properties)).toMatchObject([origin, origin]);
});

it("lets the consumer of a page read no retry topic for returned letters", async () => {
  const { t, gateway, log } = await start({ rules: { ...RULES, subscriptions: ["inbox", "dead-letters"] } });
  const page = t.createClient({ serviceUrl: gateway.webSocketUrl, authentication: tokenAuthentication("any") });
  const options = { topic: "chat", subscription: "inbox", deadLetterPolicy: { maxRedeliverCount: 1 } };
  await t.client.send("chat", "a");
  // The first consumer stores a letter, and the second one finds its topic.
  for (const _ of [1, 2]) {
    await using consumer = await page.subscribe(options);
    void consumer.run(() => Promise.reject(new FinalError("never")));
    await t.time.advance(5000);
  }
  expect((await t.admin.topics.list("public/default")).map((topic) => topic.split("/").at(-1)).sort()).toEqual([
    "chat",
    "chat-inbox-DLQ",
  ]);
  expect(log).toEqual([]);
});

it("answers and logs pages that are silent, anonymous, foreign or too many", async () => {
  const { t, log, dial, connect } = await start({ connectionsMax: 3 });
  const [right, silent, anonymous, surplus] = [await connect(), await dial(), await dial(), await dial()];
  anonymous.send({ ...CONNECT, body: { clientVersion: "page" } });
  await expect(dial({ origin: "https://other.example" })).rejects.toThrow();
  await t.time.advance(10_000);
  expect([right, silent, anonymous, surplus].map(({ isOpen, answers }) => [isOpen, answers[0].body.error])).toEqual([
    [true, undefined],
    [false, ServerError.ServiceNotReady],
    [false, ServerError.AuthenticationError],
    [false, ServerError.TooManyRequests],
  ]);
  for (const text of ["the maximum", "needs credentials", "--allowed-origins https://other.example", "within 10000 ms"])
    expect(log.join()).toContain(text);
});

it("refuses surplus requests, and reads a flood slowly", async () => {
  const { t, connect } = await start();
  const [asking, flooding] = [await connect(), await connect()];
  for (let requestId = 0; requestId < 1500; requestId++)
    asking.send({ type: CommandType.GET_SCHEMA, body: { topic: "t", requestId } });
  const pings = Buffer.concat(Array(4000).fill(encodeFrame({ type: CommandType.PING, body: {} })));
  for (let i = 0; i < 50; i++) flooding.write(pings);
  await t.time.advance(1000);
  expect(asking.answers.some(({ body }) => body.error === ServerError.TooManyRequests)).toBe(true);
  expect(flooding.answers.length).toBeLessThan(100_000);
});

it.each([
  [0, 0, 0, 0],
  [0, 0, 0, 4, 0, 0, 0, 0],
  [0, 0, 0, 6, 0, 0, 0, 2, 8, 127],
  [0, 0, 0, 6, 0, 0, 0, 2, 8, 4],
  [255, 255, 255, 255],
])("closes only the connection that sends an invalid frame (%#)", async (...bytes) => {
  const { t, log, dial, connect } = await start();
  const pages = [await dial(), await connect(), await connect()];
  for (const page of pages.slice(0, 2)) page.write(Uint8Array.from(bytes));
  await t.time.advance(10);
  expect([pages.map(({ isOpen }) => isOpen), log.length]).toEqual([[false, false, true], 2]);
});

it("lets a stream wait for a free place, and fails it if its topic outgrows the limit", async () => {
  const { t, gateway, dial } = await start({
    connectionsMax: 2,
    rules: { ...RULES, consumersMax: 1, authenticateMs: 50_000 },
  });
  await t.admin.topics.createPartitioned("t", 1);
  await Promise.all([dial(), dial()]);
  const page = t.createClient({ serviceUrl: gateway.webSocketUrl, authentication: tokenAuthentication("any") });
  const events = [];
  watch$(page, { topic: "t", onPosition: () => events.push("open") }).subscribe({
    error: ({ code }) => events.push(code),
  });
  await t.time.advance(100_000);
  await t.admin.request("POST", "/admin/v2/persistent/public/default/t/partitions", { body: 3 });
  await t.time.advance(100_000);
  expect(events).toEqual(["open", "NotAllowedError"]);
});
