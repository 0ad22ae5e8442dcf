/**
 * In whose words events are told, and in which language where it is not English. The raw form has none, so what stands around it
 * stays English.
 *
 * Apart from the words themselves: the page offers the choice before it has any of them.
 */

import type { Language } from "../lessons/lesson.ts";

export type Level = "novice" | "operator" | "raw" | "novice_de" | "operator_de";

export const LEVELS: readonly Level[] = ["novice", "operator", "raw", "novice_de", "operator_de"];

export function languageOf(level: Level): Language {
  return level.endsWith("_de") ? "de" : "en";
}
