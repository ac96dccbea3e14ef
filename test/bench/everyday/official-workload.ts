import type * as Api from "@pulsewire/pulsar-client";
import {
  assertUnchanged,
  CLOSING_BRACE,
  checkOf,
  ORDER_COUNT,
  ORDER_TYPE,
  type Order,
  orderBytes,
  orders,
} from "./orders.ts";
import { type Row, WINDOW } from "./rows.ts";
import { defined, type Workload } from "./workload.ts";

/** Returns a row's program for the API of the official Node client. */
export function officialWorkload(row: Row, client: Api.Client): Workload {
  const check = checkOf(row.value);
  const outgoing = (n: number): Api.ProducerMessage => {
    const order = orders[n % ORDER_COUNT] as Order;
    const properties = { type: ORDER_TYPE, request: order.id };
    const data = row.value ? Buffer.from(JSON.stringify(check(order))) : (orderBytes[n % ORDER_COUNT] as Buffer);
    return { data, partitionKey: order.customer, properties };
  };
  const use = (message: Api.Message): void => {
    const { type } = message.getProperties();
    const isWhole = row.value
      ? check(JSON.parse(message.getData().toString())).items.length === 6
      : message.getData().at(-1) === CLOSING_BRACE;
    assertUnchanged(isWhole, type);
  };
  const subscriptionType = row.type === "Key_Shared" ? "KeyShared" : row.type;

  return async (topic, count) => {
    const subscribe = () =>
      client.subscribe(defined<Api.ConsumerConfig>({ topic, subscription: "s", subscriptionType }));
    await (await subscribe()).close();
    const producer = await client.createProducer(
      defined<Api.ProducerConfig>({
        topic,
        compressionType: row.compression === "ZLIB" ? "Zlib" : row.compression,
        batchingType: row.keyBatches && "KeyBasedBatching",
        batchingEnabled: true,
        // This API would wait 10 ms, and ours waits 1 ms.
        batchingMaxPublishDelayMs: 1,
      }),
    );
    let next = 0;
    let left = count;
    const sender = async (): Promise<void> => {
      while (next < count) await producer.send(outgoing(next++));
    };
    return {
      send: () => Promise.all(Array.from({ length: row.window ?? WINDOW }, sender)),
      async receive() {
        const consumer = await subscribe();
        while (left-- > 0) {
          const message = await consumer.receive();
          use(message);
          await consumer.acknowledge(message);
        }
        await consumer.close();
      },
      close: () => producer.close(),
    };
  };
}
