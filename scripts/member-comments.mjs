import { parseAst } from "rollup/parseAst";

/** Removes the comments that esbuild keeps on the members of classes and objects. Keeps all lines in place for the source map. */
export function withoutDocstrings(text) {
  if (!/\/\*\*|^\s*\/\//m.test(text)) return text;
  const gaps = [];
  const visit = (node) => {
    if (typeof node !== "object" || node === null) return;
    const members = { ClassBody: node.body, ObjectExpression: node.properties }[node.type] ?? [];
    gaps.push(...members.map(({ start }, i) => [members[i - 1]?.end ?? node.start, start]));
    Object.values(node).forEach(visit);
  };
  visit(parseAst(text));
  let kept = "";
  let from = 0;
  for (const [gap, start] of gaps.sort(([a], [b]) => a - b)) {
    // The first line of a gap has a brace or a comma, and the last one indents the member.
    kept += text.slice(from, gap) + text.slice(gap, start).replaceAll(/(?<=\n).+(?=\n)/g, "");
    from = start;
  }
  return kept + text.slice(from);
}
