import type { EditorView } from "@codemirror/view";
import { parseJson } from "@pulsewire/schemas";
import { type ReactNode, useEffect, useRef } from "react";
import type { Field } from "./fields.tsx";

export function mistakeInJson(text: string): string | undefined {
  try {
    parseJson(text);
    return undefined;
  } catch (error) {
    return `This is not valid JSON: ${(error as Error).message}`;
  }
}

/** An editor for JSON, whose code is loaded on demand. It starts with `value`, and owns its text from then on. */
export function JsonEditor({ label, value, onChange, mistake }: Field & { label: string }): ReactNode {
  const frame = useRef<HTMLDivElement>(null);
  const latest = useRef({ value, onChange });
  latest.current = { value, onChange };
  useEffect(() => {
    const parent = frame.current as HTMLDivElement;
    // The styles of the editor are in a shadow tree, because the server does not allow pages to add styles to themselves.
    const root = parent.shadowRoot ?? parent.attachShadow({ mode: "open" });
    const report = (text: string): void => {
      latest.current.onChange(text);
      // The editor handles keys such as Backspace itself, so the browser does not report them to the form.
      parent.dispatchEvent(new Event("input", { bubbles: true }));
    };
    const opening: Promise<EditorView> = import("./code-mirror.ts").then(({ createEditor }) =>
      createEditor(root, label, latest.current.value, report),
    );
    return () => void opening.then((view) => view.destroy());
  }, [label]);
  return (
    <div className="field">
      <div className="editor" ref={frame} />
      <small className="bad" aria-live="polite">
        {mistake}
      </small>
    </div>
  );
}
