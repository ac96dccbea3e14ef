// Runs in the page: produces and consumes over WebSocket, with the client's browser entry.
import { PulsarClient } from "@pulsewire/client";

export interface PageResult {
  received: string[];
  ids: string[];
  partitions: number;
  error?: string;
}

declare global {
  interface Window {
    runCases(serviceUrl: string, run: string): Promise<PageResult>;
    /** Sends, receives and acknowledges each text, and awaits each step. */
    relay(serviceUrl: string, texts: string[]): Promise<string[]>;
  }
}

window.relay = async (serviceUrl, texts) => {
  const client = new PulsarClient({ serviceUrl });
  const consumer = await client.subscribe({ topic: "relay", subscription: "page", ackReceiptEnabled: true });
  const producer = await client.createProducer({ topic: "relay" });
  const received: string[] = [];
  for (const text of texts) {
    await producer.send(text);
    const message = await consumer.receive();
    await consumer.acknowledge(message);
    received.push(message.text());
  }
  return received;
};

window.runCases = async (serviceUrl, run) => {
  const result: PageResult = { received: [], ids: [], partitions: 0 };
  try {
    await using client = new PulsarClient({ serviceUrl });
    const topic = `persistent://public/default/page-${run}`;
    const consumer = await client.subscribe({ topic, subscription: "page", type: "Shared" });
    const producer = await client.createProducer({ topic });
    const sent = Array.from({ length: 100 }, (_, i) =>
      producer.send({ data: `message ${i}`, properties: { i: String(i), umlaut: "grüß" }, key: `k${i % 5}` }),
    );
    result.ids = (await Promise.all(sent)).map(String);
    for (let i = 0; i < sent.length; i++) {
      const message = await consumer.receive({ timeoutMs: 10_000 });
      if (message.properties.umlaut !== "grüß") throw new Error("a property arrived changed");
      result.received.push(message.text());
      await consumer.acknowledge(message);
    }
    result.partitions = (await client.getPartitionsForTopic(topic)).length;
  } catch (error) {
    result.error = error instanceof Error ? (error.stack ?? error.message) : String(error);
  }
  return result;
};
