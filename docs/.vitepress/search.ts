import type { DefaultTheme } from "vitepress";

/**
 * Selects and ranks the pages of the search. VitePress sends the ranking functions to the browser as text, so they can
 * use only their arguments.
 */
export const search: DefaultTheme.LocalSearchOptions = {
  // The API reference would make up most of the index, and hide the pages that explain its names.
  _render: (source, env, md) => (env.relativePath.startsWith("reference/api/") ? "" : md.render(source, env)),
  miniSearch: {
    // By default, symbols do not end a word, so "ssl" would not find `pulsar+ssl`.
    options: { tokenize: (text) => text.split(/[^\p{L}\p{N}]+/u) },
    searchOptions: {
      // Filler words would favour long sections. They stay in a query without other words, because "to" can become "topic".
      tokenize: (query) => {
        const words = query.split(/[^\p{L}\p{N}]+/u).filter((word) => word !== "");
        const filler = /^(an?|the|how|what|why|when|where|to|do|does|i|my|can|is|are|of|in|on|for|with|and|use)$/i;
        const telling = words.filter((word) => !filler.test(word));
        return telling.length > 0 ? telling : words;
      },
      // In a pasted error message, the code is a long word among many common ones.
      boostTerm: (word) => (word.length >= 12 ? 5 : 1),
      boostDocument: (id, word) => {
        // Other pages mention an error's code too. A short code, such as `Timeout`, is also a common word.
        if (word.length >= 12 && id.endsWith(`/reference/errors#${word}`)) return 5;
        // The index knows no word stems, so it would not connect "deploy" with the guide "Deploying".
        if (id.includes(`/guides/${word.replace(/ing$/, "")}ing#`)) return 8;
        // A common word is explained by a concept page or a guide, and only used by the references.
        return /\/concepts\/(messaging|cluster)/.test(id) ? 3 : id.includes("/guides/") ? 2 : 1;
      },
      // The last word can be incomplete, and a longer one can have an ending, as "deploy" has in "deploying".
      prefix: (word, index, words) => index === words.length - 1 || word.length >= 5,
      // Many names of settings start with one word, such as "tls". Together, they must not outweigh a heading.
      weights: { prefix: 0.2, fuzzy: 0.2 },
      // A short word with another letter is another word, such as "light" for "night".
      fuzzy: (word) => (word.length >= 6 ? 0.2 : false),
    },
  },
};
