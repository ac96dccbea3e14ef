import type { DefaultTheme } from "vitepress";

/**
 * Selects and ranks the pages of the search. VitePress sends the ranking functions to the browser as text, so they can
 * use only their arguments.
 */
export const search: DefaultTheme.LocalSearchOptions = {
  // The API reference would make up most of the index, and hide the pages that explain its names.
  _render: (source, env, md) => (env.relativePath.startsWith("reference/api/") ? "" : md.render(source, env)),
  miniSearch: {
    searchOptions: {
      // In a pasted error message, the code is a long word among many common ones.
      boostTerm: (word) => (word.length >= 12 ? 5 : 1),
      // A common word is explained by a concept page or a guide, and only used by the references.
      boostDocument: (id) => (/\/concepts\/(messaging|cluster)/.test(id) ? 3 : id.includes("/guides/") ? 1.3 : 1),
      // Only the last word can be incomplete. As prefixes, "a" and "to" would match most of the manual.
      prefix: (_word, index, words) => index === words.length - 1,
    },
  },
};
