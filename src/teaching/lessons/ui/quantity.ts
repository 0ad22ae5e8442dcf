/** Formats quantities to match a lesson's language: "1.5 s" in English, "1,5 s" in German, where the dot groups thousands. */

import type { Language } from "../../../analysis/narration/language.ts";
import { formatNumber } from "../../../web/widgets/format.ts";
import type { Stated } from "../model/figures.ts";
import type { Lesson } from "../model/lesson.ts";

export interface Quantity {
  readonly write: (value: number | null, unit?: string) => string;
  readonly unitOf: (unit: string) => string;
}

const GERMAN_UNITS: Readonly<Record<string, string>> = {
  "per s": "pro s",
  "per h": "pro h",
  credits: "Credits",
  points: "Prozentpunkte",
};

const ENGLISH: Quantity = { write: formatNumber, unitOf: (unit) => unit };

const GERMAN: Quantity = {
  write: (value, unit = "") => formatNumber(value, GERMAN.unitOf(unit)).replace(/(\d)\.(?=\d)/, "$1,"),
  unitOf: (unit) => GERMAN_UNITS[unit] ?? unit,
};

export function quantityIn(language: Language): Quantity {
  return language === "de" ? GERMAN : ENGLISH;
}

/** Replaces each `{figure}` in a lesson's text with its measured value. */
export function withFigures(
  text: string,
  lesson: Lesson,
  figures: Readonly<Record<string, Stated>>,
  language: Language,
): string {
  const { write } = quantityIn(language);
  return text.replace(/\{(\w+)\}/g, (_, id: string) => {
    const value = figures[id]?.value;
    return typeof value === "number" ? write(value, lesson.figures[id]?.unit) : String(value);
  });
}
