import type { StoredSchema } from "@pulsewire/client/admin";
import { encodeAvro, indentedJson, type Json, parseWrittenJson } from "@pulsewire/schemas";
import {
  copyOf,
  definitionOf,
  editableText,
  encodeText,
  type OutgoingMessage,
} from "@pulsewire/workbench/messages/outgoing";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { type ReactNode, useId, useMemo, useState } from "react";
import { ActionButton } from "../ui/action-button.tsx";
import { JsonEditor } from "../ui/json-editor.tsx";
import { useViewState } from "../views/view-state.tsx";
import { firstValue } from "./first-value.ts";
import { Labelled, ValueForm } from "./value-form.tsx";

export interface MessageFormProps {
  schema: StoredSchema | null;
  copy: SeenMessage | null;
  /** Shown above the fields. */
  note?: ReactNode;
  /** Sends the message, given what differs from `copy`. Resolves with the confirmation to show. */
  send: (changes: Partial<OutgoingMessage>) => Promise<ReactNode>;
  /** Whether the form is used up after one message. Default false. */
  sendsOnce?: boolean;
}

/** What the person has written. */
interface Draft {
  readonly text: string;
  readonly key: string;
  readonly properties: string;
  readonly delaySeconds: string;
}

function draftOf(schema: StoredSchema | null, copy: SeenMessage | null): Draft {
  const definition = definitionOf(schema);
  const empty = definition === undefined ? "" : indentedJson(firstValue(definition));
  const text = copy === null ? empty : editableText(copy);
  const properties = Object.entries(copy?.properties ?? {}).map(([name, value]) => `${name}=${value}`);
  return { text, key: copy?.key ?? "", properties: properties.join("\n"), delaySeconds: "" };
}

/** Parses lines such as `region=eu`. */
function propertiesIn(text: string): Record<string, string> {
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  return Object.fromEntries(
    lines.map((line) => {
      const at = line.indexOf("=");
      if (at <= 0) throw new TypeError(`Write a property as name=value, not ${JSON.stringify(line)}`);
      return [line.slice(0, at).trim(), line.slice(at + 1)];
    }),
  );
}

/** The fields of a new message, or of a copy to change. */
export function MessageForm({ schema, copy, note, send, sendsOnce = false }: MessageFormProps): ReactNode {
  const [draft, setDraft] = useState(() => draftOf(schema, copy));
  const [mode] = useViewState("edit", "fields");
  const [confirmation, setConfirmation] = useState<ReactNode>();
  const change = (part: Partial<Draft>): void => setDraft((before) => ({ ...before, ...part }));
  const [original] = useState(draft);
  // Bytes cannot be edited, so the copy has the same ones.
  const isBinary = copy !== null && (copy.content.kind === "bytes" || copy.content.kind === "encrypted");
  const submit = async (): Promise<void> => {
    setConfirmation(undefined);
    const same = copy === null ? undefined : copyOf(copy);
    const isSame = (field: keyof Draft): boolean => same !== undefined && draft[field] === original[field];
    // The fields ask for hexadecimal, so a typing error there must not pass as bytes in Avro's standard JSON.
    const type = mode !== "json" && schema?.type === "AVRO" ? definitionOf(schema) : undefined;
    const edited = async (): Promise<OutgoingMessage> => ({
      data: type === undefined ? await encodeText(schema, draft.text) : encodeAvro(type, parseWrittenJson(draft.text)),
      schema: same?.schema ?? undefined,
    });
    const changes = {
      ...(isSame("text") ? {} : await edited()),
      ...(isSame("key") ? {} : { key: draft.key === "" ? undefined : draft.key }),
      ...(isSame("properties") ? {} : { properties: propertiesIn(draft.properties) }),
      deliverAfterMs: Number(draft.delaySeconds) * 1000,
    };
    setConfirmation(await send(changes));
  };
  return (
    <section className="card" aria-label="Send a message">
      <header>
        <h2>{copy === null ? "Send a message" : `Edit and resend ${copy.id}`}</h2>
        {schema !== null && <span className="pill">{`${schema.type} schema, version ${schema.version}`}</span>}
      </header>
      <div className="form">
        {note}
        {isBinary ? (
          <p className="soft">
            {copy.content.kind === "encrypted"
              ? "The value is encrypted, so the console cannot send it."
              : `The value has ${copy.data.length} bytes that are not a text. They are sent unchanged.`}
          </p>
        ) : (
          <ValueEditor schema={schema} text={draft.text} onChange={(text) => change({ text })} />
        )}
        <Metadata draft={draft} change={change} />
        <div className="row">
          <ActionButton isMain isDisabled={sendsOnce && confirmation !== undefined} action={submit}>
            Send message
          </ActionButton>
          {confirmation !== undefined && <span role="status">{confirmation}</span>}
        </div>
      </div>
    </section>
  );
}

function Metadata({ draft, change }: { draft: Draft; change: (part: Partial<Draft>) => void }): ReactNode {
  const id = useId();
  return (
    <div className="columns">
      <div className="field">
        <label htmlFor={`${id}k`}>Key</label>
        <input id={`${id}k`} value={draft.key} onChange={({ target }) => change({ key: target.value })} />
      </div>
      <div className="field">
        <label htmlFor={`${id}d`}>Deliver after, in seconds</label>
        <input
          id={`${id}d`}
          type="number"
          min={0}
          placeholder="0"
          value={draft.delaySeconds}
          onChange={({ target }) => change({ delaySeconds: target.value })}
        />
      </div>
      <div className="field">
        <label htmlFor={`${id}p`}>Properties, one in each line</label>
        <textarea
          id={`${id}p`}
          className="mono"
          rows={2}
          placeholder="region=eu"
          value={draft.properties}
          onChange={({ target }) => change({ properties: target.value })}
        />
      </div>
    </div>
  );
}

interface ValueEditorProps {
  schema: StoredSchema | null;
  text: string;
  onChange: (text: string) => void;
}

const PROTOBUF_HINT =
  'JSON with the fields in the tab Schema. Bytes are base64, enums are names, and a Timestamp is "2026-11-30T10:15:30Z".';

/** The fields of a value, or its text. Both change the same text. */
function ValueEditor({ schema, text, onChange }: ValueEditorProps): ReactNode {
  const [mode, setMode] = useViewState("edit", "fields");
  const id = useId();
  const definition = useMemo(() => definitionOf(schema), [schema]);
  if (definition === undefined) {
    return (
      <Labelled label="Value" hint={schema?.type === "PROTOBUF_NATIVE" ? PROTOBUF_HINT : undefined}>
        {(control) => (
          <textarea
            {...control}
            className="mono"
            rows={5}
            value={text}
            onChange={({ target }) => onChange(target.value)}
          />
        )}
      </Labelled>
    );
  }
  const value = parsed(text);
  return (
    <div>
      <fieldset className="switch">
        <legend className="hidden">Edit the value as</legend>
        {["fields", "json"].map((name) => (
          <label key={name}>
            <input type="radio" name={id} checked={mode === name} onChange={() => setMode(name)} />
            {name === "json" ? "JSON" : "Fields"}
          </label>
        ))}
      </fieldset>
      {mode === "json" ? (
        <JsonEditor label="Value" value={text} onChange={onChange} />
      ) : value === undefined ? (
        <p className="bad">The value is not valid JSON. Correct it there.</p>
      ) : (
        <div className="columns">
          <ValueForm
            type={definition}
            isAvro={schema?.type === "AVRO"}
            label=""
            value={value.json}
            onChange={(next) => onChange(indentedJson(next))}
          />
        </div>
      )}
    </div>
  );
}

function parsed(text: string): { json: Json } | undefined {
  try {
    return { json: parseWrittenJson(text) };
  } catch {
    return undefined;
  }
}
