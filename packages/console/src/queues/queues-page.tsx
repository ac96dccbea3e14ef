import { counted, formatCount } from "@pulsewire/runtime/units";
import { troublesOf } from "@pulsewire/workbench/queues/queue";
import { parseTopic } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { problemOf } from "../cluster/access/problem.ts";
import { type Task, useAction } from "../cluster/access/use-action.ts";
import { queueIn } from "../cluster/queues/queue-access.ts";
import { type ListedQueue, useLooks } from "../cluster/queues/use-looks.ts";
import { useQueues } from "../cluster/queues/use-queues.ts";
import { useTenants } from "../cluster/topics/use-tenants.ts";
import { useNamespaces } from "../cluster/topics/use-topics.ts";
import { Command } from "../ui/confirm.tsx";
import { CheckField, TextField, useField } from "../ui/fields.tsx";
import { Form } from "../ui/form.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { queuePath, useOpenView, useViewState } from "../views/view-state.tsx";
import { ClockNotice, Unmarked } from "./queue-notices.tsx";
import { QueueTable } from "./queue-table.tsx";

/** All queues of the cluster with the numbers of their jobs. */
export function QueuesPage(): ReactNode {
  return (
    <Loaded answer={useNamespaces()} what="The list of namespaces">
      {() => <Queues />}
    </Loaded>
  );
}

function Queues(): ReactNode {
  const { queues, isComplete, failure } = useQueues();
  const all = useLooks(queues);
  const [search, setSearch] = useViewState("search");
  const [only, setOnly] = useViewState("only");
  const isRefused = useTenants().data?.refusal !== undefined;
  const rows = all.filter(
    ({ queue, look, error }) =>
      queue.name.toLowerCase().includes(search.toLowerCase()) &&
      (only === "" || (look === undefined ? error !== undefined : troublesOf(look).length > 0)),
  );
  return (
    <>
      <header className="head">
        <h1>Queues</h1>
        <span className="soft">{isComplete ? summaryOf(all) : "Loading …"}</span>
        <span className="space" />
        <CheckField isChecked={only !== ""} onChange={(isOn) => setOnly(isOn ? "troubled" : "")}>
          Only those that need attention
        </CheckField>
        <input
          type="search"
          aria-label="Part of the name"
          placeholder="Part of the name"
          value={search}
          onChange={(event) => setSearch(event.target.value)}
        />
      </header>
      <ClockNotice />
      {failure && (
        <Notice title="Some queues cannot be listed" tone="warn">
          <p>{problemOf(failure).message}</p>
        </Notice>
      )}
      {rows.length > 0 && <QueueTable rows={rows} />}
      {rows.length === 0 && all.length > 0 && <Notice title={`Your choice hides ${counted(all.length, "queue")}`} />}
      {all.length === 0 && isComplete && !isRefused && !failure && <NoQueues />}
      {rows.some(({ look }) => look?.isMarked === false) && <Unmarked subject="An unmarked queue" />}
      {(isRefused || failure) && <OpenByName />}
    </>
  );
}

/** Returns a text such as `12 queues · 1 paused · 3 failing`. */
function summaryOf(rows: readonly ListedQueue[]): string {
  const troubles = rows.flatMap(({ look, error }): string[] => (look ? troublesOf(look) : error ? ["unknown"] : []));
  const counts = [...Map.groupBy(troubles.sort(), (trouble) => trouble)].map(
    ([trouble, { length }]) => `${formatCount(length)} ${trouble.replace(/^no /, "without ")}`,
  );
  return [counted(rows.length, "queue"), ...counts].join(" · ");
}

function OpenByName(): ReactNode {
  const name = useField("", (text) => (text !== "" && parseTopic(text) ? undefined : "Enter the name of a queue."));
  const action = useAction();
  const open = useOpenView();
  const queue = parseTopic(name.value.trim());
  const run: Task["run"] = async (cluster) => {
    if (queue === undefined) return;
    await queueIn(cluster, queue).requireQueue();
    open({ path: queuePath(queue) });
  };
  return (
    <section className="card" aria-label="Open a queue">
      <header>
        <h2>Your role may not list all queues. Open yours by its name</h2>
      </header>
      <Form action={action} verb="Open" task={{ run }}>
        <TextField label="Queue" placeholder="mails or acme/shop/mails" {...name} />
      </Form>
    </section>
  );
}

const EXAMPLE = `import { defineQueue, jsonSchema } from "@pulsewire/client";

export const mails = defineQueue("mails", { schema: jsonSchema<{ to: string }>() });`;

function NoQueues(): ReactNode {
  return (
    <Notice title="There are no queues yet">
      <p>A queue gives background jobs to workers, with retries, delays and schedules. Define one in src/topics.ts:</p>
      <pre>{EXAMPLE}</pre>
      <p>Then create it, and it appears here:</p>
      <Command args={["apply", "src/topics.ts"]} />
    </Notice>
  );
}
