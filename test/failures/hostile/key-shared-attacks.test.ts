import { CommandType } from "@pulsewire/protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { AttackedServer } from "./attacked-server.ts";
import { expectHarmless } from "./expect-harmless.ts";
import { RawConnection } from "./raw-connection.ts";

const KEY_SHARED = 3;
const STICKY = 1;

let server: AttackedServer;
beforeAll(async () => {
  server = await AttackedServer.start();
});
afterAll(() => server[Symbol.asyncDispose]());

/** Connects and loads a topic, so that it accepts subscriptions. */
async function attack(topic: string): Promise<RawConnection> {
  await fetch(`${server.adminUrl}/admin/v2/persistent/public/default/${topic}`, { method: "PUT" });
  const attacker = await RawConnection.greeted(server.serviceUrl);
  attacker.send(CommandType.LOOKUP, { requestId: 0, topic });
  await attacker.until((c) => c.type === CommandType.LOOKUP_RESPONSE);
  return attacker;
}

describe("a broker keeps serving other clients while it", () => {
  it("accepts a Key_Shared consumer with 65,000 hash ranges", async () => {
    const topic = "ranges";
    const attacker = await attack(topic);
    const hashRanges = Array.from({ length: 65_000 }, (_, i) => ({ start: i, end: i }));
    const keySharedMeta = { keySharedMode: STICKY, hashRanges } as const;
    const harm = await server.during(async () => {
      const asked = {
        topic,
        subscription: "s",
        subType: KEY_SHARED,
        consumerId: 1,
        requestId: 1,
        keySharedMeta,
      } as const;
      attacker.send(CommandType.SUBSCRIBE, asked);
      expect(await attacker.until((c) => c.type === CommandType.SUCCESS && c.body.requestId === 1)).toBeDefined();
    });
    attacker.destroy();
    expectHarmless(harm);
  });

  it("accepts 300 Key_Shared consumers that then disconnect", async () => {
    const topic = "consumers";
    const attacker = await attack(topic);
    const harm = await server.during(async () => {
      for (let id = 0; id < 300; id++) {
        const asked = { topic, subscription: "s", subType: KEY_SHARED, consumerId: id, requestId: id + 1 } as const;
        attacker.send(CommandType.SUBSCRIBE, { ...asked, consumerName: `c${id}` });
      }
      expect(await attacker.until((c) => c.type === CommandType.SUCCESS && c.body.requestId === 300)).toBeDefined();
      attacker.destroy();
      // This connection is served after the other one has ended.
      const witness = await RawConnection.greeted(server.serviceUrl);
      witness.destroy();
    });
    expectHarmless(harm);
  });
});
