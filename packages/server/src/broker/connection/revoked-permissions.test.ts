import { CommandType, ServerError } from "@pulsewire/protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { Action } from "../auth/authorizer.ts";
import type { Broker } from "../broker.ts";
import { ScalableFixture } from "../scalable/scalable-topic-fixture.ts";
import type { ProtocolClient } from "./protocol-client-fixture.ts";

const namespace = "public/default";
/** Actions that are revoked on all resources, or on the one whose name follows. */
const revoked = new Set<Action | `${Action} ${string}`>();

let fixture: ScalableFixture;
let broker: Broker;
let client: ProtocolClient;
beforeEach(async () => {
  revoked.clear();
  fixture = await ScalableFixture.start({ authorizationEnabled: true }, 1, {
    authenticator: { authenticate: async () => "guest" },
    authorizer: {
      authorize: async (_role, action, { name }) => !revoked.has(action) && !revoked.has(`${action} ${name}`),
    },
  });
  broker = fixture.cluster.brokers[0] as Broker;
  client = fixture.client;
  await fixture.topic("PUT", "", {});
});
afterEach(() => fixture[Symbol.asyncDispose]());

async function revoke(action: Action, name?: string): Promise<void> {
  revoked.add(name === undefined ? action : `${action} ${name}`);
  await broker.resources.namespaces.update(namespace, (policies) => ({ ...policies }));
  await fixture.runtime.clock.settle();
}

it("a client that may no longer list topics learns no names of new ones", async () => {
  client.send(CommandType.WATCH_SCALABLE_TOPICS, { watchId: 7, namespace });
  await client.next(CommandType.WATCH_SCALABLE_TOPICS_UPDATE);
  await client.request(CommandType.WATCH_TOPIC_LIST, { namespace, watcherId: 8, topicsPattern: ".*" });
  await revoke("GET_TOPICS");
  const message = "The client is no longer authorized for GET_TOPICS on namespace public/default";
  const expected = { watchId: 7, error: ServerError.AuthorizationError, message };
  expect(await client.next(CommandType.WATCH_SCALABLE_TOPICS_UPDATE)).toEqual(expected);
  await fixture.admin("PUT", "scalable/public/default/u", {});
  await fixture.admin("PUT", "persistent/public/default/v");
  await fixture.runtime.clock.settle();
  expect(client.pending).toEqual([]);
});

it("a stream consumer that may no longer consume has to register again", async () => {
  const other = await fixture.connect();
  await fixture.join("a", {}, other);
  await revoke("CONSUME");
  expect([other.closed, client.closed]).toEqual([true, false]);
  expect(await fixture.join("a")).toMatchObject({ error: ServerError.AuthorizationError });
  revoked.clear();
  expect((await fixture.join("a")).assignment?.segments).toHaveLength(1);
});

it.each([
  ["producer", "PRODUCE", CommandType.CLOSE_PRODUCER],
  ["consumer", "CONSUME", CommandType.CLOSE_CONSUMER],
] as const)("a connection loses only the %s of the topic that it may no longer use", async (kind, action, close) => {
  for (const [id, topic] of ["kept", "lost"].entries()) await client[kind](topic, id);
  await revoke(action, `persistent://${namespace}/lost`);
  const closed = client.pending.map(({ command }) => command).filter(({ type }) => type === close);
  expect(closed).toMatchObject([{ body: { [`${kind}Id`]: 1 } }]);
});

it.each([0, 1])("a connection loses all that it has in namespace %i of two, and nothing else", async (lost) => {
  const spaces = ["public/default-eu"].toSpliced(lost, 0, namespace);
  await fixture.admin("PUT", "namespaces/public/default-eu", {});
  for (const [id, space] of spaces.entries()) {
    await client.producer(`persistent://${space}/plain`, id);
    await client.consumer(`persistent://${space}/plain`, id);
  }
  for (const [watcherId, space] of spaces.entries()) {
    await client.request(CommandType.WATCH_TOPIC_LIST, { namespace: space, watcherId, topicsPattern: ".*" });
  }
  for (const action of ["PRODUCE", "CONSUME"]) revoked.add(`${action} persistent://${namespace}/plain`);
  await revoke("GET_TOPICS", namespace);
  for (const space of spaces) await fixture.admin("PUT", `persistent/${space}/new`);
  await fixture.runtime.clock.settle();
  expect(client.pending.map(({ command }) => command)).toMatchObject([
    { type: CommandType.CLOSE_PRODUCER, body: { producerId: lost } },
    { type: CommandType.CLOSE_CONSUMER, body: { consumerId: lost } },
    { type: CommandType.WATCH_TOPIC_UPDATE, body: { watcherId: 1 - lost } },
  ]);
});

it("a client keeps what it may still use", async () => {
  client.send(CommandType.WATCH_SCALABLE_TOPICS, { watchId: 7, namespace });
  await client.next(CommandType.WATCH_SCALABLE_TOPICS_UPDATE);
  await fixture.join("a");
  await revoke("PRODUCE");
  await fixture.topic("POST", "/split/0");
  expect(await client.next(CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE)).toMatchObject({ consumerId: 1 });
  await fixture.admin("PUT", "scalable/public/default/u", {});
  const added = ["topic://public/default/u"];
  expect(await client.next(CommandType.WATCH_SCALABLE_TOPICS_UPDATE)).toMatchObject({ diff: { added } });
});

it("a registration fails if the client loses the permission before the broker has registered it", async () => {
  const controllers = broker.scalable.controllers;
  const before = controllers.of.bind(controllers);
  controllers.of = async (topic) => {
    await revoke("CONSUME");
    return before(topic);
  };
  expect(await fixture.join("a")).toMatchObject({ error: ServerError.AuthorizationError });
  controllers.of = before;
  expect(await fixture.topic("GET", "/stats")).toMatchObject({ subscriptions: {} });
});
