import { SCHEDULE_PRODUCER_PREFIX } from "@pulsewire/protocol/queues";
import { BoundedMap } from "@pulsewire/runtime";
import type { Pitfall } from "../pitfall.ts";
import type { SeenProducer } from "../seen/seen.ts";
import { REMEMBERED_MAX, type Rule, type RuleContext } from "./rule.ts";

/** Number of producers for single messages that make a habit. */
const PRODUCERS_MIN = 20;
/**
 * Time in which the producers must reach that number, in ms. Commands in a terminal are slower, and so is a service that
 * closes idle producers. Producers that pile up on one connection have no such limit.
 */
const SERIES_MS = 60_000;

/** The producers that one library on one machine has opened for a topic, as long as they outnumber their messages. */
interface Series {
  readonly first: SeenProducer;
  readonly startMs: number;
  readonly program: number;
  /** The address of the connection. Undefined if there are several. */
  connection: string | undefined;
  /** How often each partition was opened. A producer opens all partitions, so the highest count is that of producers. */
  readonly opened: Map<number, number>;
  producers: number;
  messages: number;
  /** How often a producer was opened after another had closed. Many instances that start together have no such turns. */
  turns: number;
  hasClosed: boolean;
}

/** Finds clients that keep opening producers or connections for single messages. */
export function producerPerMessage({ clock, report }: RuleContext): Rule {
  const all = new BoundedMap<Series>(REMEMBERED_MAX);
  let program = 0;

  function joined(key: string, producer: SeenProducer, address: string): Series {
    const nowMs = clock.monotonicMs();
    let series = all.get(key);
    const pilesUp = series?.connection === address && series.turns === 0 && !series.hasClosed;
    if (series?.program !== program || (!pilesUp && nowMs - series.startMs > SERIES_MS)) {
      const counts = { opened: new Map(), producers: 0, messages: 0, turns: 0, hasClosed: false };
      series = { first: producer, startMs: nowMs, program, connection: address, ...counts };
    }
    all.renew(key, series);
    if (series.connection !== address) series.connection = undefined;
    const count = (series.opened.get(producer.partition) ?? 0) + 1;
    series.opened.set(producer.partition, count);
    if (count <= series.producers) return series;
    series.producers = count;
    if (series.hasClosed) series.turns++;
    series.hasClosed = false;
    return series;
  }

  return {
    producer(seen, { epoch, name, session: { remoteAddress } }) {
      // A producer that reconnects has a higher epoch.
      if (epoch > 0) return undefined;
      // The worker of a queue opens a producer for each tick, because its name is a lock.
      if (name.startsWith(SCHEDULE_PRODUCER_PREFIX)) return undefined;
      const key = `${seen.topic.id} ${seen.origin}`;
      let series: Series | undefined = joined(key, seen, remoteAddress);
      return {
        stored({ metadata }) {
          if (series === undefined) return;
          series.messages += metadata.numMessagesInBatch ?? 1;
          if (series.messages > series.producers) {
            if (all.get(key) === series) all.delete(key);
            series = undefined;
          } else if (series.messages >= PRODUCERS_MIN && series.turns >= PRODUCERS_MIN - 1) report(pitfallOf(series));
        },
        closed() {
          if (series !== undefined) series.hasClosed = true;
        },
      };
    },
    separatePrograms() {
      program++;
    },
    // Producers that overlap or are never closed can still turn out to be a pool.
    pending: () =>
      [...all.values()]
        .filter(({ connection, messages }) => connection !== undefined && messages >= PRODUCERS_MIN)
        .map(pitfallOf),
  };
}

function pitfallOf({ first, producers, messages, connection }: Series): Pitfall {
  const opened = connection === undefined ? "producers on several connections" : "producers";
  return {
    code: "producer-per-message",
    topic: first.topic.name,
    client: first.client,
    harm:
      `The client opened ${producers} ${opened} for ${messages} messages. Each one waits for a lookup and a ` +
      "registration, and nothing is batched, so sending will be slow and will load the brokers.",
    remedy:
      "Create one client for the process and one producer for each topic, and keep them open. In TypeScript, client.send does that.",
  };
}
