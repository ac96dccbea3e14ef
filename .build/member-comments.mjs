import ts from "typescript";

/** Removes the docstrings that esbuild keeps on the members of classes. Keeps all lines in place for the source map. */
export function withoutDocstrings(text) {
  const ranges = [];
  const visit = (node) => {
    if (ts.isClassElement(node)) ranges.push(...(ts.getLeadingCommentRanges(text, node.pos) ?? []));
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile("module.js", text, ts.ScriptTarget.Latest));
  let kept = "";
  let from = 0;
  for (const { pos, end } of ranges.filter(({ pos }) => text.startsWith("/**", pos))) {
    kept += text.slice(from, pos).replace(/ +$/, "") + text.slice(pos, end).replace(/.+/g, "");
    from = end;
  }
  return kept + text.slice(from);
}
