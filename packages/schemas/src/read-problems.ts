import { applyAliases, fieldPath } from "./aliases.ts";
import { type AvroRecord, type AvroType, type AvroUnion, branchName, isNamed, partsOf } from "./avro-type.ts";
import { usability } from "./defaults.ts";
import { jsonText } from "./json/json.ts";
import { LimitError, shortened, WorkLimit } from "./limits.ts";
import { isPromotion } from "./matching.ts";
import type { AvroRules } from "./parse.ts";
import { sameLayout } from "./same-type.ts";

/** A reason why a reader cannot read the data of a writer. */
export interface ReadProblem {
  readonly code: "missing-field" | "type" | "name" | "size" | "branch" | "default" | "alias" | "endless" | "limit";
  /** The reader's field, such as `customer.phones[].number`. `[]` marks an array, and `{}` a map. Empty for the root. */
  readonly path: string;
  /** A sentence without a capital and a full stop, to follow the path. */
  readonly message: string;
}

/** How a writer's type is read: not at all, or part by part. The plan of a recursive type contains itself. */
interface Plan {
  readonly errors: Finding[];
  readonly parts: Part[];
}

interface Finding extends Omit<ReadProblem, "path"> {
  readonly field?: string;
}

interface Part {
  readonly plan: Plan;
  /** The name of a field, or what the part adds to the path of its array, map or union. */
  readonly step: { readonly field: string } | "[]" | "{}" | "";
}

/**
 * Returns all reasons why Pulsar finds that a reader cannot read a writer's data. A pair of records that occurs in
 * several fields is reported for the first one. Pulsar follows Avro's Java library, which differs from the specification:
 * the names of records do not matter, and a symbol that the reader's enum lacks only fails when a message contains it.
 */
export function readProblems(
  reader: AvroType,
  writer: AvroType,
  work: WorkLimit = new WorkLimit(),
  rules: AvroRules = {},
): ReadProblem[] {
  const problems: ReadProblem[] = [];
  try {
    const renamed = applyAliases(reader, writer, work, (code, path, message) => problems.push({ code, path, message }));
    collect(new Planner(work, problems, rules).plan(reader, renamed, ""), work, problems);
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    problems.push({ code: "limit", path: "", message: error.message });
  }
  return problems;
}

/** Adds the errors of the plans that a reader can reach. */
function collect(root: Plan, work: WorkLimit, problems: ReadProblem[]): void {
  const seen = new Set<Plan>();
  /** `records` are those that contain the plan without an array, a map or a union in between. */
  const visit = (plan: Plan, path: string, records: Set<Plan>): void => {
    if (records.has(plan)) problems.push({ code: "endless", path, message: "the record always contains itself" });
    if (seen.has(plan)) return;
    seen.add(plan);
    for (const { code, message, field } of plan.errors) {
      problems.push({ code, path: field === undefined ? path : fieldPath(path, field), message });
    }
    records.add(plan);
    for (const { plan: part, step } of plan.parts) {
      if (typeof step === "string") work.nested(() => visit(part, path + step, new Set()));
      else work.nested(() => visit(part, fieldPath(path, step.field), records));
    }
    records.delete(plan);
  };
  visit(root, "", new Set());
}

class Planner {
  readonly #work: WorkLimit;
  readonly #defaultsToFirstBranch: boolean;
  /** Receives the problems that count even in a branch of a union that is tried and not chosen. */
  readonly #problems: ReadProblem[];
  readonly #records = new Map<AvroRecord, Map<AvroRecord, Plan>>();
  readonly #unchanged = new Map<AvroType, Plan>();

  constructor(work: WorkLimit, problems: ReadProblem[], { defaultsToFirstBranch = false }: AvroRules) {
    this.#defaultsToFirstBranch = defaultsToFirstBranch;
    this.#work = work;
    this.#problems = problems;
  }

  plan(reader: AvroType, writer: AvroType, path: string): Plan {
    return this.#work.nested(() => {
      if (writer.kind === "union") {
        if (sameLayout(reader, writer, this.#work)) return this.#asItIs(reader);
        return through(
          "",
          writer.branches.map((branch) => this.plan(reader, branch, path)),
        );
      }
      if (reader.kind === "union") {
        const branch = this.#branchFor(reader, writer, path);
        if (branch !== undefined) return through("", [this.plan(branch, writer, path)]);
        return failure("branch", `the reader's union has no branch for ${described(writer)}`);
      }
      if (reader.kind === "record" && writer.kind === "record") return this.#record(reader, writer, path);
      if (reader.kind === "array" && writer.kind === "array") {
        return through("[]", [this.plan(reader.items, writer.items, `${path}[]`)]);
      }
      if (reader.kind === "map" && writer.kind === "map") {
        return through("{}", [this.plan(reader.values, writer.values, `${path}{}`)]);
      }
      return planOfLeaf(reader, writer);
    });
  }

  #record(reader: AvroRecord, writer: AvroRecord, path: string): Plan {
    const plans = this.#records.get(reader) ?? new Map<AvroRecord, Plan>();
    const known = plans.get(writer);
    if (known !== undefined) return known;
    const plan: Plan = { errors: [], parts: [] };
    this.#records.set(reader, plans.set(writer, plan));
    this.#work.count(reader.fields.length + writer.fields.length);
    const unwritten = new Map(reader.fields.map((field) => [field.name, field]));
    for (const { name, type } of writer.fields) {
      const field = unwritten.get(name);
      unwritten.delete(name);
      const part = field === undefined ? this.#asItIs(type) : this.plan(field.type, type, fieldPath(path, name));
      plan.parts.push({ step: { field: name }, plan: part });
    }
    for (const field of unwritten.values()) {
      const { name, type, default: value } = field;
      const absent = "the writer does not have this field";
      if (value === undefined) {
        plan.errors.push({
          code: "missing-field",
          field: name,
          message: `${absent}, and the reader has no default for it`,
        });
        continue;
      }
      // Java does not get to the defaults after a missing field.
      const state = plan.errors.length === 0 ? usability(field, this.#work, this.#defaultsToFirstBranch) : "usable";
      if (state === "usable") plan.parts.push({ step: { field: name }, plan: this.#asItIs(type) });
      else {
        const message = `${absent}, and its default ${shortened(jsonText(value))} is ${state}`;
        this.#problems.push({ code: state === "endless" ? state : "default", path: fieldPath(path, name), message });
      }
    }
    return plan;
  }

  /** Returns the plan for a type that is skipped or read unchanged. It only fails if a record in it has no end. */
  #asItIs(type: AvroType): Plan {
    const known = this.#unchanged.get(type);
    if (known !== undefined) return known;
    const plan: Plan = { errors: [], parts: [] };
    this.#unchanged.set(type, plan);
    for (const [i, part] of partsOf(type).entries()) {
      const field = type.kind === "record" ? type.fields[i]?.name : undefined;
      const step = field !== undefined ? { field } : type.kind === "array" ? "[]" : type.kind === "map" ? "{}" : "";
      plan.parts.push({ step, plan: this.#work.nested(() => this.#asItIs(part)) });
    }
    return plan;
  }

  /** Chooses by the full name or kind, then a record by its fields, then by promotion. */
  #branchFor({ branches }: AvroUnion, writer: AvroType, path: string): AvroType | undefined {
    this.#work.count(branches.length / 10);
    let similar: AvroType | undefined;
    for (const branch of branches) {
      if (branch.kind !== writer.kind) continue;
      if (branchName(branch) === branchName(writer)) return branch;
      if (branch.kind !== "record" || writer.kind !== "record") continue;
      // Java looks only at the record and its own fields here, not at what those contain.
      const { errors, parts } = this.plan(branch, writer, path);
      this.#work.count(parts.length);
      const fits = errors.length === 0 && parts.every(({ plan }) => plan.errors.length === 0);
      if (fits && (similar === undefined || branch.name === writer.name)) similar = branch;
    }
    return similar ?? branches.find((branch) => isPromotion(branch, writer));
  }
}

function planOfLeaf(reader: AvroType, writer: AvroType): Plan {
  const unreadable = `${described(writer)} cannot be read as ${described(reader)}`;
  if (reader.kind !== writer.kind && !isPromotion(reader, writer)) return failure("type", unreadable);
  if (isNamed(reader) && isNamed(writer) && reader.name !== writer.name) return failure("name", unreadable);
  if (reader.kind === "fixed" && writer.kind === "fixed" && reader.size !== writer.size) {
    return failure("size", `${described(writer)} has ${writer.size} bytes, but the reader expects ${reader.size}`);
  }
  return through("", []);
}

function through(step: Part["step"], plans: readonly Plan[]): Plan {
  return { errors: [], parts: plans.map((plan) => ({ step, plan })) };
}

function failure(code: ReadProblem["code"], message: string): Plan {
  return { errors: [{ code, message }], parts: [] };
}

function described(type: AvroType): string {
  return isNamed(type) ? `${type.kind} ${shortened(type.fullName)}` : type.kind;
}
