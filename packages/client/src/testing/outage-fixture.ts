import { CommandType } from "@pulsewire/protocol";
import { type ConnectOptions, type ManualClock, type Network, NetworkError } from "@pulsewire/runtime";
import { FullClient } from "../client.ts";
import type { PulsarClientOptions } from "../core/client-options.ts";
import { FakeBroker } from "./fake-broker.ts";
import { memoryRuntime, outcome } from "./fixture.ts";

/**
 * What happens to new connections. `silent` ones are accepted, `dropped` ones are not, and `hanging up` ones end at their
 * first lookup. With `silent` and `dropped`, the existing connections stay open and never work again.
 */
export type Outage = "refused" | "reset" | "silent" | "dropped" | "hanging up";

export interface OutageFixture {
  readonly clock: ManualClock;
  readonly broker: FakeBroker;
  readonly client: FullClient;
  /** The number of connections and HTTP requests to each host, since the last outage began. */
  readonly dials: Map<string, number>;
  /** Starts an outage of one host, or of all. */
  fail(outage: Outage, host?: string): void;
  heal(): void;
  /** Advances the clock. Resolves with `resolved`, the code of the call's error, or `pending`. */
  after(ms: number, call: Promise<unknown>): Promise<string>;
}

const ignore = (): void => undefined;
const SILENT = { debug: ignore, info: ignore, warn: ignore, error: ignore };
const DEAF = { onData: ignore, onDrain: ignore, onClose: ignore };

/** Starts a client whose network can fail. Every host name leads to the same fake broker. */
export async function startOutageFixture(options: PulsarClientOptions = {}): Promise<OutageFixture> {
  const { clock, network: inner, runtime } = memoryRuntime();
  const broker = await FakeBroker.start(inner);
  const dials = new Map<string, number>();
  let current: { outage: Outage; host: string | undefined } | undefined;
  const dial = (host: string): Outage | undefined => {
    dials.set(host, (dials.get(host) ?? 0) + 1);
    const outage = (current?.host ?? host) === host ? current?.outage : undefined;
    if (outage === "refused") throw new NetworkError("ConnectFailed", host);
    return outage;
  };
  const hang = ({ timeoutMs = 0, signal }: ConnectOptions = {}): Promise<never> =>
    new Promise((_, reject) => {
      const timer = clock.setTimer(timeoutMs, () => reject(new NetworkError("ConnectTimeout", "no answer")));
      signal?.addEventListener("abort", () => {
        timer.cancel();
        reject(new NetworkError("Aborted", "aborted"));
      });
    });
  const network: Network = {
    ...inner,
    async connect(address, limits) {
      const outage = dial("host" in address ? address.host : "");
      if (outage === "dropped") return hang(limits);
      const connecting = inner.connect({ transport: "tcp", host: "broker", port: Number(new URL(broker.url).port) });
      if (outage === "reset") broker.connection.drop();
      if (outage === "silent") broker.connection.channel.setSink(DEAF);
      return connecting;
    },
    async fetch({ url, signal }, limits) {
      const outage = dial(new URL(url).hostname);
      if (outage === undefined) return Response.json({ brokerUrl: broker.url, partitions: 0 });
      return outage === "silent" || outage === "dropped"
        ? hang({ ...limits, signal })
        : new Response("", { status: 502 });
    },
  };
  broker.on(CommandType.LOOKUP, (_, connection) => {
    if (current?.outage !== "hanging up") return false;
    connection.drop();
    return true;
  });
  return {
    clock,
    broker,
    client: new FullClient({ serviceUrl: broker.url, logger: SILENT, ...options }, { ...runtime, network }),
    dials,
    fail(outage, host) {
      current = { outage, host };
      dials.clear();
      for (const { channel } of broker.connections) {
        if (outage === "silent" || outage === "dropped") channel.setSink(DEAF);
        else channel.destroy();
      }
    },
    heal() {
      current = undefined;
    },
    async after(ms, call) {
      const result = outcome(call);
      await clock.advance(ms);
      for (let turn = 0; turn < 5; turn++) await clock.settle();
      return Promise.race([result, Promise.resolve("pending")]);
    },
  };
}
