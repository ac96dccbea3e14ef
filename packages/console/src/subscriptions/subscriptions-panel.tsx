import type { ConsumerStats, PublisherStats, SubscriptionStats } from "@pulsewire/client/admin";
import { counted, formatCount, formatDuration } from "@pulsewire/runtime/units";
import { isCompacted, readersIn, subscriptionsIn } from "@pulsewire/workbench/topics/subscriptions";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, Suspense } from "react";
import { useWaitingAge } from "../cluster/subscriptions/use-waiting-age.ts";
import { currentRate } from "../cluster/topics/history.ts";
import { consumerKey, type TopicSample, useTopic } from "../cluster/topics/use-topic.ts";
import { type Column, DataTable } from "../ui/data-table.tsx";
import { DialogButton } from "../ui/dialog-button.tsx";
import { ENTRY_HELP, entryCount, rate } from "../ui/format.ts";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { useFeatures } from "../views/page.ts";
import { DroppedDelays, delayedText } from "./delayed-entries.tsx";
import { LetterLinks } from "./letter-links.tsx";
import { NewSubscriptionDialog } from "./new-subscription-dialog.tsx";
import { SubscriptionActions } from "./subscription-actions.tsx";

/** The subscriptions of a topic with their consumers, and the producers. */
export function SubscriptionsPanel({ topic }: { topic: TopicRef }): ReactNode {
  return (
    <Loaded answer={useTopic(topic)} what={`The topic ${topic.localName}`}>
      {({ stats, history, partitions }) => (
        <>
          {topic.isPersistent && (
            <div className="actions">
              <DialogButton
                dialog={(close) => (
                  <NewSubscriptionDialog topic={topic} taken={Object.keys(stats.subscriptions)} onClose={close} />
                )}
              >
                New subscription…
              </DialogButton>
            </div>
          )}
          {subscriptionsIn(stats).size === 0 && (
            <Notice title="This topic has no subscriptions">
              <p>Without a subscription, the cluster deletes messages unless a retention or compaction keeps them.</p>
            </Notice>
          )}
          {[...subscriptionsIn(stats)].map(([name, subscription]) => (
            <SubscriptionCard
              key={name}
              topic={topic}
              name={name}
              subscription={subscription}
              history={history}
              partitions={partitions}
            />
          ))}
          <Producers producers={stats.publishers} />
          <p className="soft">
            {readersIn(stats) > 0 && `${counted(readersIn(stats), "reader")} connected. `}
            {isCompacted(stats) && "Compaction keeps the latest value of each key."}
          </p>
        </>
      )}
    </Loaded>
  );
}

interface SubscriptionCardProps {
  topic: TopicRef;
  name: string;
  subscription: SubscriptionStats;
  history: readonly TopicSample[];
  partitions: number;
}

function SubscriptionCard({ topic, name, subscription, history, partitions }: SubscriptionCardProps): ReactNode {
  const { subscriptionSections } = useFeatures();
  const { consumers, msgBacklog, type } = subscription;
  return (
    <section className="card" aria-label={`Subscription ${name}`}>
      <header>
        <h2>{name}</h2>
        {type !== "None" && <span className="pill">{type}</span>}
        <span className="soft">
          {consumers.length === 0 ? "no consumers" : counted(consumers.length, "consumer")} ·{" "}
          <span className={msgBacklog > 0 ? "warn" : ""} title={ENTRY_HELP}>
            {entryCount(msgBacklog)} behind
          </span>
          {msgBacklog > 0 && <WaitingAge topic={topic} partitions={partitions} name={name} />}
          {delayedText(subscription)}
        </span>
        <span className="space" />
        {topic.isPersistent && (
          <div className="row">
            <SubscriptionActions
              topic={topic}
              partitions={partitions}
              subscription={name}
              hasBacklog={msgBacklog > 0}
              hasConsumers={consumers.length > 0}
            />
          </div>
        )}
      </header>
      <DroppedDelays topic={topic} stats={subscription} />
      <LetterLinks topic={topic} subscription={name} />
      <Suspense>
        {subscriptionSections.map(({ id, Content }) => (
          <Content key={id} topic={topic} subscription={name} />
        ))}
      </Suspense>
      {consumers.length > 0 && (
        <DataTable
          label={`Consumers of ${name}`}
          columns={consumerColumns(name, history, subscription)}
          rows={consumers}
          keyOf={(consumer) => `${consumer.consumerName} ${consumer.address}`}
        />
      )}
    </section>
  );
}

function WaitingAge({
  topic,
  partitions,
  name,
}: Pick<SubscriptionCardProps, "topic" | "partitions" | "name">): ReactNode {
  const ageMs = useWaitingAge(topic, partitions, name);
  return ageMs !== undefined && ` · the oldest is ${formatDuration(ageMs - (ageMs % 1000))} old`;
}

function consumerColumns(
  subscription: string,
  history: readonly TopicSample[],
  { activeConsumerName, type }: SubscriptionStats,
): Column<ConsumerStats>[] {
  const isWaiting = ({ consumerName }: ConsumerStats): boolean =>
    type === "Failover" && activeConsumerName !== undefined && consumerName !== activeConsumerName;
  return [
    {
      title: "Consumer",
      cell: (consumer) => (
        <span className="mono" title={`${consumer.address} · ${consumer.clientVersion}`}>
          {consumer.consumerName || "without a name"}
          {isWaiting(consumer) && <span className="soft"> waits for its turn</span>}
        </span>
      ),
    },
    {
      title: "Delivered",
      isNumber: true,
      cell: ({ consumerName }) => {
        const key = consumerKey(subscription, consumerName);
        return rate(currentRate(history, ({ deliveredTo }) => deliveredTo[key] ?? 0));
      },
    },
    {
      title: "Unacknowledged",
      isNumber: true,
      // Brokers count them only for the shared types.
      cell: ({ unackedMessages, blockedConsumerOnUnackedMsgs }) => (
        <span className={blockedConsumerOnUnackedMsgs ? "warn" : ""}>
          {type === "Exclusive" || type === "Failover" ? "–" : formatCount(unackedMessages)}
        </span>
      ),
    },
    {
      title: "Free permits",
      isNumber: true,
      isExtra: true,
      cell: ({ availablePermits }) => formatCount(availablePermits),
    },
    { title: "Connected", isNumber: true, isExtra: true, cell: ({ connectedSince }) => since(connectedSince) },
  ];
}

function since(text: string | undefined): string {
  const ms = Date.now() - Date.parse(text ?? "");
  return Number.isNaN(ms) ? "–" : `${formatDuration(Math.max(1000, ms)).replace(/ (\d+) s$/, "")} ago`;
}

function Producers({ producers }: { producers: readonly PublisherStats[] }): ReactNode {
  if (producers.length === 0) return null;
  return (
    <section className="card" aria-label="Producers">
      <header>
        <h2>Producers</h2>
        <span className="soft">{counted(producers.length, "producer")} connected</span>
      </header>
      <DataTable
        label="Producers"
        columns={PRODUCER_COLUMNS}
        rows={producers}
        keyOf={(producer) => `${producer.producerName} ${producer.address} ${producer.producerId}`}
      />
    </section>
  );
}

const PRODUCER_COLUMNS: readonly Column<PublisherStats>[] = [
  { title: "Producer", cell: ({ producerName }) => <span className="mono">{producerName || "without a name"}</span> },
  { title: "Client", isExtra: true, cell: ({ clientVersion }) => clientVersion ?? "–" },
  { title: "Address", isExtra: true, cell: ({ address }) => <span className="mono">{address ?? "–"}</span> },
  { title: "Connected", isNumber: true, cell: ({ connectedSince }) => since(connectedSince) },
];
