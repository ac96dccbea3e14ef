import type { TopicName } from "@pulsewire/protocol";
import { ServerError } from "@pulsewire/protocol";
import { Timeout } from "@pulsewire/runtime";
import type { BrokerUrls } from "../addresses/broker-urls.ts";
import { BrokerError } from "../broker-error.ts";
import type { Bundle } from "./bundle.ts";
import type { BundleOwnership } from "./bundle-ownership.ts";
import type { BundleTransfers } from "./bundle-transfers.ts";
import type { PendingCalls } from "./pending-calls.ts";
import { type UnloadBundleOptions, unloadBundles } from "./unload-bundle.ts";

/** Time after which clients stop waiting for a transfer, in ms, as in Pulsar. One of its brokers may be frozen. */
const TRANSFER_MS_MAX = 30_000;

/** The next owner of a bundle. */
export interface NextOwner {
  readonly urls: BrokerUrls;
  readonly ownership: BundleOwnership;
  readonly calls: PendingCalls;
  readonly topics: { load(topic: TopicName, creation: "never"): Promise<unknown> };
}

export interface TransferBundleOptions {
  from: UnloadBundleOptions & { readonly calls: PendingCalls };
  to: NextOwner;
  transfers: BundleTransfers;
  /**
   * Whether clients stay connected until the next owner has loaded their topic (`loadBalancerMultiPhaseBundleUnload`).
   */
  multiPhase: boolean;
}

/**
 * Moves a bundle to a selected broker, to which its clients then connect without a lookup. Resolves when the next owner
 * owns the bundle and, with `multiPhase`, has loaded its topics. Rejects with `ServiceNotReady` if one of the two brokers
 * crashes or takes too long. The next lookup then finds or assigns the owner.
 */
export async function transferBundle(
  bundle: Bundle,
  { from, to, transfers, multiPhase }: TransferBundleOptions,
): Promise<void> {
  const timeout = new Timeout(transfers.clock, TRANSFER_MS_MAX, () => {
    const message = `Namespace bundle ${bundle.name} did not move to ${to.urls.brokerId} in time`;
    throw new BrokerError(ServerError.ServiceNotReady, message);
  });
  const inTime = <T>(calls: PendingCalls, step: Promise<T>): Promise<T> => timeout.race(calls.answerTo(step));
  const arrived = Promise.withResolvers<void>();
  const loading: Promise<boolean>[] = [];
  const nextOwnerReady = (topic: TopicName): Promise<boolean> => {
    const loaded = arrived.promise
      .then(() => inTime(to.calls, to.topics.load(topic, "never")))
      // After a failure, the clients look up the topic, and get the error if it persists.
      .then(
        () => true,
        () => false,
      );
    loading.push(loaded);
    return loaded;
  };
  const assignedBroker = to.urls;
  const closing = multiPhase ? { assignedBroker, nextOwnerReady } : { assignedBroker };
  try {
    await transfers.run(bundle, to.urls.brokerId, async () => {
      await inTime(from.calls, unloadBundles([bundle], from, closing));
      await inTime(to.calls, to.ownership.acquire(bundle));
    });
  } finally {
    arrived.resolve(undefined);
    await Promise.all(loading);
    timeout.cancel();
  }
}
