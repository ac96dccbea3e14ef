import { defineTopic, PulsarClient, stringSchema } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { type RealBroker, startRealBroker } from "../../support/real-broker.ts";
import { sleep } from "../client/kit.ts";
import { type App, ourApp } from "./apps.ts";
import { type Load, Relay } from "./relay.ts";

/** Time in ms after which a message counts as missing. Java's longest delay between two attempts is a minute. */
const PATIENCE_MS = 90_000;

/** One application's part of a day. It has a namespace of its own, with default policies. */
export interface Scene {
  readonly app: App;
  readonly relay: Relay;
  readonly admin: PulsarAdmin;
  readonly namespace: string;
  readonly topic: string;
  /** Another service, which does not use the relay. */
  readonly other: PulsarClient;
  /** Lets the other service store messages, each in its own entry and with its own key. */
  publish(count: number): Promise<string[]>;
  /** Waits until the application has seen texts, and its acknowledgements have had time to arrive. */
  expect(texts: readonly string[]): Promise<void>;
  /** Restarts the broker once both applications are ready for it. */
  restart(): Promise<void>;
}

export type Day = (scene: Scene) => Promise<void>;

/** What went wrong for an application, and its load since `relay.resetLoad`. Lower is better. */
export interface Outcome extends Load {
  readonly missing: number;
  readonly repeated: number;
  readonly unexpected: number;
  readonly errors: number;
}

/** Starts Pulsar with its default settings, but with short ledgers. Transactions are off, as by default. */
export function startBroker(): Promise<RealBroker> {
  const settings = [
    "managedLedgerMaxEntriesPerLedger=50",
    "managedLedgerMinLedgerRolloverTimeMinutes=0",
    "transactionCoordinatorEnabled=false",
  ];
  return startRealBroker(settings, { hasDefaults: true });
}

/** Plays a day with both clients at the same time, so that they meet the same broker and the same noise. */
export async function play(day: Day, broker: RealBroker, java: App): Promise<{ java: Outcome; ours: Outcome }> {
  const both = Promise.withResolvers<void>();
  let restarted: Promise<void> | undefined;
  let waiting = 0;
  const restart = (): Promise<void> => {
    if (++waiting === 2) both.resolve();
    return both.promise.then(() => (restarted ??= broker.restart()));
  };
  const sides = [playWith(java, day, broker, restart), playWith(ourApp(), day, broker, restart)] as const;
  // A side that has failed must not leave the other one waiting, or running into the next day.
  await Promise.all(sides.map((side) => side.catch(() => ++waiting === 2 && both.resolve())));
  return { java: await sides[0], ours: await sides[1] };
}

async function playWith(app: App, day: Day, broker: RealBroker, restart: Scene["restart"]): Promise<Outcome> {
  const admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });
  const namespace = `public/day-${crypto.randomUUID()}`;
  const topic = `persistent://${namespace}/orders`;
  await admin.namespaces.create(namespace);
  await using other = new PulsarClient({ serviceUrl: broker.serviceUrl });
  using relay = await Relay.open(broker.serviceUrl);
  const single = defineTopic(topic, { schema: stringSchema(), key: (text) => text, batchingEnabled: false });
  const expected = new Set<string>();
  let published = 0;
  const publish = async (count: number): Promise<string[]> => {
    const texts = Array.from({ length: count }, () => `m${published++}`);
    await Promise.all(texts.map((text) => other.send(single, text)));
    return texts;
  };
  const errors = async (): Promise<number> => (await app("errors")).filter((name) => name.startsWith(topic)).length;
  const expect = async (texts: readonly string[]): Promise<void> => {
    for (const text of texts) expected.add(text);
    for (const endMs = Date.now() + PATIENCE_MS; Date.now() < endMs; await sleep(100)) {
      const seen = await app("seen");
      if (texts.every((text) => seen.includes(text)) || (await errors()) > 0) break;
    }
    await sleep(1500);
  };
  await app("open", relay.url);
  try {
    await day({ app, relay, admin, namespace, topic, other, publish, expect, restart });
    const seen = await app("seen");
    const distinct = new Set(seen);
    return {
      missing: [...expected].filter((text) => !distinct.has(text)).length,
      repeated: seen.length - distinct.size,
      unexpected: [...distinct].filter((text) => !expected.has(text)).length,
      errors: await errors(),
      ...relay.load,
    };
  } finally {
    await app("close");
  }
}
