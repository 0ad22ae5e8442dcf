/**
 * Sentences for the end of a chain of causes that no input started: the start of the run, or the limit of what is
 * known.
 */

import type { Language } from "./language.ts";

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

const ORIGINS = {
  en: {
    start: "This follows from the start of the run.",
    timer: "A timer set this off. No earlier event is known to have led to it.",
    no_fault: "A timeout expired, although no injected fault was in force there.",
    forgotten: "What led to this is not retained at this point of the run.",
    search: "The agents keep trying other values by themselves.",
    conditions: "The conditions changed without an action of yours.",
  },
  de: {
    start: "Das folgt aus dem Start des Laufs.",
    timer: "Ein Timer hat das ausgelöst. Ein früheres Ereignis als Ursache ist nicht bekannt.",
    no_fault: "Ein Timeout lief ab, obwohl dort kein injizierter Fehler wirkte.",
    forgotten: "Was dazu führte, ist an dieser Stelle des Laufs nicht gespeichert.",
    search: "Die Agenten probieren von sich aus laufend andere Werte.",
    conditions: "Die Bedingungen haben sich ohne einen Eingriff geändert.",
  },
} as const;

/** Why a short explanation does not begin with an input. */
export function tellOrigin(origin: keyof typeof ORIGINS.en, language: Language): string {
  return ORIGINS[language][origin];
}
