import type { MarkdownRenderer } from "vitepress";

const UNBROKEN_LENGTH_MAX = 20;

/** Returns HTML in which a name can wrap between its words. */
export function wrappable(name: string): string {
  return name.replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[_./=])(?=\w)/g, "<wbr>");
}

function marked(name: string): string {
  const html = wrappable(name);
  return html === name ? name : `<span class="name">${html}</span>`;
}

/**
 * Lets long inline code wrap between its words. One long name would otherwise push a table's last column out of view.
 * The class `name` lets running text move a name to the next line whole.
 */
export function longNames(md: MarkdownRenderer): void {
  const render = md.renderer.rules.code_inline;
  if (render === undefined) throw new Error("the renderer has no rule for inline code");
  md.renderer.rules.code_inline = (tokens, index, ...rest) => {
    const html = render(tokens, index, ...rest);
    if ((tokens[index]?.content.length ?? 0) <= UNBROKEN_LENGTH_MAX) return html;
    return html.replace(/(?<=>)[^<]+(?=<)/, (code) => code.replace(/\S+/g, marked));
  };
}
