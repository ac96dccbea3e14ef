// Writes the sections of docs/reference/errors.md from the docstrings of the client's error codes.
//   npm run generate -- errors   updates the page
//   npm run check -- errors      fails if it is out of date
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { writePageEnd } from "./generated-files.mjs";
import { folderOf } from "./packages.mjs";

const SECTIONS = { ClientErrorCode: "Errors of the client", ServerErrorName: "Errors of the broker" };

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
writePageEnd("errors", "docs/reference/errors.md", sections.join(""));
