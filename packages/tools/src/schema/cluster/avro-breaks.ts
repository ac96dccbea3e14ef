import { type AvroType, type AvroUnion, branchName, readProblems, WorkLimit } from "@pulsewire/schemas";
import { type Break, broken, eachPair, joined } from "./field-pairs.ts";

/** Maximum number of a union's branches that are tried for each of the writer's. */
const BRANCHES_TRIED_MAX = 20;
/** The integers that have more digits than a reader's floating-point type. */
const ROUNDED: Readonly<Record<string, readonly string[]>> = { float: ["int", "long"], double: ["long"] };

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
      const message = misreading(read, written, format);
      if (message !== undefined && (read.kind === written.kind || reads(read, written)))
        breaks.push(broken(path, message));
    }
  });
  return breaks;
}

/** Returns what goes wrong with the values of a type without parts, although Avro's rules allow the pair. */
function misreading(read: Single, written: Single, format: string): string | undefined {
  if (read.kind === "enum" && written.kind === "enum") {
    const known = new Set(read.symbols);
    const symbols = written.symbols.filter((symbol) => !known.has(symbol)).join(", ");
    return symbols !== "" && read.default === undefined
      ? `the reader's enum has no default, and lacks ${symbols}`
      : undefined;
  }
  const [expected, actual] = [meaningOf(read), meaningOf(written)];
  if (read.logicalType !== written.logicalType || (read.logicalType === "decimal" && expected !== actual)) {
    return `${actual} is read as ${expected}, without a conversion`;
  }
  const change = `${written.kind} is read as ${read.kind}`;
  if (format === "JSON" && (read.kind === "bytes") !== (written.kind === "bytes")) {
    return `${change}, but JSON has bytes in base64`;
  }
  return ROUNDED[read.kind]?.includes(written.kind) ? `${change}, which rounds large values` : undefined;
}

function meaningOf({ kind, logicalType, properties }: Single): string {
  if (logicalType !== "decimal") return logicalType ?? kind;
  return `decimal with scale ${typeof properties.scale === "bigint" ? properties.scale : 0}`;
}
