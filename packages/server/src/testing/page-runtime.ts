import type { PulsarClientOptions } from "@pulsewire/client";
import { createWebRuntime } from "@pulsewire/runtime/web";
import { FollowingClock } from "./following-clock.ts";
import type { TestCluster } from "./test-cluster.ts";

/** What a client shares with a test cluster besides the clock, so that `settle` and `explore` see it. */
const SHARED = [
  "codec",
  "load",
  "observeWork",
  "observeUnsettled",
  "observeAcks",
  "observeClient",
  "observeCalls",
  "splitsBatch",
] as const;

/** The open clusters that `pulsarHandlers` serves, the latest one last. */
let served: readonly TestCluster[] = [];
/** The clock of the latest of them, or real time. A client can outlive a cluster, and keeps this clock. */
let latestClock: FollowingClock | undefined;

function followLatest(): FollowingClock {
  const clock = served.at(-1)?.clientClock ?? createWebRuntime().clock;
  latestClock ??= new FollowingClock(clock);
  latestClock.follow(clock);
  return latestClock;
}

/** Makes a cluster the default of `pageRuntime`. */
export function serveToPages(cluster: TestCluster): void {
  if (cluster.isClosed) return;
  served = [...served.filter((one) => one !== cluster), cluster];
  followLatest();
  void cluster.closing.then(() => {
    served = served.filter((one) => one !== cluster);
    followLatest();
  });
}

/**
 * Returns a runtime that uses the global `WebSocket` and `fetch`, for a client whose connections msw intercepts. The
 * client uses the cluster's clock from its creation on, and `explore` controls it. Other tests do not need this function.
 * @param cluster Needed by tests that run at the same time. Default: the latest open cluster of `pulsarHandlers`.
 *
 * @example
 * const client = new PulsarClient({ serviceUrl: "wss://pulsar.example.com/ws/binary", runtime: pageRuntime() });
 */
export function pageRuntime(cluster?: TestCluster): NonNullable<PulsarClientOptions["runtime"]> {
  if (cluster !== undefined && cluster?.runtime === undefined) {
    throw new TypeError("pageRuntime needs a cluster returned by startTestCluster, or no argument");
  }
  const web = createWebRuntime();
  const runtime = { ...web, consumers: undefined, clock: cluster?.clientClock ?? latestClock ?? followLatest() };
  // An application can get its runtime before the test has started a cluster, and keep it for several tests.
  const current = (): TestCluster | undefined => cluster ?? served.at(-1);
  for (const name of SHARED)
    Object.defineProperty(runtime, name, { enumerable: true, get: () => (current()?.runtime ?? web)[name] });
  return runtime;
}
