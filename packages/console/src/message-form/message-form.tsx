import type { StoredSchema } from "@pulsewire/client/admin";
import { encodeAvro, indentedJson, parseWrittenJson } from "@pulsewire/schemas";
import {
  copyOf,
  definitionOf,
  editableText,
  encodeText,
  type OutgoingMessage,
} from "@pulsewire/workbench/messages/outgoing";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { parseSeconds } from "@pulsewire/workbench/times";
import { type ReactNode, useMemo, useState } from "react";
import type { Cluster } from "../cluster/access/cluster.ts";
import { type Task, useAction } from "../cluster/access/use-action.ts";
import { TextField, useField } from "../ui/fields.tsx";
import { OpenedHeading } from "../ui/focus.tsx";
import { Form } from "../ui/form.tsx";
import { useViewState } from "../views/view-state.tsx";
import { firstValue } from "./first-value.ts";
import { useProperties } from "./property-rows.tsx";
import { type Draft, fittedDraft, ValueEditor, writtenText } from "./value-editor.tsx";

/** Sends a message, given what differs from the copied one. Resolves with the confirmation to show. */
export type Send = (cluster: Cluster, changes: Partial<OutgoingMessage>) => Promise<ReactNode>;

export interface MessageFormProps {
  schema: StoredSchema | null;
  copy: SeenMessage | null;
  /** Shown above the fields. */
  note?: ReactNode;
  /** Undefined while the message cannot be sent. */
  send: Send | undefined;
  /** Whether the form is used up after one message. Default false. */
  sendsOnce?: boolean;
  /** For a form that the user has opened on another page. It gets the focus, and one that sends once then closes. */
  opened?: { readonly title: string; readonly verb: string; onClose(): void };
}

function mistakeInDelay(text: string): string | undefined {
  return parseSeconds(text || "0") === undefined ? "Enter a number of seconds that is not negative." : undefined;
}

/** The fields of a new message, or of a copy to change. What the user has not changed is sent as it was. */
export function MessageForm({ schema, copy, note, send, sendsOnce = false, opened }: MessageFormProps): ReactNode {
  const definition = useMemo(() => definitionOf(schema), [schema]);
  const [original] = useState(() =>
    copy ? editableText(copy) : definition ? indentedJson(firstValue(definition)) : "",
  );
  const [draft, setDraft] = useState<Draft>({ text: original });
  const [rejected, setRejected] = useState<{ draft: Draft; reason: string }>();
  const misfit = rejected?.draft === draft ? rejected.reason : undefined;
  const [mode, setMode] = useViewState("edit", "fields");
  const [known, setKnown] = useState(definition);
  if (known !== definition) {
    setKnown(definition);
    if (definition && mode !== "json") setDraft(fittedDraft(definition, draft));
  }
  const key = useField(copy?.key ?? "");
  const delay = useField("", mistakeInDelay);
  const { properties, rows } = useProperties(copy?.properties ?? {});
  const action = useAction(sendsOnce ? opened?.onClose : undefined);
  const run: Task["run"] = async (cluster, _signal, report) => {
    const same = copy === null ? undefined : copyOf(copy);
    const text = writtenText(draft);
    // The fields ask for hexadecimal, so a typing error there must not pass as bytes in Avro's standard JSON.
    const type = mode !== "json" && schema?.type === "AVRO" ? definition : undefined;
    const edited = async (): Promise<OutgoingMessage> => ({
      data: type === undefined ? await encodeText(schema, text) : encodeAvro(type, parseWrittenJson(text)),
      schema: same?.schema ?? undefined,
    });
    const reject = (error: Error): never => {
      setRejected({ draft, reason: error.message });
      throw new Error("Nothing was sent, because the value does not fit the schema.");
    };
    const changes = {
      ...(same && text === original ? {} : await edited().catch(reject)),
      ...(key.value === (copy?.key ?? "") ? {} : { key: key.value || undefined }),
      ...(properties && { properties }),
      deliverAfterMs: Math.round((parseSeconds(delay.value.trim()) ?? 0) * 1000),
    };
    report(await send?.(cluster, changes));
  };
  const isUsedUp = sendsOnce && action.run?.state === "done";
  const shown = isUsedUp ? { ...action, dismiss: () => undefined } : action;
  const title = opened?.title ?? (copy && `Edit and resend ${copy.id}`);
  const close = opened && (
    <button type="button" onClick={opened.onClose}>
      Close
    </button>
  );
  return (
    <section className="card" aria-label={opened?.title ?? "Send a message"}>
      <header>
        {title === null ? <h2>Send a message</h2> : <OpenedHeading>{title}</OpenedHeading>}
        {schema !== null && <span className="pill">{`${schema.type} schema, version ${schema.version}`}</span>}
      </header>
      <Form
        action={shown}
        verb={opened?.verb ?? "Send message"}
        buttons={close}
        task={send && !isUsedUp ? { run } : undefined}
      >
        {note}
        {copy?.content.kind === "encrypted" ? (
          <p className="soft">The value is encrypted, so the console cannot send it.</p>
        ) : copy?.content.kind === "bytes" ? (
          <p className="soft">The value has {copy.data.length} bytes that are not a text. They are sent unchanged.</p>
        ) : (
          <ValueEditor {...{ schema, definition, draft, mode, setMode, misfit }} onChange={setDraft} />
        )}
        <div className="columns">
          <TextField label="Key" {...key} />
          <TextField label="Deliver after, in seconds" placeholder="0" {...delay} />
        </div>
        {rows}
      </Form>
    </section>
  );
}

/** Returns the schema of the form: the one that a copied message was written with, or the latest. */
export function schemaFor(versions: readonly StoredSchema[], copy: SeenMessage | null): StoredSchema | null {
  return versions.find(({ version }) => version === copy?.schemaVersion) ?? versions.at(-1) ?? null;
}
