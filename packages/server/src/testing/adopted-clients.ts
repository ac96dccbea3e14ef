import type { PulsarClient } from "@pulsewire/client";
import type { ClientRuntime, Clock, Codec } from "@pulsewire/runtime";
import { FollowingClock } from "./following-clock.ts";
import type { TestCluster } from "./test-cluster.ts";

/** A client as it presents itself when it connects. */
interface Owner extends Pick<PulsarClient, "health" | "reconnect"> {
  readonly runtime: ClientRuntime;
}

/** The open clusters that `pulsarHandlers` serves with the application's URLs, the latest one last. */
let offers: readonly { readonly cluster: TestCluster; readonly urls: readonly string[] }[] = [];
const adoptions = new Map<object | undefined, Adoption>();

/**
 * Puts an application's client on the clock of the cluster that serves it, and lets `settle` see its work. The client can
 * be older than the cluster and than this module, so its runtime is changed in place.
 */
class Adoption {
  readonly client: Owner;
  /** The URL of the handler that has served the client. */
  readonly url: string;
  /** Undefined between two clusters, when the client runs in real time. */
  cluster: TestCluster | undefined;
  readonly #ownClock: Clock;
  readonly #clock: FollowingClock;
  #endObservations: readonly ((() => void) | undefined)[] = [];

  constructor(client: Owner, url: string) {
    const { runtime } = client;
    this.client = client;
    this.url = url;
    this.#ownClock = { ...runtime.clock };
    const clock = new FollowingClock(this.#ownClock);
    this.#clock = clock;
    Object.assign(runtime.clock, {
      now: () => clock.now(),
      monotonicMs: () => clock.monotonicMs(),
      setTimer: (...timer) => clock.setTimer(...timer),
      setTicker: (...ticker) => clock.setTicker(...ticker),
      soon: (callback) => clock.soon(callback),
    } satisfies Clock);
    const { codec: ownCodec } = runtime;
    const current = (): Codec => this.cluster?.runtime.codec ?? ownCodec;
    const codec: Codec = {
      compressions: ownCodec.compressions,
      get encryption() {
        return current().encryption;
      },
      compress: (...payload) => current().compress(...payload),
      decompress: (...payload) => current().decompress(...payload),
    };
    const load = <T>(loading: Promise<T>): Promise<T> => this.cluster?.runtime.load?.(loading) ?? loading;
    Object.assign(runtime, { codec, load });
  }

  follow(cluster: TestCluster | undefined): void {
    if (cluster === this.cluster) return;
    this.cluster = cluster;
    this.#clock.follow(cluster?.clientClock ?? this.#ownClock);
    for (const end of this.#endObservations) end?.();
    const { consumers = [] } = this.client.runtime;
    this.#endObservations = [
      cluster?.runtime.observeWork?.(consumers),
      cluster?.runtime.observeUnsettled?.(() => [...consumers].flatMap((consumer) => consumer.listUnsettled()), ""),
    ];
  }
}

/** Lets a cluster adopt the client that connects to it. Skips a client that already has the runtime of a test. */
export function adopt(owner: object | undefined, cluster: TestCluster, url: string): void {
  const client = owner as Owner | undefined;
  if (cluster.isClosed || client?.runtime?.consumers === undefined || client.runtime.observeWork !== undefined) return;
  adoptions.getOrInsertComputed(client, () => new Adoption(client, url)).follow(cluster);
}

/** Lets a cluster take over the clients of these URLs whose cluster has closed, from now until it closes itself. */
export function offerAdoption(cluster: TestCluster, urls: readonly string[]): void {
  if (cluster.isClosed) return;
  offers = [...offers, { cluster, urls }];
  moveOrphans();
  void cluster.closing.then(() => {
    offers = offers.filter((offer) => offer.cluster !== cluster);
    moveOrphans();
  });
}

/** Returns the latest open cluster whose handlers serve a URL. */
function latestClusterAt(url: string): TestCluster | undefined {
  return offers.findLast(({ urls }) => urls.includes(url))?.cluster;
}

/** Returns whether the cluster of a client has closed, and no other serves its URL yet. */
export function isBetweenClusters(owner: object | undefined): boolean {
  return adoptions.has(owner) && adoptions.get(owner)?.cluster === undefined;
}

function moveOrphans(): void {
  for (const adoption of adoptions.values()) {
    if (adoption.cluster?.isClosed === false) continue;
    const { client, url } = adoption;
    const isClosed = client.health().state === "closed";
    const next = isClosed ? undefined : latestClusterAt(url);
    adoption.follow(next);
    if (isClosed) adoptions.delete(client);
    // Cut the client's backoff short, once the test has given the new handlers to msw.
    else next?.runtime.clock.soon(() => client.reconnect());
  }
}
