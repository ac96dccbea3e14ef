import { readFile } from "node:fs/promises";
import { join, relative } from "node:path";
import type { Plugin } from "esbuild";
import { bundle, root } from "./bundle.ts";

/** Replaces a text of the product, which must occur exactly once. */
export interface Edit {
  /** From the root of the repository. */
  file: string;
  from: string;
  to: string;
}

/** Applies an edit. Throws an `Error` if the text does not occur exactly once. */
function edited(text: string, { file, from, to }: Edit): string {
  const parts = text.split(from);
  if (parts.length === 2) return parts.join(to);
  throw new Error(`${file} contains this text ${parts.length - 1} times instead of once:\n${from}`);
}

/** Applies edits to files when they are loaded. */
function editing(edits: readonly Edit[], applied: Set<Edit>): Plugin {
  return {
    name: "editing",
    setup({ onLoad }) {
      onLoad({ filter: /\.ts$/ }, async ({ path }) => {
        const file = relative(root, path).replaceAll("\\", "/");
        const wanted = edits.filter((edit) => edit.file === file);
        if (wanted.length === 0) return undefined;
        let contents = await readFile(path, "utf8");
        for (const edit of wanted) {
          contents = edited(contents, edit);
          applied.add(edit);
        }
        return { contents, loader: "ts" };
      });
    },
  };
}

export interface EditedProgram {
  /** From the root of the repository. */
  readonly entry: string;
  /** Distinguishes programs with the same entry. */
  readonly name: string;
  readonly edits: readonly Edit[];
}

/** Bundles a program with edits. Throws an `Error` if an edit does not apply. */
export async function buildEdited({ entry, name, edits }: EditedProgram): Promise<string> {
  const file = `${entry} ${name}`.replaceAll(/[^a-zA-Z0-9]+/g, "-");
  const outfile = join(root, ".cache", "mutations", `${file}.mjs`);
  const applied = new Set<Edit>();
  await bundle({ entry, outfile, plugins: [editing(edits, applied)] });
  const missing = edits.filter((edit) => !applied.has(edit));
  if (missing.length > 0) throw new Error(`${entry} does not import ${missing.map(({ file }) => file).join(", ")}`);
  return outfile;
}
