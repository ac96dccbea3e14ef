import type {
  ConsumerOptions,
  Message,
  ProducerMessage,
  ProducerOptions,
  PulsarClient,
  RunOptions,
  Schema,
  Transaction,
} from "@pulsewire/client";
import { defineTopic } from "@pulsewire/client";
import { acknowledging, messages$, sendTo } from "@pulsewire/client/rxjs";
import { lastValueFrom, map, range, take } from "rxjs";
import {
  assertUnchanged,
  CLOSING_BRACE,
  ORDER_COUNT,
  ORDER_TYPE,
  type Order,
  orderBytes,
  type Values,
} from "./orders.ts";
import { type Row, TRANSACTION_MESSAGES, WINDOW } from "./rows.ts";
import { defined, type Workload } from "./workload.ts";

const RESULTS = defineTopic("everyday-results");

/** Returns a row's program for our own API. */
export function ownWorkload<T extends Pick<Order, "id" | "customer">>(
  row: Row,
  client: PulsarClient,
  schema: Schema<T> | undefined,
  values: Values<T>,
): Workload {
  const outgoing = (n: number): ProducerMessage<T> => {
    const order = values.all[n % ORDER_COUNT] as T;
    const properties = { type: ORDER_TYPE, request: order.id };
    if (schema) return { value: order, key: order.customer, properties };
    const data = row.value ? Buffer.from(values.write(order)) : (orderBytes[n % ORDER_COUNT] as Uint8Array);
    return { data, key: order.customer, properties };
  };
  const isWhole = (message: Message<T>): boolean => {
    if (schema) return values.isWhole(message.value);
    return row.value ? values.isWhole(values.read(message.text())) : message.data.at(-1) === CLOSING_BRACE;
  };
  const use = (message: Message<T>): void => {
    const { type } = message.properties;
    assertUnchanged(isWhole(message), type);
  };
  const sendResult = (message: Message<T>, transaction: Transaction): Promise<unknown> => {
    // Each access to `value` decodes the payload, which Java's program does once.
    const { value, properties } = message;
    assertUnchanged(values.isWhole(value), properties.type);
    return client.send(RESULTS, value.id, { transaction });
  };

  return async (topic, count) => {
    const subscribe = () =>
      client.subscribe(defined<ConsumerOptions<T>>({ topic, subscription: "s", schema, type: row.type }));
    await (await subscribe()).close();
    const producer = await client.createProducer(
      defined<ProducerOptions<T>>({
        topic,
        schema,
        compressionType: row.compression,
        batchingType: row.keyBatches && "KeyBased",
        batchingEnabled: true,
      }),
    );
    let next = 0;
    let left = count;
    const sender = async (): Promise<void> => {
      while (next < count) await producer.send(outgoing(next++));
    };
    return {
      send: () =>
        row.way === "rxjs"
          ? lastValueFrom(range(count).pipe(map(outgoing), sendTo(producer, { maxBuffered: count })))
          : Promise.all(Array.from({ length: row.window ?? WINDOW }, sender)),
      async receive() {
        const consumer = await subscribe();
        if (row.way === "rxjs") {
          const using = acknowledging(async (message: Message<T>) => use(message), { stopOnError: true });
          await lastValueFrom(messages$(consumer).pipe(using, take(count)));
        } else if (row.way === "run") {
          const stop = new AbortController();
          const handler = async (message: Message<T>): Promise<void> => {
            use(message);
            if (--left === 0) stop.abort();
          };
          await consumer.run(
            handler,
            defined<RunOptions<T>>({ concurrency: row.concurrency, signal: stop.signal, onError: () => "stop" }),
          );
          if (left > 0) throw new Error(`the handler stopped with ${left} messages left`);
        } else if (row.way === "transactions") {
          const stop = new AbortController();
          await consumer.runBatches(
            async (messages, { transaction }) => {
              await Promise.all(messages.map((message) => sendResult(message, transaction)));
              left -= messages.length;
              if (left === 0) stop.abort();
            },
            { maxMessages: TRANSACTION_MESSAGES, transaction: true, signal: stop.signal, onError: () => "stop" },
          );
          if (left !== 0) throw new Error(`the handler stopped with ${left} messages left`);
        } else if (row.way === "transaction loop") {
          while (left > 0) {
            const messages = await consumer.batchReceive({ maxNumMessages: TRANSACTION_MESSAGES, timeoutMs: 100 });
            if (messages.length === 0) continue;
            const transaction = await client.newTransaction();
            for (const message of messages) void sendResult(message, transaction);
            void consumer.acknowledge(messages, { transaction });
            // As in Java, the commit awaits the sends and the acknowledgements, and fails if one of them has failed.
            await transaction.commit();
            left -= messages.length;
          }
        } else {
          while (left-- > 0) {
            const message = await consumer.receive();
            use(message);
            await consumer.acknowledge(message);
          }
        }
        await consumer.close();
      },
      close: () => producer.close(),
    };
  };
}
