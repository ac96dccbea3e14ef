import { ifExists } from "@pulsewire/workbench/admin/requests";
import { type ReactNode, useState } from "react";
import type { Cluster } from "../cluster/access/cluster.ts";
import { controlRequest } from "../cluster/access/control.ts";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { ActionButton } from "../ui/action-button.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";

interface Lab {
  readonly name: string;
  readonly title: string;
  readonly summary: string;
}

/** What happened in a lab. */
interface LabRun {
  readonly passed: boolean;
  readonly steps: readonly string[];
  /** The metrics as SVG. */
  readonly graph: string;
}

/** Resolves with the labs of the server. A gateway and other clusters have none. */
async function readLabs(cluster: Cluster): Promise<Lab[]> {
  return (await ifExists(controlRequest<Lab[]>(cluster, "GET", "/labs"))) ?? [];
}

/** Shows failures of a cluster step by step. Each lab runs on a cluster of its own. */
export function LabsPage(): ReactNode {
  const answer = useAnswer(["labs"], readLabs);
  return (
    <>
      <header className="head">
        <h1>Labs</h1>
        <span className="soft">See how a cluster fails, on a cluster of its own.</span>
      </header>
      <Loaded answer={answer} what="The list of labs">
        {(labs) =>
          labs.length === 0 ? (
            <Notice title="This server cannot run labs">
              <p>
                Start it with <code>npx --no-install pulsewire</code>, or run{" "}
                <code>npx --no-install pulsewire lab</code> in a terminal.
              </p>
            </Notice>
          ) : (
            labs.map((lab) => <LabCard key={lab.name} lab={lab} />)
          )
        }
      </Loaded>
    </>
  );
}

function LabCard({ lab: { name, title, summary } }: { lab: Lab }): ReactNode {
  const [run, setRun] = useState<LabRun>();
  const start = async (cluster: Cluster): Promise<void> =>
    setRun(await controlRequest<LabRun>(cluster, "POST", `/labs/${name}`));
  return (
    <section className="card" aria-label={title}>
      <header>
        <h2>{title}</h2>
        <span className="space" />
        <ActionButton action={start}>
          Run<span className="hidden"> {title}</span>
        </ActionButton>
      </header>
      <div className="lab">
        <p className="soft">{summary}</p>
        {run !== undefined && (
          <>
            <p role="status">{run.passed ? "The outcome is as expected." : "The outcome is not as expected."}</p>
            <img src={`data:image/svg+xml,${encodeURIComponent(run.graph)}`} alt={`Metrics of the lab ${title}`} />
            <ol>
              {run.steps.map((step) => (
                <li key={step}>
                  <pre>{step}</pre>
                </li>
              ))}
            </ol>
          </>
        )}
      </div>
    </section>
  );
}
