// Splits the manual's pages into sections, and ranks the sections for a query.

import type { Token } from "marked";
import MiniSearch from "minisearch";
import { stemmer } from "stemmer";

export type Section = { path: string; page: string; heading: string; text: string };

const COMMON_WORDS = new Set(
  "a an and are as at be by can do does for from how i in is it my of on or the to what when why with".split(" "),
);
const SNIPPET_WORDS = 24;
const WORDS_BEFORE_MATCH = 4;

/** What a reader sees: the text of a link, but not its target. */
function plain(token: Token): string {
  if (token.type === "list") return token.items.map(plain).join(" ");
  if (token.type === "table") return token.rows.flat().map(plain).join(" ");
  if ("tokens" in token && token.tokens) return token.tokens.map(plain).join("");
  return "text" in token ? token.text : " ";
}

/** A page begins with its title, and each heading begins a section. */
export function sectionsOf(path: string, tokens: Token[]): Section[] {
  const sections: Section[] = [];
  for (const token of tokens) {
    const last = sections.at(-1);
    const text = plain(token);
    if (token.type === "heading") sections.push({ path, page: last?.page ?? text, heading: text, text: "" });
    else if (last) last.text += `${text} `;
  }
  return sections;
}

const words = (text: string) => text.split(/[^\p{L}\p{N}]+/u);
const term = (word: string) => (COMMON_WORDS.has(word.toLowerCase()) ? null : stemmer(word));

/** The passage of `text` around the first of these terms. */
function snippet(text: string, terms: string[]) {
  const all = text.trim().split(/\s+/);
  const match = all.findIndex((each) => words(each).some((word) => terms.includes(stemmer(word))));
  const start = Math.max(0, match - WORDS_BEFORE_MATCH);
  return (start ? "… " : "") + all.slice(start, start + SNIPPET_WORDS).join(" ");
}

/** Gives a function that finds at most `most` of these sections, the best first. */
export function searchOf<S extends Section>(sections: S[], most: number) {
  const index = new MiniSearch({
    fields: ["heading", "page", "text"],
    tokenize: words,
    processTerm: term,
    // The last word may still be incomplete.
    searchOptions: { boost: { heading: 2, page: 2 }, prefix: (_, position, terms) => position === terms.length - 1 },
  });
  index.addAll(sections.map((section, id) => ({ ...section, id })));
  return (query: string) =>
    index
      .search(query)
      .slice(0, most)
      .flatMap(({ id, terms }) => {
        const section = sections[id];
        return section ? { ...section, text: snippet(section.text, terms) } : [];
      });
}
