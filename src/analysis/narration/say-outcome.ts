/** Sentences on outcomes in the language of the reader; which values one needs, its English template says. */

import type { Language } from "../lessons/lesson.ts";
import { OUTCOMES, type OutcomeMessages, type OutcomeName } from "./english/outcomes.ts";
import { GERMAN_OUTCOMES, germanFigures, germanReason } from "./german/index.ts";

const MESSAGES: Readonly<Record<Language, OutcomeMessages>> = { en: OUTCOMES, de: GERMAN_OUTCOMES };

type Hole<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | Hole<Rest> : never;
type Values<N extends OutcomeName> = Readonly<Record<Hole<(typeof OUTCOMES)[N]>, string | number>>;

/** A sentence by its name, with the values it speaks of. */
export type Say = <N extends OutcomeName>(name: N, values: Values<N>) => string;

export function sayIn(language: Language): Say {
  const messages = MESSAGES[language];
  const write = language === "de" ? germanFigures : (text: string) => text;
  const inWords = (hole: string, value: unknown): string =>
    hole === "reason" && language === "de" ? germanReason(String(value)) : String(value);
  return (name, values: Readonly<Record<string, string | number>>) =>
    write(messages[name].replace(/\{(\w+)\}/g, (_, hole: string) => inWords(hole, values[hole])));
}
