import { type AvroType, type AvroUnion, branchName, readProblems, WorkLimit } from "@pulsewire/schemas";
import { type Break, broken, eachPair, joined, misread } from "./field-pairs.ts";

/** Maximum number of a union's branches that are tried for each of the writer's. */
const BRANCHES_TRIED_MAX = 20;
/** The integers that have more digits than a reader's floating-point type. */
const ROUNDED: Readonly<Record<string, readonly string[]>> = { float: ["int", "long"], double: ["long"] };

export const ROUNDS = "which rounds large values";

type Single = Exclude<AvroType, AvroUnion>;

/** Returns why a reader of an AVRO or JSON topic fails on a writer's messages, or gets wrong values from them. */
export function avroBreaks(reader: AvroType, writer: AvroType, format: string): Break[] {
  const breaks: Break[] = readProblems(reader, writer);
  const work = new WorkLimit();
  const reads = (read: AvroType, written: AvroType): boolean => readProblems(read, written, work).length === 0;
  const branchesOf = (type: AvroType): readonly AvroType[] => (type.kind === "union" ? type.branches : [type]);
  eachPair(reader, writer, (read, written, path, add) => {
    if (read.kind === "union" || written.kind === "union") {
      const byName = new Map(branchesOf(read).map((branch) => [branchName(branch), branch]));
      // Without a branch of the same name, a reader takes one that fits, such as a long for an int.
      const others = branchesOf(read).slice(0, BRANCHES_TRIED_MAX);
      for (const branch of branchesOf(written)) {
        const own = byName.get(branchName(branch)) ?? others.find((other) => reads(other, branch));
        if (own !== undefined) add(own, branch, path);
      }
    } else if (read.kind === "record" && written.kind === "record") {
      const byName = new Map(written.fields.map(({ name, type }) => [name, type]));
      for (const { name, aliases, type } of read.fields) {
        const [own] = [name, ...aliases].flatMap((known) => byName.get(known) ?? []);
        if (own !== undefined) add(type, own, joined(path, name));
      }
    } else if (read.kind === "array" && written.kind === "array") add(read.items, written.items, `${path}[]`);
    else if (read.kind === "map" && written.kind === "map") add(read.values, written.values, `${path}{}`);
    else {
      const found = breakOf(read, written, format, path);
      if (found !== undefined && (read.kind === written.kind || reads(read, written))) breaks.push(found);
    }
  });
  return breaks;
}

/** Returns what goes wrong with the values of a type without parts, although Avro's rules allow the pair. */
function breakOf(read: Single, written: Single, format: string, path: string): Break | undefined {
  if (read.kind === "enum" && written.kind === "enum") {
    const known = new Set(read.symbols);
    const symbols = written.symbols.filter((symbol) => !known.has(symbol)).join(", ");
    return symbols !== "" && read.default === undefined
      ? broken(path, `the reader's enum has no default, and lacks ${symbols}`)
      : undefined;
  }
  const [expected, actual] = [meaningOf(read), meaningOf(written)];
  const isUnconverted =
    read.logicalType !== written.logicalType || (read.logicalType === "decimal" && expected !== actual);
  const unconverted = `${actual} is read as ${expected}, without a conversion`;
  // A logical type that only one side has can name what the plain value has always meant. Only a decimal changes it.
  const logicalTypes = [read.logicalType, written.logicalType];
  if (isUnconverted && (!logicalTypes.includes(undefined) || logicalTypes.includes("decimal")))
    return misread(path, unconverted);
  const change = `${written.kind} is read as ${read.kind}`;
  if (format === "JSON" && (read.kind === "bytes") !== (written.kind === "bytes")) {
    return misread(path, `${change}, but JSON has bytes in base64`);
  }
  if (ROUNDED[read.kind]?.includes(written.kind)) return misread(path, `${change}, ${ROUNDS}`);
  return isUnconverted ? broken(path, unconverted) : undefined;
}

function meaningOf({ kind, logicalType, properties }: Single): string {
  if (logicalType !== "decimal") return logicalType ?? kind;
  return `decimal with scale ${typeof properties.scale === "bigint" ? properties.scale : 0}`;
}
