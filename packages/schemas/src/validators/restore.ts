import { differences } from "../json/differences.ts";
import { DEPTH_MAX, LimitError } from "../limits.ts";
import { isObject, setOwn } from "../plain-data.ts";
import { isEmpty, itemAt, type Member, membersOf, narrowing, oncePerShape } from "./alternatives.ts";
import type { Payload } from "./payload.ts";
import type { ListShape, MapShape, ObjectShape, ScalarShape, Shape, ShapeField } from "./shape.ts";

export type Restore = (json: unknown, payload: Payload) => unknown;

/** JSON does not name the member of a union. The one with the lowest sum of these costs describes a value best. */
const COST = { misfit: 2 ** 48, tag: -(2 ** 32), droppedKey: 2 ** 24, undeclared: 2 ** 16, converted: 1 };

const PLAIN: Partial<Record<Shape["kind"], string>> = {
  string: "string",
  boolean: "boolean",
  double: "number",
  int: "number",
  long: "number",
};

interface Reading {
  readonly payload: Payload;
  readonly path: PropertyKey[];
  cost: number;
  /** The choice of each union for each object. Without it, nested unions would take exponential time. */
  choices: Map<unknown, Map<Shape, Choice>> | undefined;
}

interface Choice {
  readonly value: unknown;
  cost: number;
}

/** Never changes the JSON, and copies only the objects that differ. */
type Step = (json: unknown, reading: Reading) => unknown;

interface Slot extends ShapeField {
  readonly step: Step;
  /** The `typeof` of the values that need no step in this client's own JSON. */
  readonly plain: string | undefined;
  /** Whether `null` stands for a missing key, because other languages write it for that. */
  readonly dropsNull: boolean;
  /** The value of a required key that the JSON lacks. */
  readonly filler: { value: null | undefined } | undefined;
}

/** Prepares the conversion for a shape. With `reveals`, a hidden part counts as what it declares. */
export function restorer(root: Shape, reveals: boolean): Restore {
  const stepOf = oncePerShape((shape): Step => {
    switch (shape.kind) {
      case "hidden":
        return reveals && shape.declared !== undefined ? union(shape) : unchanged;
      case "any":
        return unchanged;
      case "union":
      case "null":
      case "undefined":
        return union(shape);
      case "object":
        return object(shape);
      case "array":
      case "set":
        return list(shape);
      case "map":
        return map(shape);
      default:
        return scalar(shape);
    }
  });
  const allows = (shape: Shape, kinds: RegExp): boolean =>
    membersOf(shape, reveals).some((member) => kinds.test(member.shape.kind));

  function slotOf(field: ShapeField): Slot {
    const { name, shape, presence } = field;
    const value = allows(shape, /undefined|any/) ? undefined : null;
    const filler = presence === "required" && allows(shape, /null|undefined|any/) ? { value } : undefined;
    const dropsNull = presence !== "required" && !allows(shape, /null|any|hidden/);
    const plain = "values" in shape && shape.values !== undefined ? undefined : PLAIN[shape.kind];
    return { name, shape, presence, step: stepOf(shape), plain, dropsNull, filler };
  }

  function object({ fields = [], items }: ObjectShape): Step {
    const names = fields.map(({ name }) => name);
    const indexes = new Map(names.map((name, i) => [name, i]));
    const required = fields.filter(({ presence }) => presence === "required").length;
    // Prepared at the first use, because an object can contain itself.
    let slots: Slot[] | undefined;
    return (json, reading) => {
      if (!isObject(json)) return misfit(json, reading);
      slots ??= fields.map(slotOf);
      let result = json;
      let missing = required;
      const { isOwn } = reading.payload;
      let next = 0;
      let others: string[] | undefined;
      for (const key in json) {
        const index = key === names[next] ? next : indexes.get(key);
        if (index === undefined) {
          others ??= [];
          others.push(key);
          continue;
        }
        next = index + 1;
        const slot = slots[index] as Slot;
        if (slot.presence === "required") missing--;
        const part = json[key];
        if (isOwn && typeof part === slot.plain) continue;
        const isDropped = part === null && slot.dropsNull;
        const value = isDropped ? undefined : at(key, slot.step, part, reading);
        if (value === part) continue;
        if (result === json) result = { ...json };
        if (isDropped) {
          delete result[key];
          reading.cost += COST.converted;
        } else result[key] = value;
      }
      if (others === undefined && missing === 0) return result;
      const set = (key: string, value: unknown): void => {
        if (result === json) result = { ...json };
        setOwn(result, key, value);
      };
      for (const key of others ?? []) {
        const part = json[key];
        const name = reading.payload.fieldFor(key, names, reading.path);
        if (name !== undefined && differences(json[name] ?? part, part).length === 0) {
          const slot = slots[indexes.get(name) as number] as Slot;
          set(name, at(key, slot.step, part, reading));
          if (part === null && slot.dropsNull) delete result[name];
          if (items === undefined) delete result[key];
          continue;
        }
        reading.cost += items === undefined ? COST.droppedKey : COST.undeclared;
        if (part === null && items !== undefined && !allows(items, /null|undefined|any|hidden/)) {
          // The maps of Java and Python can have a null for a missing value.
          set(key, undefined);
          delete result[key];
          reading.cost += COST.droppedKey;
          continue;
        }
        const value = items === undefined ? part : at(key, stepOf(items), part, reading);
        if (value !== part) set(key, value);
      }
      for (const { name, presence, filler } of missing > 0 ? slots : []) {
        if (presence !== "required" || Object.hasOwn(result, name)) continue;
        reading.cost += filler === undefined ? COST.misfit : COST.undeclared;
        if (filler !== undefined) set(name, filler.value);
      }
      return result;
    };
  }

  function list(shape: ListShape): Step {
    return (json, reading) => {
      if (!Array.isArray(json)) return misfit(json, reading);
      let result: unknown[] = json;
      for (let i = 0; i < json.length; i++) {
        const item = itemAt(shape, i, json.length);
        const value = at(i, item === undefined ? misfit : stepOf(item), json[i], reading);
        if (value === json[i]) continue;
        if (result === json) result = [...json];
        result[i] = value;
      }
      if (json.length < (shape.first?.length ?? 0)) reading.cost += COST.undeclared;
      if (shape.kind === "array") return result;
      reading.cost += COST.converted;
      return new Set(result);
    };
  }

  function map({ keys, items }: MapShape): Step {
    const pairs = list({ kind: "array", items: { kind: "array", first: [keys, items], items: undefined } });
    const entries = object({ kind: "object", fields: undefined, items });
    const hasNumbers = allows(keys, /^(int|long|double)$/) && !allows(keys, /string/);
    return (json, reading) => {
      reading.cost += COST.converted;
      if (Array.isArray(json) && json.every((pair) => Array.isArray(pair) && pair.length === 2)) {
        return new Map(pairs(json, reading) as [unknown, unknown][]);
      }
      if (!isObject(json)) return misfit(json, reading);
      // Other languages write every key as text.
      const keyOf = (key: string): unknown =>
        hasNumbers && String(Number(key)) === key ? Number(key) : stepOf(keys)(key, reading);
      return new Map(Object.entries(entries(json, reading) as object).map(([key, value]) => [keyOf(key), value]));
    };
  }

  function union(shape: Shape): Step {
    const narrow = narrowing(membersOf(shape, reveals).filter((member) => !isEmpty(member.shape)));
    const takesNull = allows(shape, /null|any|hidden/);
    const takesUndefined = allows(shape, /undefined/);
    return (json, reading) => {
      if (json === null && takesNull) return null;
      if (json === null && takesUndefined) {
        reading.cost += COST.converted;
        return undefined;
      }
      const members = narrow(json);
      if (members.length <= 1) return (members[0] === undefined ? misfit : stepOf(members[0].shape))(json, reading);
      const { cost } = reading;
      reading.choices ??= new Map();
      const choices = reading.choices.get(json) ?? new Map<Shape, Choice>();
      const choice = choices.get(shape) ?? choose(members, json, reading);
      if (typeof json === "object" && json !== null) reading.choices.set(json, choices.set(shape, choice));
      reading.cost = cost + choice.cost;
      return choice.value;
    };
  }

  function choose(members: readonly Member[], json: unknown, reading: Reading): Choice {
    const choices: (Choice & Pick<Member, "accepts">)[] = [];
    for (const { shape, accepts } of members) {
      reading.cost = 0;
      choices.push({ value: stepOf(shape)(json, reading), cost: reading.cost, accepts });
    }
    const best = choices.sort((a, b) => a.cost - b.cost)[0] as Choice;
    const fitting = choices.filter(({ cost }) => cost < best.cost + COST.misfit / 2);
    if (fitting.every(({ value }) => value === best.value)) return best;
    // Refinements can tell members apart whose structure is alike, such as an email address and a date.
    return fitting.find(({ value, accepts }) => accepts?.(value) ?? true) ?? best;
  }

  const step = stepOf(root);
  return (json, payload) => {
    try {
      return step(json, { payload, path: [], cost: 0, choices: undefined });
    } catch (cause) {
      // Each level of a union takes several calls, so the stack can end before `DEPTH_MAX`.
      if (!(cause instanceof RangeError && cause.message.includes("call stack"))) throw cause;
      throw new LimitError("the value is too many levels deep for the call stack", { cause });
    }
  };
}

function scalar({ kind, values, coerces, subclass }: ScalarShape): Step {
  const tags = values && kind !== "date" ? new Set(values) : undefined;
  return (json, reading) => {
    const value = reading.payload.valueAs(kind, json, reading.path);
    if (value === undefined && coerces) {
      reading.cost += COST.undeclared;
      return kind === "date" && reading.payload.isNoDate(json, reading.path) ? new Date(Number.NaN) : json;
    }
    if (value === undefined || tags?.has(value) === false) return misfit(json, reading);
    if (value !== json) reading.cost += COST.converted * (isUsualForm(kind, json) ? 1 : 2);
    else if (tags !== undefined) reading.cost += COST.tag;
    return subclass === undefined ? value : subclass.from(value as Uint8Array);
  };
}

/** Returns whether JSON has a value as this client writes it. */
function isUsualForm(kind: ScalarShape["kind"], json: unknown): boolean {
  return typeof json === "string" ? kind === "date" || kind === "bytes" : kind === "bigint";
}

function at(key: PropertyKey, step: Step, json: unknown, reading: Reading): unknown {
  if (reading.path.push(key) > DEPTH_MAX) throw new LimitError(`the value is over ${DEPTH_MAX} levels deep`);
  const value = step(json, reading);
  reading.path.pop();
  return value;
}

function unchanged(json: unknown, reading: Reading): unknown {
  if (typeof json === "object" && json !== null) reading.cost += COST.undeclared;
  return json;
}

function misfit(json: unknown, reading: Reading): unknown {
  reading.cost += COST.misfit;
  return json;
}
