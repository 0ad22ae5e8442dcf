/** One card of an incident, and its limit of words. */

export interface IncidentCard {
  readonly tone: "neutral" | "problem" | "response" | "good" | "warning";
  readonly title: string;
  readonly detail?: string;
}

export type Sentences = readonly (string | false | null | undefined)[];

/** An optional sentence is left out if the card would have more words than this. */
export const CARD_WORDS_MAX = 20;

export function countWords(sentences: readonly string[]): number {
  return sentences.join(" ").split(" ").length;
}

/** The first sentence is the title. The optional ones are listed by importance. */
export function card(
  tone: IncidentCard["tone"],
  required: Sentences,
  optional: Sentences = [],
): IncidentCard {
  const kept = [...new Set(required.filter((one) => typeof one === "string"))];
  for (const sentence of optional)
    if (
      typeof sentence === "string" &&
      !kept.includes(sentence) &&
      (kept.length === 0 || countWords([...kept, sentence]) <= CARD_WORDS_MAX)
    )
      kept.push(sentence);
  const [title = "", ...others] = kept;
  return { tone, title, ...(others.length > 0 && { detail: others.join(" ") }) };
}

export function cardText({ title, detail }: IncidentCard): string {
  return detail === undefined ? title : `${title} ${detail}`;
}
