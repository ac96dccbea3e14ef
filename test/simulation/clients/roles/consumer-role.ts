import type { Consumer, Message } from "@pulsewire/client";
import type { Application, Role } from "../application.ts";
import { type ConsumerPlan, MAIN, OTHER, PREFIX } from "../client-plan.ts";
import { deliveryOf, schemaOf } from "../feed-values.ts";

const TOPICS = {
  one: { topic: MAIN },
  list: { topics: [MAIN, OTHER] },
  pattern: { topicsPattern: `${PREFIX}feed-.*` },
};

/** Returns the only consumer of a subscription. It acknowledges each message after a while, possibly on another cluster. */
export function consumerRole(application: Application, own: ConsumerPlan): Role {
  const { plan } = application.world;
  const concurrency = own.durable && own.way === "run" ? 8 : 1;
  let opened = 0;
  const subscribe = (): Promise<Consumer<unknown>> =>
    application.client.subscribe<unknown>({
      ...TOPICS[own.topics],
      ...schemaOf(plan),
      ...(own.durable ? {} : { subscriptionMode: "NonDurable", onGap: application.onGap }),
      ...(own.topics === "pattern" ? { patternAutoDiscoveryPeriodMs: plan.discoveryMs } : {}),
      subscription: own.durable ? application.name : `${application.name}-${opened++}`,
      type: own.type,
      initialPosition: own.start === "earliest" ? "Earliest" : "Latest",
      receiverQueueSize: own.receiverQueueSize,
      autoUpdatePartitionsIntervalMs: plan.discoveryMs,
    });
  const handle = (message: Message<unknown>): Promise<void> => {
    application.observe(deliveryOf(message));
    return application.work(own.workMsMax * concurrency);
  };
  const receive = async (consumer: Consumer<unknown>): Promise<void> => {
    for (;;) {
      const message = await consumer.receive();
      await handle(message);
      consumer.acknowledge(message).catch((error: unknown) => application.note(`cannot acknowledge: ${String(error)}`));
    }
  };
  return {
    async run() {
      const [opening, subscribed] = await application.call("open", own.start, async (call) => {
        application.observe({ kind: "start", target: { kind: own.start }, call });
        return [call, await subscribe()] as const;
      });
      await using consumer = subscribed;

      await application.watch<unknown>(
        opening,
        own.way === "run" ? consumer.run(handle, { concurrency }) : receive(consumer),
      );
    },
  };
}
