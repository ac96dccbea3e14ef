// The quick way to write values with dates, bigints and bytes. It writes only what `restorer` is sure to return, so the
// text needs no trial reading. `JsonConversion` handles all other values, and explains what does not fit.
import { isBytes } from "@pulsewire/runtime";
import { isPlainNumber } from "../json/json-values.ts";
import { isPlainObject } from "../json/plain-json.ts";
import { DEPTH_MAX } from "../limits.ts";
import { isLong } from "../plain-data.ts";
import { isEmpty, itemAt, membersOf, narrowing, oncePerShape } from "./alternatives.ts";
import type { ListShape, ObjectShape, Shape } from "./shape.ts";

/** Returns the JSON of a valid value, or `undefined` if the value needs more care. */
export type ShapedText = (value: unknown, depth: number) => string | undefined;

const NEEDS_NO_ESCAPE = /^[ !#-[\]-\ud7ff]*$/;

export function shapedText(root: Shape): ShapedText {
  const writerOf = oncePerShape((shape): ShapedText => {
    switch (shape.kind) {
      case "string":
        return (value) => (typeof value === "string" ? quoted(value) : undefined);
      case "boolean":
        return (value) => (typeof value === "boolean" ? `${value}` : undefined);
      case "int":
      case "long":
      case "double":
        return (value) => (typeof value === "number" && isPlainNumber(value) ? `${value}` : undefined);
      case "bigint":
        return (value) => (typeof value === "bigint" && isLong(value) ? `${value}` : undefined);
      case "date":
        return (value) =>
          value instanceof Date && !Number.isNaN(value.getTime()) ? `"${value.toISOString()}"` : undefined;
      case "bytes":
        return (value) => (isBytes(value) ? `"${value.toBase64()}"` : undefined);
      case "array":
        return array(shape);
      case "object":
        return object(shape);
      case "null":
      case "union":
        return union(shape);
      default:
        return () => undefined;
    }
  });

  function array(shape: ListShape): ShapedText {
    return (value, depth) => {
      if (!Array.isArray(value) || "toJSON" in value || depth >= DEPTH_MAX) return undefined;
      let text = "[";
      for (let i = 0; i < value.length; i++) {
        const item = itemAt(shape, i, value.length);
        const part = item && writerOf(item)(value[i], depth + 1);
        if (part === undefined) return undefined;
        text += i === 0 ? part : `,${part}`;
      }
      return `${text}]`;
    };
  }

  function object({ fields = [], items }: ObjectShape): ShapedText {
    const names = new Set(fields.map(({ name }) => name));
    // Prepared at the first use, because an object can contain itself.
    let slots: { name: string; first: string; later: string; write: ShapedText }[] | undefined;
    return (value, depth) => {
      if (!isPlainObject(value, depth)) return undefined;
      slots ??= fields.map(({ name, shape }) => ({
        name,
        first: `{${quoted(name)}:`,
        later: `,${quoted(name)}:`,
        write: writerOf(shape),
      }));
      let text = "";
      let others = 0;
      for (const _ in value) others++;
      for (const { name, first, later, write } of slots) {
        const given = value[name];
        if (given === undefined) continue;
        const part = write(given, depth + 1);
        if (part === undefined) return undefined;
        text += (text === "" ? first : later) + part;
        others--;
      }
      for (const key of others === 0 ? [] : Object.keys(value)) {
        if (names.has(key) || value[key] === undefined) continue;
        const part = items && writerOf(items)(value[key], depth + 1);
        if (part === undefined) return undefined;
        text += `${text === "" ? "{" : ","}${quoted(key)}:${part}`;
      }
      return text === "" ? "{}" : `${text}}`;
    };
  }

  function union(shape: Shape): ShapedText {
    const members = membersOf(shape, false);
    const ofNull = members.some((member) => member.shape.kind === "null") ? "null" : undefined;
    const others = members.filter((member) => !isEmpty(member.shape));
    const narrow = narrowing(others.every((member) => member.shape.kind === "string") ? others.slice(0, 1) : others);
    return (value, depth) => {
      if (value === null) return ofNull;
      const found = narrow(value);
      return found.length === 1 ? writerOf(found[0]!.shape)(value, depth) : undefined;
    };
  }

  return writerOf(root);
}

function quoted(text: string): string {
  return NEEDS_NO_ESCAPE.test(text) ? `"${text}"` : JSON.stringify(text);
}
