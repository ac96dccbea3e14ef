import type { StoredSchema } from "@pulsewire/client/admin";
import { type AvroType, dialectOfDefinition, indentedJson, parseWrittenJson } from "@pulsewire/schemas";
import { type ReactNode, useRef } from "react";
import { CheckField, TextField } from "../ui/fields.tsx";
import { JsonEditor, mistakeInJson } from "../ui/json-editor.tsx";
import { type Edited, fittedTo, parsedValue } from "./typed-value.ts";
import { ValueForm } from "./value-form.tsx";

/** A value as the user has written it: as one text, or in fields. */
export type Draft = { readonly text: string } | { readonly fields: Edited };

/** Returns the text of a value. Throws if a field has a mistake. */
export function writtenText(draft: Draft): string {
  return "text" in draft ? draft.text : indentedJson(parsedValue(draft.fields));
}

/** Returns a draft for a new version of the schema. A text that is no JSON stays as it is. */
export function fittedDraft(type: AvroType, draft: Draft): Draft {
  if ("fields" in draft) return { fields: fittedTo(type, draft.fields) };
  const text = draft.text || "{}";
  return mistakeInJson(text) === undefined ? { fields: fittedTo(type, parseWrittenJson(text)) } : draft;
}

interface ValueEditorProps {
  schema: StoredSchema | null;
  definition: AvroType | undefined;
  draft: Draft;
  onChange: (draft: Draft) => void;
  mode: string;
  setMode: (mode: string) => void;
  /** Why the schema has rejected the draft. */
  misfit: string | undefined;
}

const PROTOBUF_HINT =
  'JSON with the fields in the tab Schema. Bytes are base64, enums are names, and a Timestamp is "2026-11-30T10:15:30Z".';

/** The fields of a value, or its text. */
export function ValueEditor(props: ValueEditorProps): ReactNode {
  const { schema, definition, draft, onChange, mode, setMode, misfit } = props;
  const frame = useRef<HTMLFieldSetElement>(null);
  const setText = (text: string): void => onChange({ text });
  if (definition === undefined) {
    const hint = schema?.type === "PROTOBUF_NATIVE" ? PROTOBUF_HINT : undefined;
    return (
      <TextField label="Value" hint={hint} mistake={misfit} rows={5} value={writtenText(draft)} onChange={setText} />
    );
  }
  const showJson = (): void => {
    if ("fields" in draft && !frame.current?.form?.reportValidity()) return;
    setText(writtenText(draft));
    setMode("json");
  };
  const editJson = (text: string): void => {
    setText(text);
    if (mode !== "json") setMode("json");
  };
  const mistake = "text" in draft ? mistakeInJson(draft.text) : undefined;
  const isJson = "text" in draft && (mode === "json" || mistake !== undefined);
  return (
    <>
      <fieldset ref={frame} className="plain row" aria-label="Edit the value as">
        <CheckField group="mode" isChecked={!isJson} onChange={() => mistake === undefined && setMode("fields")}>
          Fields
        </CheckField>
        <CheckField group="mode" isChecked={isJson} onChange={showJson}>
          JSON
        </CheckField>
      </fieldset>
      {isJson ? (
        <JsonEditor label="Value" value={draft.text} mistake={mistake ?? misfit} onChange={editJson} />
      ) : (
        <div className="columns">
          <ValueForm
            type={definition}
            format={schema?.type === "JSON" ? dialectOfDefinition(schema.data, schema.properties) : "avro"}
            label=""
            value={"text" in draft ? parseWrittenJson(draft.text) : draft.fields}
            onChange={(fields) => onChange({ fields })}
          />
        </div>
      )}
      {!isJson && misfit && <small className="bad">{misfit}</small>}
    </>
  );
}
