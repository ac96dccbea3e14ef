import type { StoredSchema } from "@pulsewire/client/admin";
import { counted, formatCount } from "@pulsewire/runtime/units";
import { checkLines, fromJsonLines, importLines, type NumberedLine } from "@pulsewire/workbench/messages/import-lines";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useId, useRef, useState } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { type Task, useAction } from "../cluster/access/use-action.ts";
import { FileInput } from "../ui/fields.tsx";
import { Form } from "../ui/form.tsx";

function isBare({ line }: NumberedLine): boolean {
  return line.data !== undefined && line.schema === undefined;
}

/** Sends the messages in a file, such as one that the console has exported. */
export function ImportCard({ topic, schema }: { topic: TopicRef; schema: StoredSchema | undefined }): ReactNode {
  const id = useId();
  const action = useAction();
  const cluster = useCluster();
  const [file, setFile] = useState<{ messages?: NumberedLine[]; warnings?: string[]; mistake?: string }>({});
  const { messages, warnings, mistake } = file;
  const latest = useRef<File>(undefined);
  const read = async (chosen: File | undefined): Promise<void> => {
    latest.current = chosen;
    action.dismiss();
    setFile({});
    if (chosen === undefined) return;
    try {
      const names = new Set<string>();
      const lines = fromJsonLines(await chosen.bytes(), chosen.name, (name) => names.add(name));
      const notes = await checkLines(cluster, topic, lines);
      if (names.size > 0) notes.push(`These members are ignored: ${[...names].slice(0, 20).join(", ")}`);
      if (latest.current === chosen) setFile({ messages: lines, warnings: notes });
    } catch (error) {
      if (latest.current === chosen) setFile({ mistake: (error as Error).message });
    }
  };
  const total = counted(messages?.length ?? 0, "message");
  const run: Task["run"] = async (cluster, signal, report) => {
    const onProgress = (sent: number): void => report(`Sent ${formatCount(sent)} of ${total}.`);
    const sending = importLines(cluster, topic, messages ?? [], { signal, onProgress });
    // After a failure, a second click would send the first lines again.
    const { sent, notices } = await sending.finally(() => setFile({}));
    report([`${counted(sent, "message")} sent.`, ...notices].join(" "));
  };
  return (
    <section className="card" aria-label="Import messages">
      <header>
        <h2>Import messages</h2>
        <label className="soft" htmlFor={id}>
          A file with JSON lines, such as {'{"key":"a","value":{"quantity":1}}'}
        </label>
      </header>
      <Form
        action={action}
        title={`Import into ${topic.localName}`}
        verb={messages ? `Send ${total}` : "Import"}
        task={messages && { run, canStop: true }}
      >
        <FileInput
          id={id}
          accept=".jsonl,.ndjson,.json"
          disabled={action.run?.state === "running"}
          onChange={([chosen]) => void read(chosen)}
        />
        {mistake !== undefined && <p className="bad">{mistake}</p>}
        {warnings?.length ? <p className="warn">{warnings.join(" ")}</p> : null}
        {schema !== undefined && schema.version > 0 && messages?.some(isBare) && (
          <p className="warn">
            Payloads without a schema are sent as version {schema.version}. Import only payloads of this version.
          </p>
        )}
      </Form>
    </section>
  );
}
