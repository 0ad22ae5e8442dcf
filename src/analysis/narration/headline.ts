/** What a scenario is and what to try, in the language of the reader; undefined where the scenario says it itself. */

import type { Language } from "../lessons/lesson.ts";
import { GERMAN_HEADLINES } from "./german/index.ts";

export function headlineIn(language: Language, scenario: string): string | undefined {
  return language === "de" ? GERMAN_HEADLINES[scenario] : undefined;
}
