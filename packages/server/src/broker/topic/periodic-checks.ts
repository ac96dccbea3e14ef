import { DEDUPLICATION_CURSOR } from "@pulsewire/protocol/reserved-names";
import type { Clock } from "@pulsewire/runtime";
import { hasLedgersToRelease, type StoredCursor } from "../../managed-ledger/stored-log.ts";
import { deletionTimeMs } from "../policies/effective-policies.ts";
import type { BrokerSettings } from "../settings/broker-settings.ts";
import { inTurns } from "../turns/time-slices.ts";
import { isExpired } from "./housekeeping.ts";
import { ledgerOptionsOf } from "./ledger-options.ts";
import type { PersistentTopic } from "./persistent-topic.ts";
import type { FeatureKind, UnloadedTopic } from "./topic-feature.ts";

type CheckedTopic = Pick<PersistentTopic, "housekeeping" | "features" | "isOpen">;

/** Work that all persistent topics need at a fixed interval. */
export interface PeriodicCheck {
  readonly periodSeconds: number;
  run(topic: CheckedTopic): void | Promise<void>;
  /** Returns whether `run` may change a topic that is not loaded. A wrong `true` only costs a load. */
  isDue(topic: UnloadedTopic): boolean;
}

/** Returns all checks, in an order in which each one can release what the earlier ones no longer need. */
export function periodicChecks(
  clock: Clock,
  settings: BrokerSettings,
  features: readonly FeatureKind[],
): PeriodicCheck[] {
  const forgetSeconds = settings.brokerDeduplicationProducerInactivityTimeoutMinutes * 60;
  const deduplicationOf = ({ log }: UnloadedTopic): StoredCursor | undefined =>
    log.cursors.find(({ name }) => name === DEDUPLICATION_CURSOR);
  return [
    {
      periodSeconds: Math.min(
        settings.brokerDeduplicationSnapshotFrequencyInSeconds,
        settings.brokerDeduplicationSnapshotIntervalSeconds,
      ),
      run: (topic) => topic.housekeeping.takeSnapshot(),
      isDue: (topic) => (deduplicationOf(topic)?.backlogEntries ?? 0) > 0,
    },
    {
      periodSeconds: Math.min(forgetSeconds / 3, 600),
      run: (topic) => topic.housekeeping.forgetProducers(),
      isDue: (topic) => topic.unusedMs >= forgetSeconds * 1000 && deduplicationOf(topic)?.hasProperties === true,
    },
    {
      periodSeconds: settings.subscriptionExpiryCheckIntervalInMinutes * 60,
      run: (topic) => topic.housekeeping.expireSubscriptions(),
      isDue: ({ policies, subscriptions, unusedMs }) => {
        const limitMs = policies.subscriptionExpirationMinutes * 60_000;
        return (
          limitMs > 0 &&
          unusedMs >= limitMs &&
          subscriptions.some((cursor) => isExpired(cursor, deletionTimeMs(policies, clock) - limitMs))
        );
      },
    },
    {
      periodSeconds: settings.messageExpiryCheckIntervalInMinutes * 60,
      run: (topic) => topic.housekeeping.expireMessages(),
      isDue: ({ policies: { messageTtlSeconds: seconds }, backlogAgeMs }) =>
        seconds > 0 && backlogAgeMs >= seconds * 1000,
    },
    ...features.flatMap(
      ({ type, checkPeriodSeconds: periodSeconds, isCheckDue: isDue = () => false }): PeriodicCheck[] =>
        periodSeconds === undefined
          ? []
          : [{ periodSeconds, run: (topic) => topic.features.get(type)?.check?.(), isDue }],
    ),
    {
      periodSeconds: settings.retentionCheckIntervalInSeconds,
      run: (topic) => topic.housekeeping.trimLedgers(),
      isDue: ({ log, policies }) =>
        !log.isComplete || hasLedgersToRelease(log, ledgerOptionsOf(settings, policies), clock.now()),
    },
  ];
}

/** Runs a check, and reports its failure unless the topic has closed. Never rejects. */
export async function runCheck(
  check: PeriodicCheck,
  topic: CheckedTopic,
  onError: (error: unknown) => void,
): Promise<void> {
  try {
    await check.run(topic);
  } catch (error) {
    if (topic.isOpen) onError(error);
  }
}

export interface PeriodicCheckOptions {
  clock: Clock;
  checks: readonly PeriodicCheck[];
  /** Returns the loaded topics. */
  topics: () => Iterable<CheckedTopic>;
  /** Called if the check of a topic fails. */
  onError: (error: unknown) => void;
}

/** Starts all periodic checks. Returns one disposable for each check, which stops that check. */
export function startPeriodicChecks({ clock, checks, topics, onError }: PeriodicCheckOptions): Disposable[] {
  return checks.map((check) => {
    let running = false;
    const ticker = clock.setTicker(check.periodSeconds * 1000, () => {
      if (running) return;
      running = true;
      // Do not wait for a topic, so that a slow one does not delay the others.
      inTurns(clock, topics(), (topic) => void runCheck(check, topic, onError))
        .catch(onError)
        .finally(() => {
          running = false;
        });
    });
    return { [Symbol.dispose]: () => ticker.cancel() };
  });
}
