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
    too_large: "This run is too large to replay in the background.",
    forgotten: "Earlier causes are no longer retained.",
  },
  de: {
    start: "„{title}“ beginnt",
    not_here: "Dieses Ereignis gibt es in diesem Branch nicht.",
    too_large: "Dieser Lauf ist zu groß, um ihn im Hintergrund erneut abzuspielen.",
    forgotten: "Frühere Ursachen sind nicht mehr gespeichert.",
  },
};

export function tellEnd(end: Lost | "start", title: string, language: Language): string {
  return ENDS[language][end].replace("{title}", title);
}
