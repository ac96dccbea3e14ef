import type { StoredSchema } from "@pulsewire/client/admin";
import { parseJson } from "@pulsewire/schemas";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useState } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { uploadCommand } from "../cluster/changes/schema-upload.ts";
import { pretty, schemaText } from "../cluster/topics/schema-text.ts";
import { useSchemas } from "../cluster/topics/use-schema.ts";
import { ActionButton } from "../ui/action-button.tsx";
import { Command } from "../ui/confirm.tsx";
import { DialogButton } from "../ui/dialog-button.tsx";
import { download } from "../ui/download.ts";
import { time } from "../ui/format.ts";
import { JsonEditor } from "../ui/json-editor.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { useViewState } from "../views/view-state.tsx";
import { diffLines } from "./line-diff.ts";
import { UploadDialog } from "./upload-dialog.tsx";

/** The versions of a topic's schema with their differences, and a trial of the next one. */
export function SchemaPanel({ topic }: { topic: TopicRef }): ReactNode {
  return (
    <Loaded answer={useSchemas(topic)} what="The schema of the topic">
      {(versions) => (
        <>
          <div className="actions">
            <DialogButton dialog={(close) => <UploadDialog topic={topic} onClose={close} />}>
              Upload a file…
            </DialogButton>
          </div>
          {versions.length === 0 ? (
            <Notice title="This topic has no schema">
              <p>The first producer or consumer with a schema registers it. You can also register one here.</p>
            </Notice>
          ) : (
            <Versions versions={versions} />
          )}
          <Trial key={versions.length} topic={topic} latest={versions.at(-1)} />
        </>
      )}
    </Loaded>
  );
}

function Versions({ versions }: { versions: readonly StoredSchema[] }): ReactNode {
  const [selected, select] = useViewState("version");
  const found = versions.findIndex(({ version }) => String(version) === selected);
  const index = found < 0 ? versions.length - 1 : found;
  const schema = versions[index] as StoredSchema;
  const before = versions[index - 1];
  const shown = before === undefined ? [schema] : [schema, before];
  const texts = useAnswer(["schema texts", shown], () => Promise.all(shown.map(schemaText)));
  const [text = pretty(schema.data), earlier] = texts.data ?? [];
  const lines = earlier === undefined ? undefined : diffLines(earlier, text);
  return (
    <section className="card" aria-label="Versions">
      <header>
        <h2>{schema.type}</h2>
        <select aria-label="Version" value={schema.version} onChange={({ target }) => select(target.value)}>
          {versions.map(({ version }) => (
            <option key={version} value={version}>
              Version {version}
            </option>
          ))}
        </select>
        <span className="soft">
          registered {time(schema.timestamp).slice(0, 19)}
          {before !== undefined && `, compared with version ${before.version}`}
        </span>
      </header>
      {text === "" ? (
        <p className="form soft">Values of this type need no definition.</p>
      ) : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard must be able to scroll it.
        <pre className="diff" tabIndex={0}>
          {lines === undefined
            ? text
            : lines.map(({ kind, text }, line) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: The lines of two versions do not change.
                <span key={line} className={kind}>
                  {`${kind === "added" ? "+ " : kind === "removed" ? "− " : "  "}${text}\n`}
                </span>
              ))}
        </pre>
      )}
    </section>
  );
}

const TYPES = ["JSON", "AVRO", "STRING", "INT32", "INT64", "DOUBLE", "BOOLEAN", "BYTES"];

const FILE = "schema.json";

const EXAMPLE = { type: "record", name: "Order", fields: [{ name: "id", type: "string" }] };

/** Tries whether the cluster accepts a schema as the next version, and registers it. */
function Trial({ topic, latest }: { topic: TopicRef; latest: StoredSchema | undefined }): ReactNode {
  const { admin } = useCluster();
  const [type, setType] = useState(latest?.type ?? "JSON");
  const [text, setText] = useState(() =>
    latest === undefined ? JSON.stringify(EXAMPLE, null, 2) : pretty(latest.data),
  );
  const [result, setResult] = useState<string>();
  const hasDefinition = type === "JSON" || type === "AVRO" || !TYPES.includes(type);
  const payload = (): { type: string; schema: string; properties: Readonly<Record<string, string>> } => {
    if (hasDefinition) parseJson(text);
    return { type, schema: hasDefinition ? text : "", properties: latest?.properties ?? {} };
  };
  const attempt = async (): Promise<void> => {
    setResult(undefined);
    const isCompatible = await admin.schemas.isCompatible(topic.name, payload());
    setResult(
      isCompatible ? "Compatible: the cluster accepts this version." : "Not compatible with the earlier versions.",
    );
  };
  const register = async (): Promise<void> => {
    setResult(undefined);
    setResult(`Registered as version ${await admin.schemas.post(topic.name, payload())}.`);
  };
  return (
    <section className="card" aria-label="Try a new version">
      <header>
        <h2>Try a new version</h2>
        <select aria-label="Type" value={type} onChange={({ target }) => setType(target.value)}>
          {[...new Set([type, ...TYPES])].map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </header>
      <div className="form">
        {hasDefinition && <JsonEditor label="Definition" value={text} onChange={setText} />}
        <div className="row">
          <ActionButton isMain action={attempt}>
            Check compatibility
          </ActionButton>
          <ActionButton action={register}>Register</ActionButton>
          <ActionButton action={async () => download(FILE, JSON.stringify(payload(), null, 2))}>
            Save as {FILE}
          </ActionButton>
          <span role="status">{result}</span>
        </div>
        <Command args={uploadCommand(topic, { main: FILE })} />
      </div>
    </section>
  );
}
