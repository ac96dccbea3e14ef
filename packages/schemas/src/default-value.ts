import { type AvroField, type AvroType, hasType } from "./avro-type.ts";
import { fieldValue } from "./defaults.ts";
import { isJsonArray, isJsonObject, type Json } from "./json/json.ts";
import { WorkLimit } from "./limits.ts";
import { FoundMisfit } from "./misfit.ts";
import type { ValueForms } from "./notation.ts";
import { fromLatin1, narrowed } from "./plain-data.ts";

/**
 * Returns a new value of a field's default, or undefined if it has none that fits. Pulsar accepts and ignores a default
 * that does not fit or never ends. Throws a `LimitError` above the limit of work.
 */
export function defaultIn(forms: ValueForms, root: AvroField, work: WorkLimit = new WorkLimit()): unknown {
  /** The fields whose defaults are being made. */
  const started = new Set<AvroField>();

  function ofField(field: AvroField, json: Json | undefined): unknown {
    if (json !== field.default) return convert(field.type, json);
    if (started.has(field)) return undefined;
    started.add(field);
    const value = convert(field.type, json);
    started.delete(field);
    return value;
  }

  function convert(type: AvroType, json: Json | undefined): unknown {
    const raw = json === undefined ? undefined : work.nested(() => rawOf(type, json));
    const fromRaw = forms.conversion(type)?.fromRaw;
    try {
      return raw === undefined || fromRaw === undefined ? raw : fromRaw(raw);
    } catch (error) {
      if (error instanceof FoundMisfit) return undefined;
      throw error;
    }
  }

  function rawOf(type: AvroType, json: Json): unknown {
    if (type.kind === "union") {
      for (const branch of type.branches) {
        const value = convert(branch, json);
        if (value !== undefined) return forms.wrapper(type, branch)?.(value) ?? value;
      }
      return undefined;
    }
    if (type.kind === "array" && isJsonArray(json)) {
      const items = json.map((item) => convert(type.items, item));
      return items.includes(undefined) ? undefined : items;
    }
    if (type.kind === "map" && isJsonObject(json)) {
      return objectOf(Object.entries(json).map(([key, item]) => [key, convert(type.values, item)]));
    }
    if (type.kind === "record" && isJsonObject(json)) {
      return objectOf(type.fields.map((field) => [field.name, ofField(field, fieldValue(field, json) ?? null)]));
    }
    const scalar = scalarOf(type, json, forms);
    if (!hasType(type, scalar)) return undefined;
    return type.kind === "long" && forms.hasBigints(type) ? BigInt(scalar as number) : scalar;
  }

  return ofField(root, root.default);
}

function objectOf(entries: readonly (readonly [string, unknown])[]): unknown {
  return entries.some(([, value]) => value === undefined) ? undefined : Object.fromEntries(entries);
}

function scalarOf({ kind }: AvroType, json: Json, forms: ValueForms): unknown {
  const isReal = kind === "float" || kind === "double";
  if (typeof json === "bigint") return isReal ? Number(json) : narrowed(json);
  if (typeof json !== "string") return json;
  if (isReal && /^(NaN|-?Infinity)$/.test(json)) return Number(json);
  return kind === "bytes" || kind === "fixed" ? fromLatin1(json, forms.allocate) : json;
}
