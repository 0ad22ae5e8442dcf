/**
 * The full-text index of scenarios, chapters, labs and the manual. The build writes it (tools/manual/), and the
 * dashboard's Search and the manual's pages read it.
 */
import MiniSearch, { type Options, type SearchOptions, type SearchResult } from "minisearch";
import { wordsOf } from "#analysis/search/match.ts";

/** Relative to the dashboard. Like the manual, it is not precached. */
export const INDEX_ADDRESS = "manual/search-index.json";

export interface SearchDocument {
  /** Of a thing that the dashboard also has a command for, that command's id. */
  readonly id: string;
  readonly kind: "Scenario" | "Chapter" | "Lab" | "Manual";
  readonly title: string;
  /** The page or chapter that it is a section of. */
  readonly parent?: string;
  readonly keywords?: string;
  readonly text: string;
  /** Relative to the dashboard. */
  readonly address: string;
  /** A factor on its score. */
  readonly weight: number;
}

export interface ExcerptPart {
  readonly text: string;
  readonly isMatch: boolean;
}

export interface Hit extends Pick<SearchDocument, "id" | "kind" | "address"> {
  /** With its parent's in front. */
  readonly title: string;
  readonly excerpt: readonly ExcerptPart[];
  /** Whether it has a query of several words as one phrase. */
  readonly hasPhrase: boolean;
}

export type TextIndex = MiniSearch<SearchDocument>;

const WORD = /[\p{L}\p{N}]+/gu;
const STOP_WORDS = new Set(
  "a an and are as at be by do for how i in is it my of on or that the to what with".split(" "),
);

/** "Grading", "graded" and "grades" are one term. */
function termOf(word: string): string | null {
  if (STOP_WORDS.has(word.toLowerCase())) return null;
  const [plain = ""] = wordsOf(word);
  return plain.replace(/(?<=\p{L}{3})(ing|ed|e)$/u, "").replace(/(?<=\p{L}{2})([bgmnpt])\1$/u, "$1") || null;
}

const OPTIONS: Options<SearchDocument> = {
  fields: ["title", "parent", "keywords", "text"],
  storeFields: ["kind", "title", "parent", "text", "address", "weight"],
  tokenize: (text) => text.match(WORD) ?? [],
  processTerm: termOf,
  searchOptions: {
    combineWith: "AND",
    boost: { title: 4, keywords: 3, parent: 1.5 },
    boostDocument: (_id, _term, stored) => Number(stored?.["weight"]),
  },
};

/** The text of the index file. */
export function writeIndex(documents: readonly SearchDocument[]): string {
  const index = new MiniSearch(OPTIONS);
  index.addAll(documents);
  return JSON.stringify(index);
}

export function readIndex(text: string): Promise<TextIndex> {
  return MiniSearch.loadJSONAsync(text, OPTIONS);
}

/** Whole words; if nothing has them, a last word that is still being typed; and at last, misspelt words. */
const ATTEMPTS: readonly SearchOptions[] = [
  {},
  { prefix: (_term, index, terms) => index === terms.length - 1 },
  { fuzzy: (term) => term.length > 5 && 0.2 },
];

const HITS_MAX = 20;
/** So that one page or chapter does not fill the list. */
const SECTIONS_OF_ONE_MAX = 3;
const QUERY_LENGTH_MAX = 200;

/** The factor on the score of a document that has the words as one phrase. */
const PHRASE_BOOST = 4;

/** Matches the words in a row, with any endings. Stop words count here, so "hand in" is a phrase. */
function phraseOf(query: string): RegExp | undefined {
  const words = (query.match(WORD) ?? []).map((word) => {
    const term = termOf(word);
    return term === null ? `${word}s?` : `${term}\\p{L}*`;
  });
  return words.length < 2 ? undefined : new RegExp(`(?<!\\p{L})${words.join("[\\s_-]+")}(?!\\p{L})`, "iu");
}

/** Best first. */
export function search(index: TextIndex, query: string): readonly Hit[] {
  const words = query.slice(0, QUERY_LENGTH_MAX);
  const phrase = phraseOf(words);
  for (const options of ATTEMPTS) {
    const results = index
      .search(words, options)
      .map((result): SearchResult => {
        const hasPhrase = phrase?.test(`${result["title"]}. ${result["text"]}`) ?? false;
        return { ...result, hasPhrase, score: result.score * (hasPhrase ? PHRASE_BOOST : 1) };
      })
      .sort((a, b) => b.score - a.score);
    const counts = new Map<string, number>();
    const kept = results.filter(({ kind, title, parent = title }) => {
      const count = (counts.get(`${kind} ${parent}`) ?? 0) + 1;
      counts.set(`${kind} ${parent}`, count);
      return count <= SECTIONS_OF_ONE_MAX;
    });
    if (kept.length > 0)
      return kept.slice(0, HITS_MAX).map(({ id, kind, title, parent, text, address, terms, hasPhrase }) => ({
        ...{ id, kind, address, hasPhrase },
        title: parent === undefined ? title : `${parent} › ${title}`,
        excerpt: excerptOf(text, terms, phrase),
      }));
  }
  return [];
}

const EXCERPT_LENGTH = 150;
const LEAD_LENGTH = 40;

/** The passage with the phrase, or else the first that has the most of the terms. */
function excerptOf(text: string, terms: readonly string[], phrase?: RegExp): readonly ExcerptPart[] {
  const matches = [...text.matchAll(WORD)]
    .map(({ 0: word, index }) => ({ start: index, end: index + word.length, term: termOf(word) ?? "" }))
    .filter(({ term }) => terms.includes(term));
  const countFrom = (from: number): number =>
    new Set(
      matches
        .filter(({ start, end }) => start >= from && end <= from + EXCERPT_LENGTH - LEAD_LENGTH)
        .map(({ term }) => term),
    ).size;
  const best =
    phrase?.exec(text)?.index ??
    matches.reduce(
      (known, { start }) => (countFrom(start) > countFrom(known) ? start : known),
      matches[0]?.start ?? 0,
    );
  const from = best <= LEAD_LENGTH ? 0 : Math.min(best, text.indexOf(" ", best - LEAD_LENGTH) + 1 || best);
  const space = text.indexOf(" ", from + EXCERPT_LENGTH);
  const to = space < 0 ? text.length : space;
  const parts: ExcerptPart[] = [];
  let at = from;
  for (const { start, end } of matches.filter((match) => match.start >= from && match.end <= to)) {
    parts.push(
      { text: text.slice(at, start), isMatch: false },
      { text: text.slice(start, end), isMatch: true },
    );
    at = end;
  }
  const plain = (words: string): ExcerptPart => ({ text: words, isMatch: false });
  return [plain(from > 0 ? "… " : ""), ...parts, plain(text.slice(at, to) + (to < text.length ? " …" : ""))];
}
