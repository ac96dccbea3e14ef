import { posix } from "node:path";
import ts from "typescript";
import type { Files } from "./release.ts";

/** Whether a program receives the values of a type, or has to provide them. */
type Role = "receives" | "provides";

const OPTIONS: ts.CompilerOptions = {
  strict: true,
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.ESNext,
  lib: ["lib.es2023.d.ts", "lib.esnext.disposable.d.ts", "lib.dom.d.ts"],
  types: [],
};

/**
 * Compares two sets of API reports. Returns what a program of the earlier version can no longer use, such as
 * `Cluster.admin is missing`. TypeScript's own comparison does not fit: it stops at the first difference, accepts a
 * removed option, and treats all classes with private fields as different.
 */
export function apiBreaks(before: Files, after: Files): string[] {
  const program = programOf({ before, after });
  const checker = program.getTypeChecker();
  const exportsOf = (path: string): ts.Symbol[] => {
    const file = program.getSourceFile(path);
    const module = file && checker.getSymbolAtLocation(file);
    return module === undefined ? [] : checker.getExportsOfModule(module);
  };
  const comparison = new Comparison(program);
  const breaks = [...before.keys()]
    .filter((path) => !path.includes("/types-"))
    .flatMap((path) =>
      comparison.ofExports(exportsOf(`/before/${path}`), exportsOf(`/after/${path}`), path.startsWith("client/")),
    );
  return [...new Set(breaks)].sort();
}

/** Loads the reports of each version below a folder with its name. Types of other packages are `any`. */
function programOf(versions: Readonly<Record<string, Files>>): ts.Program {
  const texts = new Map(
    Object.entries(versions).flatMap(([name, files]) =>
      Array.from(files, ([path, text]) => [`/${name}/${path}`, text]),
    ),
  );
  const host = ts.createCompilerHost(OPTIONS);
  const { readFile } = host;
  host.readFile = (path) => texts.get(path)?.toString() ?? readFile(path);
  host.resolveModuleNameLiterals = (literals, importer) =>
    literals.map(({ text }) => {
      const [, name, entry = "index"] = /^@pulsewire\/(\w+)(?:\/(\w+))?$/.exec(text) ?? [];
      const relative = name === undefined ? text.replace(/(\.d)?\.js$/, "") : `../${name}/${entry}`;
      const resolvedFileName = posix.join(posix.dirname(importer), `${relative}.api.d.ts`);
      const resolvedModule = { resolvedFileName, extension: ts.Extension.Dts };
      return { resolvedModule: texts.has(resolvedFileName) ? resolvedModule : undefined };
    });
  return ts.createProgram([...texts.keys()], OPTIONS, host);
}

class Comparison {
  readonly #program: ts.Program;
  readonly #checker: ts.TypeChecker;
  /** The results for pairs of object types. A pair that is still being compared has no breaks. */
  readonly #known = { receives: new Map<ts.Type, Map<ts.Type, string[]>>(), provides: new Map() };

  constructor(program: ts.Program) {
    this.#program = program;
    this.#checker = program.getTypeChecker();
  }

  /** With `hasFakes`, programs also write values of the interfaces, as their tests do for the client. */
  ofExports(before: readonly ts.Symbol[], after: readonly ts.Symbol[], hasFakes: boolean): string[] {
    const checker = this.#checker;
    const resolved = (symbol: ts.Symbol) =>
      symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    return before.flatMap((exported) => {
      const { name } = exported;
      const found = after.find((symbol) => symbol.name === name);
      const [old, now] = [resolved(exported), found && resolved(found)];
      // A program writes options, and also reads its own. A further alternative of a union breaks the code that reads.
      const roles: Role[] = name.endsWith("Options") ? ["provides", "receives"] : ["receives"];
      const kinds = [
        [ts.SymbolFlags.Value, checker.getTypeOfSymbol],
        [ts.SymbolFlags.Type, checker.getDeclaredTypeOfSymbol],
      ] as const;
      return kinds.flatMap(([kind, typeOf]) => {
        if (!(old.flags & kind)) return [];
        if (now !== undefined && now.flags & kind) {
          const changes = roles.flatMap((role) => this.#compare(typeOf(old), typeOf(now), role, name));
          return hasFakes && kind === ts.SymbolFlags.Type
            ? [...changes, ...newRequirements(name, typeOf(old), typeOf(now))]
            : changes;
        }
        // The reports do not show that only the type of a class is exported. The surface lists the exported values.
        return now !== undefined && old.flags & ts.SymbolFlags.Class ? [] : [`export ${name} is missing`];
      });
    });
  }

  #compare(old: ts.Type, now: ts.Type, role: Role, place: string): string[] {
    if (old === now || (old.flags | now.flags) & ts.TypeFlags.Any || (isGeneric(old) && isGeneric(now))) return [];
    // A program that does not know a new type parameter gets its default.
    const byDefault = isGeneric(now) ? now.getDefault() : undefined;
    if (byDefault !== undefined) return this.#compare(old, byDefault, role, place);
    if (old.isUnion() || now.isUnion()) return this.#compareUnions(old, now, role, place);
    if (isObject(old) && isObject(now)) return this.#compareObjects(old, now, role, place);
    const [source, target] = role === "receives" ? [now, old] : [old, now];
    // A result may get further literal values, such as new error codes.
    const wanted = role === "receives" ? this.#checker.getBaseTypeOfLiteralType(target) : target;
    return this.#checker.isTypeAssignableTo(source, wanted) ? [] : [`${place} has another type`];
  }

  /** Finds a counterpart for each kind of value that the program provides or receives. */
  #compareUnions(old: ts.Type, now: ts.Type, role: Role, place: string): string[] {
    const [olds, nows] = [old, now].map((type) => (type.isUnion() ? type.types : [type])) as [ts.Type[], ts.Type[]];
    const pairsOf = (type: ts.Type) =>
      role === "provides" ? nows.map((other) => [type, other] as const) : olds.map((other) => [other, type] as const);
    return (role === "provides" ? olds : nows).flatMap((type) => {
      const all = pairsOf(type);
      const objects = all.filter((pair) => pair.every(isObject));
      const named = objects.filter(([a, b]) => nameOf(a) !== undefined && nameOf(a) === nameOf(b));
      const likely = [named, objects, all].find((pairs) => pairs.length > 0) ?? [];
      return fewest(likely.map(([a, b]) => this.#compare(a, b, role, place)));
    });
  }

  #compareObjects(old: ts.Type, now: ts.Type, given: Role, outer: string): string[] {
    if (nameOf(old) !== nameOf(now) && this.#isBuiltIn(old)) {
      const [source, target] = given === "receives" ? [now, old] : [old, now];
      return this.#checker.isTypeAssignableTo(source, target) ? [] : [`${outer} has another type`];
    }
    // A program writes options itself. It only passes on the resources that it has received.
    const isResource = old.isClass() || propertiesOf(old).has("[asyncDispose]");
    const role = isOptions(old) ? "provides" : isResource ? "receives" : given;
    // Compare a built-in type such as `Promise<T>` in each place, so that its breaks name all places.
    if (this.#isBuiltIn(old)) return this.#compareContents(old, now, role, outer);
    const known: Map<ts.Type, string[]> = this.#known[role].get(old) ?? new Map();
    this.#known[role].set(old, known);
    if (!known.has(now)) {
      known.set(now, []);
      known.set(now, [...new Set(this.#compareContents(old, now, role, outer))]);
    }
    return known.get(now) ?? [];
  }

  #compareContents(old: ts.Type, now: ts.Type, role: Role, outer: string): string[] {
    const [oldTarget, newTarget] = [old, now].map((type) => (type as ts.TypeReference).target);
    if (oldTarget && newTarget && oldTarget !== old && nameOf(old) === nameOf(now)) {
      // Compare a generic type once, and then only its arguments. Its members could create further types without end.
      const [olds, nows] = [old, now].map((type) => this.#checker.getTypeArguments(type as ts.TypeReference));
      const own = (olds ?? []).slice(0, oldTarget.typeParameters?.length);
      return [
        ...this.#compare(oldTarget, newTarget, role, outer),
        ...own.flatMap((type, i) => (nows?.[i] ? this.#compare(type, nows[i], role, outer) : [])),
      ];
    }
    if (this.#isBuiltIn(old)) return [`${outer} has another type`];
    const place = nameOf(old) ?? outer;
    const lostIndex = old.getStringIndexType() !== undefined && now.getStringIndexType() === undefined;
    return [
      ...(lostIndex ? [`${outer} cannot be indexed by a string`] : []),
      ...this.#compareProperties(old, now, role, place),
      ...this.#compareSignatures(old.getCallSignatures(), now.getCallSignatures(), role, place),
      ...this.#compareSignatures(old.getConstructSignatures(), now.getConstructSignatures(), role, place),
    ];
  }

  #compareProperties(old: ts.Type, now: ts.Type, role: Role, place: string): string[] {
    const [olds, nows] = [propertiesOf(old), propertiesOf(now)];
    const changed = [...olds].flatMap(([name, property]) => {
      const found = nows.get(name);
      if (found === undefined) return [`${place}.${name} is missing`];
      const [a, b] = [property, found].map((symbol) => this.#checker.getTypeOfSymbol(symbol)) as [ts.Type, ts.Type];
      return this.#compare(a, b, role, `${place}.${name}`);
    });
    const required = [...nows].filter(([name, { flags }]) => !olds.has(name) && !(flags & ts.SymbolFlags.Optional));
    return isOptions(old) ? [...changed, ...required.map(([name]) => `${place}.${name} is required`)] : changed;
  }

  #compareSignatures(olds: readonly ts.Signature[], nows: readonly ts.Signature[], role: Role, place: string) {
    // Of overloads with equally few breaks, the last one counts, because it is the most general.
    return olds.flatMap((old) =>
      nows.length === 0
        ? [`${place} cannot be called`]
        : fewest(nows.toReversed().map((now) => this.#compareSignature(old, now, role, place))),
    );
  }

  #compareSignature(old: ts.Signature, now: ts.Signature, role: Role, place: string): string[] {
    const ofArguments = role === "receives" ? "provides" : "receives";
    const parameters = old.parameters.flatMap((parameter, i) => {
      const [found, name] = [now.parameters[i], `${place}(${parameter.name})`];
      const isEmpty = /^(readonly )?\[\]$/.test(this.#checker.typeToString(this.#checker.getTypeOfSymbol(parameter)));
      if (found === undefined) return isEmpty ? [] : [`${name} is missing`];
      const [a, b] = [parameter, found].map((symbol) => this.#checker.getTypeOfSymbol(symbol)) as [ts.Type, ts.Type];
      return this.#compare(a, b, ofArguments, name);
    });
    const needsMore = role === "receives" && requiredCountOf(now) > requiredCountOf(old);
    const isVoid = (old.getReturnType().flags & ts.TypeFlags.Void) !== 0;
    return [
      ...parameters,
      ...(needsMore ? [`${place} needs more arguments`] : []),
      ...(isVoid ? [] : this.#compare(old.getReturnType(), now.getReturnType(), role, `${place}()`)),
    ];
  }

  #isBuiltIn(type: ts.Type): boolean {
    const file = type.getSymbol()?.declarations?.[0]?.getSourceFile();
    return nameOf(type) !== undefined && !type.aliasSymbol && !!file && this.#program.isSourceFileDefaultLibrary(file);
  }
}

/** Returns the members that a literal or a fake of an interface lacks. */
function newRequirements(name: string, old: ts.Type, now: ts.Type): string[] {
  if (!old.isClassOrInterface() || old.isClass()) return [];
  const olds = propertiesOf(old);
  const isRequired = (symbol: ts.Symbol | undefined) =>
    symbol !== undefined && !(symbol.flags & ts.SymbolFlags.Optional);
  const added = [...propertiesOf(now)].filter(
    ([member, symbol]) => isRequired(symbol) && !isRequired(olds.get(member)),
  );
  return added.map(([member]) => `${name}.${member} is required`);
}

/** Returns whether a type depends on a type parameter. */
function isGeneric(type: ts.Type): boolean {
  return type.isIntersection() ? type.types.some(isGeneric) : (type.flags & ts.TypeFlags.Instantiable) !== 0;
}

function isObject(type: ts.Type): boolean {
  return type.isIntersection() ? type.types.every(isObject) : (type.flags & ts.TypeFlags.Object) !== 0;
}

function isOptions(type: ts.Type): boolean {
  return nameOf(type)?.endsWith("Options") === true;
}

/** Returns the name of a class or interface, without the suffix that the bundler adds. */
function nameOf(type: ts.Type): string | undefined {
  const symbol = type.getSymbol();
  const isNamed = symbol !== undefined && symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface);
  return isNamed ? symbol.name.replace(/\$\d+$/, "") : undefined;
}

/** Returns the properties that a program can name. */
function propertiesOf(type: ts.Type): Map<string, ts.Symbol> {
  const named = type.getProperties().map((symbol) => [symbol.name.replace(/^__@(\w+)@\d+$/, "[$1]"), symbol] as const);
  return new Map(named.filter(([name]) => !/^(#|_|prototype$|toString$)/.test(name)));
}

function requiredCountOf({ declaration }: ts.Signature): number {
  const parameters = (declaration?.parameters ?? []) as readonly ts.ParameterDeclaration[];
  return parameters.filter(({ questionToken, dotDotDotToken }) => !questionToken && !dotDotDotToken).length;
}

function fewest(results: readonly string[][]): string[] {
  return results.reduce((best, result) => (result.length < best.length ? result : best));
}
