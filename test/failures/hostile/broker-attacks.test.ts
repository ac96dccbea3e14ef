import { type Command, CommandType, encodeFrame } from "@pulsewire/protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { AttackedServer } from "./attacked-server.ts";
import { expectHarmless } from "./expect-harmless.ts";
import { RawConnection } from "./raw-connection.ts";

let server: AttackedServer;
beforeAll(async () => {
  server = await AttackedServer.start();
});
afterAll(() => server[Symbol.asyncDispose]());

/** Creates a namespace and topics, unless they exist. */
async function createTopics(namespace: string, names: readonly string[]): Promise<void> {
  await fetch(`${server.adminUrl}/admin/v2/namespaces/${namespace}`, { method: "PUT" });
  for (const name of names) {
    const url = `${server.adminUrl}/admin/v2/persistent/${namespace}/${name}`;
    expect((await fetch(url, { method: "PUT" })).status).toBeOneOf([204, 409]);
  }
}

describe("a broker keeps serving other clients while it", () => {
  it.each([
    ["optional characters", `${".?".repeat(15)}#`, "a".repeat(24)],
    ["repetitions in a row", "a*a*a*b", "a".repeat(2000)],
    ["a large program", "(.?){999}#", "a".repeat(2000)],
  ])("matches a pattern of %s against 100 names", async (_, pattern, name) => {
    const namespace = "public/matched";
    await createTopics(
      namespace,
      Array.from({ length: 100 }, (_, i) => name + i),
    );
    const attacker = await RawConnection.greeted(server.serviceUrl);
    const harm = await server.during(async () => {
      const asked = { requestId: 1, namespace, topicsPattern: `${namespace}/${pattern}` };
      attacker.send(CommandType.GET_TOPICS_OF_NAMESPACE, asked);
      expect(await attacker.until((c) => c.type === CommandType.GET_TOPICS_OF_NAMESPACE_RESPONSE)).toBeDefined();
    });
    attacker.destroy();
    expectHarmless(harm);
  });

  it("reports 20 new topics to 1,000 watchers", async () => {
    const attacker = await RawConnection.greeted(server.serviceUrl);
    const namespace = "public/watched";
    await createTopics(namespace, ["first"]);
    for (let i = 0; i < 1000; i++) {
      const asked = { requestId: i, watcherId: i, namespace, topicsPattern: `${namespace}/.*(${i})?` };
      attacker.send(CommandType.WATCH_TOPIC_LIST, asked);
    }
    await attacker.until((c) => c.type === CommandType.WATCH_TOPIC_LIST_SUCCESS && c.body.watcherId === 999);
    const harm = await server.during(async () => {
      await createTopics(
        namespace,
        Array.from({ length: 20 }, (_, i) => `new-${i}`),
      );
      const told = (): boolean =>
        attacker.received.some((c) => c.type === CommandType.WATCH_TOPIC_UPDATE && c.body.watcherId === 500);
      expect(await attacker.until(told)).toBeDefined();
    });
    attacker.destroy();
    expectHarmless(harm);
  });

  it("receives the first 3,000 bytes of a 5 MB frame one by one", async () => {
    const attackers = await Promise.all(Array.from({ length: 10 }, () => RawConnection.greeted(server.serviceUrl)));
    const beginning = new Uint8Array(3000);
    beginning.set([0, 0x50, 0, 0]);
    const harm = await server.during(async () => {
      await Promise.all(attackers.map((attacker) => attacker.trickle(beginning)));
    });
    for (const attacker of attackers) attacker.destroy();
    expectHarmless(harm);
  });

  it("creates and deletes 500 partitions", async () => {
    const url = `${server.adminUrl}/admin/v2/persistent/public/default/many/partitions`;
    const harm = await server.during(async () => {
      expect((await fetch(url, { method: "PUT", body: "2000000000" })).status).toBe(406);
      expect((await fetch(url, { method: "PUT", body: "500" })).status).toBe(204);
      expect((await fetch(url, { method: "DELETE" })).status).toBe(204);
    });
    expectHarmless(harm);
  });

  it.each<[string, Command, number]>([
    ["large answers", { type: CommandType.GET_SCHEMA, body: { topic: "described", requestId: 1 } }, 20],
    ["small answers", { type: CommandType.LOOKUP, body: { topic: `no://${"x".repeat(4000)}`, requestId: 1 } }, 2000],
  ])("prepares %s for a client that never reads them", async (_, request, times) => {
    const described = `${server.adminUrl}/admin/v2/schemas/public/default/described/schema`;
    const schema = { type: "NONE", schema: "x".repeat(300_000), properties: {} };
    expect((await fetch(described, { method: "POST", body: JSON.stringify(schema) })).status).toBe(200);
    const frame = encodeFrame(request);
    const requests = Buffer.concat(Array.from({ length: Math.ceil(65_536 / frame.length) }, () => frame));
    const attacker = await RawConnection.greeted(server.serviceUrl);
    attacker.stopReading();
    const harm = await server.during(() => attacker.flood(requests, times, 500));
    attacker.destroy();
    expectHarmless(harm);
  });

  it("processes a flood of small commands", async () => {
    const ping = encodeFrame({ type: CommandType.PING, body: {} });
    const pings = Buffer.concat(Array.from({ length: 50_000 }, () => ping));
    const attackers = await Promise.all(Array.from({ length: 5 }, () => RawConnection.greeted(server.serviceUrl)));
    for (const attacker of attackers) attacker.stopReading();
    const harm = await server.during(async () => {
      await Promise.all(attackers.map((attacker) => attacker.flood(pings, 4, 500)));
    });
    for (const attacker of attackers) attacker.destroy();
    expectHarmless(harm);
  });
});
