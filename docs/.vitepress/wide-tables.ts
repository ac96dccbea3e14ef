import type { MarkdownRenderer } from "vitepress";

/** The width of the text on a phone of 390 px, and what a cell and its widest characters take of it, in px. */
const PHONE = { width: 342, cell: 22, character: 8.6, code: 12 };

/** Returns about how wide the widest word of a cell is. */
function widthOf(html: string): number {
  const words = html
    .replaceAll("<wbr>", " ")
    .replace(/<[^>]*>/g, "")
    .replace(/&\w+;/g, "x")
    .split(/\s/);
  const longest = Math.max(...words.map(({ length }) => length));
  return PHONE.cell + longest * PHONE.character + (html.includes("<code") ? PHONE.code : 0);
}

/** Marks the tables that are too wide for a phone, which then shows each row as a block with the titles of its cells. */
export function wideTables(md: MarkdownRenderer): void {
  const render = md.renderer.rules.table_open;
  if (render === undefined) throw new Error("the renderer has no rule for tables");
  md.renderer.rules.table_open = (tokens, start, options, env, renderer) => {
    const table = tokens.slice(
      start,
      tokens.findIndex(({ type }, index) => index > start && type === "table_close"),
    );
    const cells = table.flatMap((open, index) =>
      /^t[hd]_open$/.test(open.type) ? { open, parts: table[index + 1]?.children ?? [] } : [],
    );
    const titles = cells
      .filter(({ open }) => open.tag === "th")
      .map(({ parts }) => parts.map(({ content }) => content).join(""));
    const widths = titles.map(() => 0);
    for (const [index, { parts }] of cells.entries()) {
      // Rendering a link would rewrite its address twice.
      const words = parts.filter(({ type }) => type === "text" || type === "code_inline");
      const column = index % titles.length;
      widths[column] = Math.max(widths[column] ?? 0, widthOf(renderer.renderInline(words, options, env)));
    }
    const html = render(tokens, start, options, env, renderer);
    if (widths.reduce((sum, width) => sum + width) <= PHONE.width) return html;
    for (const [index, { open }] of cells.entries()) open.attrSet("data-title", titles[index % titles.length] ?? "");
    return html.replace("<table", '<table class="wide"');
  };
}
