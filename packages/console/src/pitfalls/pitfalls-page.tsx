import { parseTopic, shortName } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import type { Cluster } from "../cluster/access/cluster.ts";
import { controlRequest } from "../cluster/access/control.ts";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { topicView, ViewLink } from "../views/view-state.tsx";

interface Pitfall {
  readonly code: string;
  readonly topic: string;
  readonly subscription?: string;
  readonly client: string;
  readonly harm: string;
  readonly remedy: string;
}

/** Time between two requests, and between two requests to a cluster that does not watch, in ms. */
const REFRESH_MS = 2000;
const ABSENT_MS = 60_000;

/** Resolves with `null` if the cluster does not watch for pitfalls. */
async function readPitfalls(cluster: Cluster): Promise<Pitfall[] | null> {
  try {
    return (await controlRequest<Pitfall[] | undefined>(cluster, "GET", "/pitfalls")) ?? null;
  } catch (error) {
    const { status } = error as { status?: number };
    if (status === 404 || status === 409) return null;
    throw error;
  }
}

/** Lists what clients have done that works in a test and hurts in production. */
export function PitfallsPage(): ReactNode {
  const answer = useAnswer(["pitfalls"], readPitfalls, {
    everyMs: (found) => (found === null ? ABSENT_MS : REFRESH_MS),
  });
  return (
    <>
      <header className="head">
        <h1>Pitfalls</h1>
        <span className="soft">What clients do that works in a test and hurts in production.</span>
      </header>
      <Loaded answer={answer} what="The list of pitfalls">
        {(pitfalls) => <PitfallList pitfalls={pitfalls} />}
      </Loaded>
    </>
  );
}

function PitfallList({ pitfalls }: { pitfalls: readonly Pitfall[] | null }): ReactNode {
  if (pitfalls === null) {
    return (
      <Notice title="This cluster does not watch for pitfalls">
        <p>
          Run your application against <code>npx --no-install pulsewire --pitfalls</code>.
        </p>
      </Notice>
    );
  }
  if (pitfalls.length === 0) return <Notice title="No pitfalls so far" />;
  return pitfalls.map((one) => <PitfallCard key={JSON.stringify([one.code, one.topic, one.subscription])} {...one} />);
}

function PitfallCard({ code, topic: name, client, harm, remedy }: Pitfall): ReactNode {
  const topic = parseTopic(name);
  return (
    <section className="card">
      <header>
        <h2>{code}</h2>
      </header>
      <div className="pitfall">
        <p className="soft">
          On {topic === undefined ? name : <ViewLink view={topicView(topic)}>{shortName(topic)}</ViewLink>}, by {client}
        </p>
        <p>{harm}</p>
        <p>
          <strong>Remedy:</strong> {remedy}
        </p>
      </div>
    </section>
  );
}
