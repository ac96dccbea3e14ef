import type { DefaultTheme } from "vitepress";

/** Ranks the results of the search. VitePress sends these functions to the browser as text, so they can use only their arguments. */
export const search: DefaultTheme.LocalSearchOptions = {
  miniSearch: {
    searchOptions: {
      // The API reference has a heading for every name, and would otherwise hide the pages that explain it.
      boostDocument: (address: string) => (address.startsWith("/reference/api/") ? 0.4 : 1),
      // In a pasted error message, the code is a long word among many common ones.
      boostTerm: (word) => (word.length >= 12 ? 5 : 1),
      // Only the last word can be incomplete. As prefixes, "a" and "to" would match most of the manual.
      prefix: (_word, index, words) => index === words.length - 1,
    },
  },
};
