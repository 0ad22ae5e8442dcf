/**
 * Ranks things against a search text, best first. Every word of the text must be found. A title or keyword that equals
 * the whole text counts most, then words at the start of a title's or keyword's words, then the description. Initials
 * ("cwar" for "Compare with another run") count least.
 *
 * Invariant: an empty text matches everything in the order given, and equal scores keep that order.
 */

export interface Searchable {
  readonly group: string;
  readonly text: string;
  /** Synonyms, the most defining first. */
  readonly keywords?: readonly string[] | undefined;
  readonly description?: string | undefined;
  /** Added to the score of an exact match, to order kinds of things with the same name. */
  readonly bias?: number;
}

const EXACT = 100;
const PHRASE_IN_TITLE = 8;
const POINTS = { title: 8, keyword: 6, group: 5, insideTitle: 3, description: 2, initials: 0.5 };

export function matching<T extends Searchable>(things: readonly T[], text: string): readonly T[] {
  const words = wordsOf(text);
  if (text.trim() === "") return things;
  return things
    .map((thing) => ({ thing, score: words.length === 0 ? 0 : scoreOf(thing, words) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ thing }) => thing);
}

/** Without case, punctuation and plurals, and with American spellings made British. "10x" is "10", as "10×" is. */
export function wordsOf(text: string): readonly string[] {
  return (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map((word) =>
    word
      .replace(/(?<=^\d+)x$/, "")
      .replace(/(?<=\p{L}{3}[iy])z/gu, "s")
      .replace(/(?<=behavi|neighb)or/, "our")
      .replace(/(?<=\p{L}{2}[^su\d])s$/u, ""),
  );
}

function scoreOf(
  { group, text, keywords = [], description = "", bias = 0 }: Searchable,
  words: readonly string[],
): number {
  const title = wordsOf(text);
  const synonyms = keywords.map(wordsOf);
  // Joined, so that "gen_server" equals "GenServer" and "back pressure" equals "backpressure".
  const exact = [title, ...synonyms].findIndex((phrase) => phrase.join("") === words.join(""));
  const isPhraseInTitle = ` ${title.join(" ")}`.includes(` ${words.join(" ")}`);
  if (exact >= 0) return EXACT + bias - Math.max(0, exact - 1) + (isPhraseInTitle ? 1 : 0);
  const fields = [
    [POINTS.title, title],
    [POINTS.keyword, synonyms.flat()],
    [POINTS.group, wordsOf(group)],
    [POINTS.description, wordsOf(description)],
  ] as const;
  let score = 0;
  for (const word of words) {
    const atStart = fields.find(([, field]) => field.some((part) => part.startsWith(word)))?.[0] ?? 0;
    const points = Math.max(atStart, otherPoints(title, word));
    if (points === 0) return 0;
    score += points;
  }
  return score + (isPhraseInTitle && words.length > 1 ? PHRASE_IN_TITLE : 0) + 1 / (1 + text.length);
}

function otherPoints(title: readonly string[], word: string): number {
  // A short word is inside many others by chance, as "RAG" is in "stragglers".
  if (word.length > 3 && title.some((part) => part.includes(word))) return POINTS.insideTitle;
  return title
    .map((part) => part[0])
    .join("")
    .includes(word)
    ? POINTS.initials
    : 0;
}
