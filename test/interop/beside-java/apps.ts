import { join } from "node:path";
import {
  type Gap,
  MessageId,
  type Producer,
  PulsarClient,
  type SubscriptionType,
  stringSchema,
  type TableView,
} from "@pulsewire/client";
import { startProgram } from "../../support/program.ts";
import { java, javaLibraries } from "../programs.ts";

/** What a day can ask of an application. It uses default options, strings, and the subscription `s`. */
export type Order =
  | ["open", serviceUrl: string]
  | ["subscribe", topic: string, type: SubscriptionType]
  | ["read" | "view", topic: string]
  | ["produce", topic: string, sendTimeoutMs: number]
  | ["send", topic: string, texts: readonly string[]]
  | ["seen" | "errors" | "close"];

/**
 * An application with one client. `seen` returns the received texts, or the values of the table view. `errors` returns the
 * topic of each failed send, ended consumer and certain gap.
 */
export type App = (...order: Order) => Promise<string[]>;

/** Starts the application with the official Java client. */
export async function startJavaApp(): Promise<App & AsyncDisposable> {
  await java.prepare();
  const here = import.meta.dirname;
  const flags = ["-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off"];
  const args = [...flags, "-cp", javaLibraries, join(here, "App.java")];
  const program = startProgram("java", args, { input: "pipe" });
  const app: App = async (...order) => {
    program.say(order.join(" "));
    const line = await program.line();
    if (!line.startsWith("ok ")) throw new Error(`Java cannot ${order[0]}: ${line}`);
    return line === "ok " ? [] : line.slice(3).split(",");
  };
  return Object.assign(app, {
    async [Symbol.asyncDispose]() {
      await program.endInput();
    },
  });
}

/** Returns the application with our client, for one day. */
export function ourApp(): App {
  const schema = stringSchema();
  const seen: string[] = [];
  const errors: string[] = [];
  const producers = new Map<string, Producer<string>>();
  const onGap = (gap: Gap): unknown => gap.isCertain === false || errors.push(gap.topic);
  const note = ({ value }: { value: string }): void => void seen.push(value);
  let client: PulsarClient;
  let view: TableView<string> | undefined;
  return async (...order) => {
    if (order[0] === "open") client = new PulsarClient({ serviceUrl: order[1] });
    if (order[0] === "subscribe") {
      const [, topic, type] = order;
      // Java starts at the latest message by default.
      const consumer = await client.subscribe({ topic, subscription: "s", type, schema, initialPosition: "Latest" });
      consumer.run(note).catch(() => errors.push(topic));
    }
    if (order[0] === "read") {
      const [, topic] = order;
      await client.createReader({ topic, schema, startMessageId: MessageId.earliest, readerListener: note, onGap });
    }
    if (order[0] === "view") view = await client.createTableView({ topic: order[1], schema });
    if (order[0] === "produce") {
      const [, topic, sendTimeoutMs] = order;
      producers.set(topic, await client.createProducer({ topic, schema, sendTimeoutMs }));
    }
    if (order[0] === "send") {
      const [, topic, texts] = order;
      for (const text of texts)
        producers
          .get(topic)
          ?.send(text)
          .catch(() => errors.push(topic));
    }
    if (order[0] === "close") await client.close();
    return [...(order[0] === "errors" ? errors : (view?.values() ?? seen))];
  };
}
