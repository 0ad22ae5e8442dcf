/**
 * Sentences for the end of a chain of causes that no input started: the start of the run, or the limit of what is
 * known.
 */

import type { Language } from "../lessons/lesson.ts";

/** Why the rest of a chain is not known. */
export type Lost = "not_here" | "too_large" | "forgotten";

type Ends = Readonly<Record<Lost | "start", string>>;

const ENDS: Readonly<Record<Language, Ends>> = {
  en: {
    start: "“{title}” starts",
    not_here: "This event has not happened in this branch.",
    too_large: "This world is too large to run a part of it again beside the one that is shown.",
    forgotten: "Earlier causes are no longer kept.",
  },
  de: {
    start: "„{title}“ beginnt",
    not_here: "Dieses Ereignis hat es in diesem Zweig nicht gegeben.",
    too_large:
      "Diese Welt ist zu groß, um einen Teil davon neben der gezeigten noch einmal laufen zu lassen.",
    forgotten: "Frühere Ursachen werden nicht mehr aufbewahrt.",
  },
};

export function tellEnd(end: Lost | "start", title: string, language: Language): string {
  return ENDS[language][end].replace("{title}", title);
}
