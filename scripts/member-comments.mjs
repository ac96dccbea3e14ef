import { parseAst } from "rollup/parseAst";

/** Removes the comments that esbuild keeps on the members of classes and objects. Keeps all lines in place for the source map. */
export function withoutDocstrings(text) {
  return withoutPropertyComments(withoutClassComments(text));
}

function withoutPropertyComments(text) {
  if (!/^\s*\/\//m.test(text)) return text;
  const gaps = [];
  const visit = (node) => {
    if (typeof node !== "object" || node === null) return;
    if (node.type === "ObjectExpression")
      gaps.push(...node.properties.map(({ start }, i) => [node.properties[i - 1]?.end ?? node.start, start]));
    Object.values(node).forEach(visit);
  };
  visit(parseAst(text));
  let kept = "";
  let from = 0;
  for (const [gap, start] of gaps.sort(([a], [b]) => a - b)) {
    kept += text.slice(from, gap) + text.slice(gap, start).replaceAll(/\n *\/\/.*/g, "\n");
    from = start;
  }
  return kept + text.slice(from);
}

function withoutClassComments(text) {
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
