import type { StoredSchema } from "@pulsewire/client/admin";
import { counted, formatCount } from "@pulsewire/runtime/units";
import { fromJsonLines, importLines, type NumberedLine } from "@pulsewire/workbench/messages/import-lines";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useId, useState } from "react";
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
  const [file, setFile] = useState<{ messages?: NumberedLine[]; unknown?: Set<string>; mistake?: string }>({});
  const { messages, unknown, mistake } = file;
  const read = async (chosen: File | undefined): Promise<void> => {
    setFile({});
    if (chosen === undefined) return;
    try {
      const [bytes, names] = [await chosen.bytes(), new Set<string>()];
      setFile({ messages: fromJsonLines(bytes, chosen.name, (name) => names.add(name)), unknown: names });
    } catch (error) {
      setFile({ mistake: (error as Error).message });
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
        {unknown?.size ? (
          <p className="warn">These members are ignored: {[...unknown].slice(0, 20).join(", ")}</p>
        ) : null}
        {schema !== undefined && schema.version > 0 && messages?.some(isBare) && (
          <p className="warn">
            Payloads without a schema are sent as version {schema.version}. Import only payloads of this version.
          </p>
        )}
      </Form>
    </section>
  );
}
