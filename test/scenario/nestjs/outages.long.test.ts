import { type AsyncMicroserviceOptions, EventPattern, MessagePattern } from "@nestjs/microservices";
import { defineTopic, FinalError, stringSchema } from "@pulsewire/client";
import { type PulsarContext, ServerPulsar } from "@pulsewire/client/nestjs";
import { EMPTY, lastValueFrom } from "rxjs";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { filter, type Method, Scene } from "./application.ts";

const RETRIES = { deadLetterPolicy: { maxRedeliverCount: 1 }, negativeAckRedeliveryDelayMs: 1000 };

class Database {
  isDown = true;
  /** The attempt of each stored event. */
  readonly stored: number[] = [];

  readonly probe = (): void => {
    if (this.isDown) throw new Error("no heartbeat");
  };

  readonly store = (_: unknown, context: PulsarContext): void => {
    if (this.isDown) throw new Error("cannot store");
    this.stored.push(context.getAttempt());
  };
}

async function pass({ t }: Scene, seconds: number): Promise<void> {
  for (let i = 0; i < seconds; i++) await t.time.advance(1000, { timeoutMs: 0 });
}

/** Sends an event, and ends the outage after its attempts would have run out. */
async function outlast(scene: Scene, end: () => unknown): Promise<void> {
  await scene.t.client.send("t", "1");
  await pass(scene, 60);
  await end();
  await pass(scene, 90);
  expect(await scene.backlog("t")).toBe(0);
}

describe("a probe", () => {
  async function attemptsOf(scene: Scene, database: Database): Promise<number[]> {
    await outlast(scene, () => {
      database.isDown = false;
    });
    expect(scene.log.join()).toContain("no heartbeat");
    return database.stored;
  }

  it("uses a provider that is injected into the factory of the server", async () => {
    const scene = await Scene.start();
    const useFactory = ({ probe }: Database): ServerPulsar => scene.server({ ...RETRIES, circuitBreaker: { probe } });
    const module = await scene.compile(
      [[EventPattern("t"), (data: never, context: PulsarContext) => database.store(data, context)]],
      {
        providers: [Database, { provide: ServerPulsar, inject: [Database], useFactory }],
      },
    );
    const database: Database = module.get(Database);
    const app = module.createNestMicroservice<AsyncMicroserviceOptions>({
      inject: [ServerPulsar],
      useFactory: (strategy: ServerPulsar) => ({ strategy }),
    });
    onTestFinished(() => app.close());
    await app.listen();
    expect(await attemptsOf(scene, database)).toEqual([1]);
  });

  it.each([1, 2])("in the @EventPattern of %i handlers replaces that of the server", async (count) => {
    const scene = await Scene.start();
    const database = new Database();
    const method = (): Method => [EventPattern("t", { circuitBreaker: { probe: database.probe } }), database.store];
    await scene.serve(Array.from({ length: count }, method), { ...RETRIES, circuitBreaker: { probe: () => true } });
    expect(await attemptsOf(scene, database)).toEqual(Array(count).fill(1));
  });

  it("keeps an event for one handler although another one gives it up", async () => {
    const scene = await Scene.start();
    const database = new Database();
    const methods: Method[] = [
      [EventPattern("t"), () => Promise.reject(new FinalError("never"))],
      [EventPattern("t"), database.store],
    ];
    await scene.serve(methods, { ...RETRIES, circuitBreaker: { probe: database.probe } });
    expect(await attemptsOf(scene, database)).toEqual([1]);
  });

  it("must be the same for the handlers of a subscription", async () => {
    const method = (): Method => [EventPattern("t", { circuitBreaker: { probe: () => true } }), () => undefined];
    await expect((await Scene.start()).serve([method(), method()])).rejects.toThrow(
      "differ in the option circuitBreaker",
    );
  });
});

const output = defineTopic("output", { schema: stringSchema(), sendTimeoutMs: 2000 });

/** Each makes sends to `output` fail, and returns the function that ends this. */
const FAILING_SENDS: Record<string, (scene: Scene) => Promise<() => unknown>> = {
  async "a full quota"(scene) {
    const { admin, client } = scene.t;
    await admin.topics.create("output");
    await admin.subscriptions.create("output", "slow");
    await client.send(output, "x".repeat(2000));
    await admin.topics.setBacklogQuota("output", { limitSize: 1000, limitTime: -1, policy: "producer_exception" });
    await pass(scene, 61);
    return () => admin.subscriptions.delete("output", "slow");
  },
  async "a timed-out send"({ t }) {
    const fault = t.cluster.faults.commands.delay("SEND_RECEIPT", 3000, { topic: "output" });
    return () => fault[Symbol.dispose]();
  },
};

describe.each(Object.entries(FAILING_SENDS))("%s", (_, failSends) => {
  const givingUp = filter(() => Promise.reject(new FinalError("never")));
  const probed = { probe: () => true };
  it.each([
    ["uses no attempt with a probe", probed, [], false, [1]],
    ["uses no attempt behind a filter that swallows it", probed, [filter(() => EMPTY)], false, [1]],
    ["uses no attempt behind a filter that gives up", probed, [givingUp], false, [1]],
    ["uses no attempt beside the error of another handler", probed, [], true, [1, 2]],
    ["uses the attempts without a circuit breaker", false, [], false, []],
  ])("%s", async (_, circuitBreaker, filters, hasOther, expected) => {
    const scene = await Scene.start();
    const end = await failSends(scene);
    const caller = scene.caller();
    const attempts: number[] = [];
    const handler = async (_: unknown, context: PulsarContext): Promise<void> => {
      await lastValueFrom(caller.emit(output, "invoice"));
      attempts.push(context.getAttempt());
    };
    const others: Method[] = hasOther ? [[EventPattern("t"), () => Promise.reject(new Error("bug"))]] : [];
    await scene.serve([...others, [EventPattern("t"), ...filters, handler]], { ...RETRIES, circuitBreaker });
    await outlast(scene, end);
    expect(attempts).toEqual(expected);
  });

  it("fails a request without a probe or a pause", async () => {
    const scene = await Scene.start();
    await failSends(scene);
    const caller = scene.caller();
    const probe = vi.fn(() => false);
    const handler = (sends: boolean) => (sends ? caller.emit(output, "invoice") : "done");
    await scene.serve([[MessagePattern("ask"), handler]], { circuitBreaker: { probe } });
    const answer = lastValueFrom(caller.send("ask", true)).catch((error: unknown) => error);
    await pass(scene, 10);
    expect(await answer).toEqual({ status: "error", message: "Internal server error" });
    expect(await lastValueFrom(caller.send("ask", false))).toBe("done");
    expect(probe).not.toHaveBeenCalled();
  });
});
