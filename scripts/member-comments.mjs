import { parseAst } from "rollup/parseAst";

/** Removes the comments that esbuild keeps on the members of classes. Keeps all lines in place for the source map. */
export function withoutDocstrings(text) {
  if (!text.includes("/**")) return text;
  const classes = parseAst(text).body.filter(({ type }) => type === "ClassDeclaration");
  let kept = "";
  let from = 0;
  for (const { body } of classes) {
    for (const [i, { start }] of body.body.entries()) {
      const gap = body.body[i - 1]?.end ?? body.start + 1;
      kept += text.slice(from, gap) + text.slice(gap, start).replaceAll(/.+\n/g, "\n");
      from = start;
    }
  }
  return kept + text.slice(from);
}
