/**
 * The narration levels and their languages. Apart from the text, because the page offers the choice without
 * loading it.
 */

export const LANGUAGES = ["en", "de"] as const;
export type Language = (typeof LANGUAGES)[number];

export type Level = "novice" | "operator" | "raw" | "novice_de" | "operator_de";

export const LEVELS: readonly Level[] = ["novice", "operator", "raw", "novice_de", "operator_de"];

export function languageOf(level: Level): Language {
  return level.endsWith("_de") ? "de" : "en";
}

export function isNovice(level: Level): boolean {
  return level.startsWith("novice");
}
