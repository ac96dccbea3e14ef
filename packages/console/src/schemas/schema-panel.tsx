import type { StoredSchema } from "@pulsewire/client/admin";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useState } from "react";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { type Question, usePreview } from "../cluster/access/use-preview.ts";
import { type UploadPlan, uploadCommand } from "../cluster/changes/schema-upload.ts";
import { pretty, schemaText } from "../cluster/topics/schema-text.ts";
import { useSchemas } from "../cluster/topics/use-schema.ts";
import { Command, Confirm } from "../ui/confirm.tsx";
import { DialogButton } from "../ui/dialog-button.tsx";
import { download } from "../ui/download.ts";
import { Select } from "../ui/fields.tsx";
import { time } from "../ui/format.ts";
import { JsonEditor, mistakeInJson } from "../ui/json-editor.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { useViewState } from "../views/view-state.tsx";
import { diffLines } from "./line-diff.ts";
import { UploadDialog, uploadQuestion } from "./upload-dialog.tsx";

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
          <Trial topic={topic} latest={versions.at(-1)} />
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
  const choices = versions.map(({ version }) => [`${version}`, `Version ${version}`] as const);
  const lines = earlier === undefined ? undefined : diffLines(earlier, text);
  return (
    <section className="card" aria-label="Versions">
      <header>
        <h2>{schema.type}</h2>
        <Select label="Version" value={`${schema.version}`} onChange={select} choices={choices} />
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
  // The fields follow the latest version until the user changes them.
  const [type = latest?.type ?? "JSON", setType] = useState<string>();
  const [text = pretty(latest?.data ?? JSON.stringify(EXAMPLE)), setText] = useState<string>();
  const hasDefinition = type === "JSON" || type === "AVRO" || !TYPES.includes(type);
  const mistake = hasDefinition ? mistakeInJson(text) : undefined;
  const file = JSON.stringify(
    { type, schema: hasDefinition ? text : "", properties: latest?.properties ?? {} },
    null,
    2,
  );
  const [checked, setChecked] = useState<{ file: string; atMs: number }>();
  const inputs = [file, latest?.version, checked?.atMs];
  const question = mistake ? undefined : uploadQuestion(topic, [new File([file], FILE)], { main: FILE }, inputs);
  const verdict = usePreview(checked?.file === file ? question : undefined);
  return (
    <section className="card" aria-label="Try a new version">
      <header>
        <h2>Try a new version</h2>
        <Select label="Type" value={type} onChange={setType} choices={[...new Set([type, ...TYPES])]} />
      </header>
      <div className="form">
        {hasDefinition && <JsonEditor label="Definition" value={text} mistake={mistake} onChange={setText} />}
        <div className="row">
          <button type="button" className="main" onClick={() => setChecked({ file, atMs: Date.now() })}>
            Check compatibility
          </button>
          <DialogButton dialog={(close) => <RegisterDialog question={question} onClose={close} />}>
            Register…
          </DialogButton>
          <button type="button" disabled={mistake !== undefined} onClick={() => download(FILE, file)}>
            Save as {FILE}
          </button>
        </div>
        {checked?.file === file && <p role="status">{verdict.text}</p>}
        <Command args={uploadCommand(topic, { main: FILE })} />
      </div>
    </section>
  );
}

function RegisterDialog(props: { question: Question<UploadPlan> | undefined; onClose: () => void }): ReactNode {
  const preview = usePreview(props.question);
  return (
    <Confirm title="New version of the schema" preview={preview} verb="Register the schema" onClose={props.onClose} />
  );
}
