import type { MarkdownRenderer } from "vitepress";

const UNBROKEN_LENGTH_MAX = 20;

/** Returns HTML in which a name can wrap between its words. */
export function wrappable(name: string): string {
  return name.replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[_./=])(?=\w)/g, "<wbr>");
}

/** Lets long inline code wrap between its words. One long name would otherwise push a table's last column out of view. */
export function longNames(md: MarkdownRenderer): void {
  const render = md.renderer.rules.code_inline;
  if (render === undefined) throw new Error("the renderer has no rule for inline code");
  md.renderer.rules.code_inline = (tokens, index, ...rest) => {
    const html = render(tokens, index, ...rest);
    if ((tokens[index]?.content.length ?? 0) <= UNBROKEN_LENGTH_MAX) return html;
    return html.replace(/>[^<]+</, wrappable);
  };
}
