import { formatCount } from "@pulsewire/runtime/units";
import { type ReactNode, useState } from "react";
import {
  mergeSegments,
  type ScalableSubscription,
  type Segment,
  splitSegment,
  useScalableTopic,
  useScalableTopics,
} from "../cluster/topics/scalable-topics.ts";
import { useTenants } from "../cluster/topics/use-tenants.ts";
import { OwnTenants } from "../topics/own-tenants.tsx";
import { ActionButton } from "../ui/action-button.tsx";
import { type Column, DataTable } from "../ui/data-table.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { rate } from "../ui/format.ts";
import { Loaded } from "../ui/loaded.tsx";
import { neighboursOf, segmentRows } from "./segment-rows.ts";

const HASHES = 65_536;

/** The scalable topics of Pulsar 5 with their segments. */
export function ScalablePage(): ReactNode {
  const tenants = useTenants().data;
  const needsTenant = tenants?.refusal !== undefined && tenants.names.length === 0;
  return (
    <>
      <header className="head">
        <h1>Scalable topics</h1>
      </header>
      <OwnTenants />
      <Loaded answer={useScalableTopics()} what="The list of scalable topics">
        {(topics) =>
          topics.length === 0 && !needsTenant ? (
            <p className="soft">There are no scalable topics. The first client of Pulsar 5 that uses one creates it.</p>
          ) : (
            topics.map((topic) => <TopicCard key={topic} topic={topic} />)
          )
        }
      </Loaded>
    </>
  );
}

function TopicCard({ topic }: { topic: string }): ReactNode {
  return (
    <section className="card" aria-label={topic}>
      <header>
        <h2>{topic.slice("topic://".length)}</h2>
        <span className="soft">Each segment stores the keys of its range. Gray segments are sealed.</span>
      </header>
      <Loaded answer={useScalableTopic(topic)} what={`The topic ${topic}`}>
        {({ segments, subscriptions }) => (
          <>
            <SegmentTree topic={topic} segments={segments} />
            {subscriptions.length > 0 && (
              <DataTable label="Subscriptions" columns={COLUMNS} rows={subscriptions} keyOf={({ name }) => name} />
            )}
          </>
        )}
      </Loaded>
    </section>
  );
}

const COLUMNS: readonly Column<ScalableSubscription>[] = [
  { title: "Subscription", cell: ({ name }) => name },
  { title: "Type", isExtra: true, cell: ({ type }) => type.toLowerCase() },
  {
    title: "Consumers and their segments",
    cell: ({ consumers }) =>
      consumers.length === 0 ? (
        <span className="soft">none</span>
      ) : (
        consumers
          .map(({ consumerName, segmentIds }) => `${consumerName}: ${segmentIds.join(", ") || "none"}`)
          .join(" · ")
      ),
  },
  { title: "Backlog in entries", isNumber: true, cell: ({ backlog }) => formatCount(backlog) },
];

function SegmentTree({ topic, segments }: { topic: string; segments: readonly Segment[] }): ReactNode {
  const [chosen, setChosen] = useState<Segment>();
  return (
    <div className="segments">
      {segmentRows(segments).map((row) => (
        <div key={row[0]?.id}>
          {row.map((segment) => (
            <button
              key={segment.id}
              type="button"
              disabled={!segment.isActive}
              style={{
                left: `${(100 * segment.start) / HASHES}%`,
                width: `${(100 * (segment.end - segment.start + 1)) / HASHES}%`,
              }}
              title={`Keys with the hashes ${segment.start}–${segment.end}`}
              aria-label={`Segment ${segment.id}${segment.isActive ? "" : ", sealed"}`}
              onClick={() => setChosen(segment)}
            >
              <span>Segment </span>
              {segment.id}
              {segment.isActive && <span className="soft"> · {rate(segment.msgRateIn)}</span>}
            </button>
          ))}
        </div>
      ))}
      {chosen !== undefined && (
        <ChangeDialog topic={topic} segments={segments} segment={chosen} onClose={() => setChosen(undefined)} />
      )}
    </div>
  );
}

interface ChangeDialogProps {
  topic: string;
  segments: readonly Segment[];
  segment: Segment;
  onClose: () => void;
}

function ChangeDialog({ topic, segments, segment, onClose }: ChangeDialogProps): ReactNode {
  return (
    <Dialog title={`Segment ${segment.id}`} onClose={onClose}>
      <p className="effect">Its producers continue with the new segments. The messages of each key stay in order.</p>
      <div className="row">
        <ActionButton isMain onDone={onClose} action={(cluster) => splitSegment(cluster, topic, segment.id)}>
          Split in two
        </ActionButton>
        {neighboursOf(segments, segment).map(({ id }) => (
          <ActionButton key={id} onDone={onClose} action={(cluster) => mergeSegments(cluster, topic, segment.id, id)}>
            Merge with segment {id}
          </ActionButton>
        ))}
      </div>
    </Dialog>
  );
}
