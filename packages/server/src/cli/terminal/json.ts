import { escapeControls } from "../../escape-controls.ts";

/** Returns JSON without the characters that control a terminal, some of which `JSON.stringify` leaves as they are. */
export function formatJson(value: unknown, indent: 0 | 2 = 2): string {
  return JSON.stringify(value, undefined, indent).split("\n").map(escapeControls).join("\n");
}
