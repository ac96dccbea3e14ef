import { Client, type Message } from "@pulsewire/client/compat";
import { type Driver, type Job, SUBSCRIPTION } from "./driver.ts";

export const compat: Driver = async ({ broker, topic, type, retryMs, maxRedeliverCount, handle, report }) => {
  const client = new Client({ serviceUrl: broker.serviceUrl });
  const consumer = await client.subscribe({
    topic: topic.name,
    subscription: SUBSCRIPTION,
    subscriptionType: type === "Key_Shared" ? "KeyShared" : type,
    nAckRedeliverTimeoutMs: retryMs,
    ...(maxRedeliverCount !== undefined && {
      deadLetterPolicy: { maxRedeliverCount, deadLetterTopic: `${topic.name}-${SUBSCRIPTION}-DLQ` },
    }),
  });
  const consume = async (): Promise<void> => {
    for (;;) {
      const message = await consumer.receive();
      await handle(jobOf(message)).then(
        () => consumer.acknowledge(message),
        () => consumer.negativeAcknowledge(message),
      );
    }
  };
  consume().catch(report);
  return { stop: () => client.close(), again: consume };
};

function jobOf(message: Message): Job {
  return {
    text: message.getData().toString(),
    key: message.getPartitionKey(),
    properties: message.getProperties(),
  };
}
