import { existsSync } from "node:fs";
import { join, posix } from "node:path";
import type { MarkdownRenderer } from "vitepress";

const root = join(import.meta.dirname, "..", "..");

/** Pages of the site whose text is a file outside `docs`, by the path of that file. */
const INCLUDED: Readonly<Record<string, string>> = {
  "ARCHITECTURE.md": "concepts/architecture.md",
  "CHANGELOG.md": "reference/changelog.md",
  "protocol/README.md": "reference/protocol.md",
};

/** Returns the path of a page's text in the repository. */
function sourceOf(page: string): string {
  return Object.keys(INCLUDED).find((file) => INCLUDED[file] === page) ?? `docs/${page}`;
}

/** Returns the address of a repository file on the site, or `undefined` if the file is not part of the site. */
function addressOf(file: string): string | undefined {
  if (!existsSync(join(root, file))) throw new Error(`A page contains a link to ${file}, which does not exist`);
  const page = INCLUDED[file] ?? (file.startsWith("docs/") ? file.slice("docs/".length) : undefined);
  return page === undefined ? undefined : `/${page}`;
}

/**
 * Resolves links as the repository does, from the file that contains them. The same Markdown files therefore work in the
 * repository and on the site. A link to a file outside the site becomes text, which names the path of the file once.
 */
export function repositoryLinks(md: MarkdownRenderer): void {
  md.core.ruler.push("repository-links", ({ tokens, env, Token }) => {
    // Titles of boxes are rendered without a path. They contain no links.
    const page = (env as { relativePath?: string }).relativePath;
    if (page === undefined || page.startsWith("reference/api/")) return;
    const folder = posix.dirname(sourceOf(page));
    const html = (content: string) => Object.assign(new Token("html_inline", "", 0), { content });
    for (const inline of tokens.map(({ children }) => children ?? [])) {
      for (const [index, token] of inline.entries()) {
        const href = token.type === "link_open" ? (token.attrGet("href") ?? "") : "";
        if (!/^[^:#/][^:#]*(#|$)/.test(href)) continue;
        const [path, hash] = href.split("#") as [string, string?];
        const file = posix.join(folder, path);
        if (/^docs\/playground\/?$/.test(file)) {
          // The playground is not a page of VitePress, which neither checks nor routes a link with a target.
          token.attrSet("href", `${posix.relative(posix.dirname(page), "playground")}/`);
          token.attrSet("target", "_self");
          continue;
        }
        const address = addressOf(file);
        if (address !== undefined) {
          token.attrSet("href", address + (hash === undefined ? "" : `#${hash}`));
          continue;
        }
        const end = inline.findIndex(({ type }, position) => position > index && type === "link_close");
        inline[index] = html("");
        const isNamed = inline.slice(index, end).some(({ content }) => content === file);
        inline[end] = html(isNamed ? "" : ` (<code>${md.utils.escapeHtml(file)}</code> in the repository)`);
      }
    }
  });
}
