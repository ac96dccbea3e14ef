// Writes the sections of docs/reference/errors.md from the docstrings of the client's error codes.
//   npm run generate -- errors   updates the page
//   npm run check -- errors      fails if it is out of date
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { folderOf, root } from "./packages.mjs";

const SECTIONS = { ClientErrorCode: "Errors of the client", ServerErrorName: "Errors of the broker" };
const PAGE = join(root, "docs", "reference", "errors.md");
const MARKER = "<!-- npm run generate -- errors writes the rest of this page. -->\n";

const source = readFileSync(join(folderOf("client"), "src", "errors", "error-codes.ts"), "utf8");

function entriesOf(type) {
  const [members] = source.split(`export type ${type} =`)[1].split('";\n');
  return [...`${members}"`.matchAll(/(?:\/\*\*(.*?)\*\/)?\s*\| "(\w+)"/gs)].map(([, docstring = "", code]) => {
    const text = docstring.replace(/\s*\n\s*\*?\s*/g, " ").trim();
    const [, cause, retry, remedy] = /^(.+) @retry (yes|no|sometimes) @remedy (.+)$/.exec(text) ?? [];
    if (cause === undefined) throw new Error(`The code ${code} needs a docstring with its cause, @retry and @remedy`);
    return `\n### ${code}\n\n${cause} Retryable: ${retry}.\n\n**Remedy:** ${remedy}\n`;
  });
}

const sections = Object.entries(SECTIONS).map(([type, heading]) => `\n## ${heading}\n${entriesOf(type).join("")}`);
const page = readFileSync(PAGE, "utf8");
const text = page.split(MARKER)[0] + MARKER + sections.join("");
if (!process.argv.includes("--check")) writeFileSync(PAGE, text);
else if (text !== page) {
  console.error(`${PAGE} differs from the error codes. Run: npm run generate -- errors`);
  process.exitCode = 1;
}
