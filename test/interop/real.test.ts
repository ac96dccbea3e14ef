// Uses our client, our gateway and our server together with a real broker of Pulsar 4.2.4.

import { describe } from "vitest";
import { testBehaviours } from "../scenario/explore/on-real-broker.ts";
import { startGateway } from "../support/process.ts";
import { NO_TRANSACTIONS, startRealBroker } from "../support/real-broker.ts";
import { forSuite, runsAll } from "../support/suite-options.ts";
import { testClient } from "./client/cases.ts";
import { testEndings } from "./client/ending-cases.ts";
import { testDeadLetters } from "./dead-letters/cases.ts";
import { testExchange } from "./exchange/cases.ts";
import { testSharedJson } from "./json/cases.ts";
import { testJsonWebSocket } from "./json-websocket/cases.ts";
import { testMoving } from "./moving/cases.ts";
import { testNest } from "./nestjs/cases.ts";
import { testHarms } from "./pitfalls/harms.ts";
import { testProtobuf } from "./protobuf/cases.ts";
import { testProtocolExample } from "./protocol-example.ts";
import { testPublicGateway } from "./public-gateway.ts";
import { testRegistry } from "./registry/cases.ts";
import { testReplication } from "./replication/cases.ts";
import { SITE_SETTINGS, testSignedInPages, tokenOf } from "./signed-in-pages.ts";

/** Parts of the names of the cases that run through the gateway by default. It passes on all commands alike. */
const GATEWAY_SAMPLE = [
  "connect and look up",
  "chunks: seek",
  "chunks: with deduplication",
  "seek by",
  "consume, transform",
];

describe("with transactions", () => {
  const broker = forSuite(() => startRealBroker());
  describe("client", () => testClient(broker));
  describe.runIf(runsAll)("endings", () => testEndings(broker));
  describe("the behaviours of explore", () => testBehaviours(broker));
  describe("gateway", () => {
    const gateway = forSuite(() => startGateway(broker()));
    testClient(
      () => ({ serviceUrl: gateway().webSocketUrl, adminUrl: gateway().adminUrl, isApache: true }),
      GATEWAY_SAMPLE,
    );
  });
});

describe("without transactions", () => {
  const broker = forSuite(() => startRealBroker([NO_TRANSACTIONS]));
  // `exchange.test.ts` always runs these cases on our server.
  describe.runIf(runsAll)("exchange", () => testExchange(broker));
  describe.runIf(runsAll)("JSON", () => testSharedJson(broker));
  describe("the harms of pitfalls", () => testHarms(broker));
  describe("protobuf", () => testProtobuf(broker));
  describe("dead letters", () => testDeadLetters(broker));
  describe("JSON WebSocket API", () => testJsonWebSocket(broker));
  describe("the protocol's example", () => {
    const gateway = forSuite(() => startGateway(broker()));
    testProtocolExample(gateway);
  });
  describe("NestJS", () => testNest(broker));
  describe("registry", () => testRegistry(broker));
  // Before the replication, which registers other clusters.
  describe("public gateway", () => testPublicGateway(broker));
  describe("replication", () => testReplication(broker));
  describe("moving", () => testMoving(broker));
});

describe("public gateway with tokens", () => {
  const token = tokenOf("service");
  const settings = Object.entries({
    ...SITE_SETTINGS,
    brokerClientAuthenticationPlugin: "org.apache.pulsar.client.impl.auth.AuthenticationToken",
    brokerClientAuthenticationParameters: `token:${token}`,
  }).map((setting) => setting.join("="));
  testSignedInPages(forSuite(() => startRealBroker(settings, { hasDefaults: true, token })));
});
