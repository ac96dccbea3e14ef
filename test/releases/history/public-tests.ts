// Tests beside the sources import public names from the files that declare them. This module leads these imports to the
// installed packages, and finds the tests that need nothing else from the client or the server.
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { RECORDS } from "../release.ts";
import { changeFixtures } from "./fixture-changes.ts";

const TESTS =
  /^(packages\/(client|server)\/src|test\/(scenario(?!\/(contract|validators)\/)|manual|docs(?!\/site\/)|protobuf))\/.*\.test\.ts$/;
const FIXTURES = /^test\/|fixture|^packages\/client\/src\/testing\//;
/** These run the examples of the manual. They use the sources only to collect pitfalls. */
const GUIDES =
  /^test\/(scenario|manual|docs)\/(documentation|documented-(tests|shell)|test-frameworks|testing-guide)\./;
const IMPORT = /^import (?!type )([^;"]+) from "([^"]+)";/gm;

/** What a file uses, with its fixtures. */
interface Uses {
  packages: boolean;
  sources: boolean;
}

/** Rewrites the tests in the folder of a release, and returns the paths of those that use only its public API. */
export function preparePublicTests(release: string, folder: string): string[] {
  changeFixtures(release, folder);
  const surface = readFileSync(join(RECORDS, release, "surface.txt"), "utf8");
  const exported = new Set(surface.match(/(?<=^export ).+/gm));
  const entries = [...new Set(surface.match(/(?<=^export )\S+/gm))];
  const known = new Map<string, Uses>();

  /** Returns the import of a name from the entry of a source file, if the name is public. */
  const publicImport = (source: string, name: string): string | undefined => {
    const [, owner, , part = ""] = source.replace(/\.ts$/, "").split("/");
    const main = `@pulsewire/${owner}`;
    const entry = entries.includes(`${main}/${part}`) ? `${main}/${part}` : main;
    // The public class takes the runtime as an option.
    if (name === "CoreClient" || name === "FullClient") {
      return `import { PulsarClient as Public } from "${main}"; class ${name} extends Public { constructor(options, runtime) { super(options && { runtime, ...options }); } }`;
    }
    return exported.has(`${entry} ${name.split(" ")[0]}`) ? `import { ${name} } from "${entry}";` : undefined;
  };

  const usesOf = (file: string): Uses => {
    const uses = known.get(file) ?? { packages: false, sources: false };
    if (known.has(file) || !existsSync(join(folder, file))) return uses;
    known.set(file, uses);
    const rewritten = (statement: string, clause: string, from: string): string => {
      uses.packages ||= /^@pulsewire\/(client|server|pulsar-client)/.test(from);
      uses.sources ||= /^@pulsewire\/(tools|workbench)/.test(from);
      if (!from.startsWith(".")) return statement;
      const source = join(dirname(file), from);
      if (FIXTURES.test(source)) {
        const { packages, sources } = usesOf(source);
        uses.packages ||= packages;
        uses.sources ||= sources;
        return statement;
      }
      const imports = namesIn(clause).map((name) => publicImport(source, name));
      const isPublic = !imports.includes(undefined);
      uses[isPublic ? "packages" : "sources"] = true;
      return isPublic ? imports.join(" ") : statement;
    };
    writeFileSync(join(folder, file), readFileSync(join(folder, file), "utf8").replace(IMPORT, rewritten));
    return uses;
  };

  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => TESTS.test(file) && (GUIDES.test(file) || (usesOf(file).packages && !usesOf(file).sources)))
    .sort();
}

/** Returns the values that an import names, such as `default as Pulsar` and `MessageId`. */
function namesIn(clause: string): string[] {
  const names = clause.replace(/^\w/, "default as $&").split(/[{},]/);
  return names.map((name) => name.trim()).filter((name) => name !== "" && !name.startsWith("type "));
}
