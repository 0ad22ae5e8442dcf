/** Chooses the language of a lesson's texts. German is optional and falls back to English. */
import type { Language } from "../../../analysis/narration/language.ts";
import type { Lesson, Text } from "../model/lesson.ts";

export function textIn(text: Text, language: Language): string {
  return text[language] ?? text.en;
}

/** A lesson is translated as a whole or not at all, so its title tells. */
export function languageOfLesson({ title }: Lesson, wanted: Language): Language {
  return title[wanted] === undefined ? "en" : wanted;
}
