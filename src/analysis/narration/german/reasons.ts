/**
 * Translates the reason for a refusal. Reasons are part of the hashed run and so stay English there; an unknown
 * one is left as it is.
 */

const REASONS: readonly (readonly [RegExp, string])[] = [
  [/^(\S+) is frozen: .*/, "$1 ist eingefroren, neue Vorschläge sind nicht erlaubt"],
  [/^proposal (\d+) on (\S+) is still open$/, "über $2 wird schon abgestimmt (Vorschlag $1)"],
  [/^nobody could vote on (.+): no agent is up$/, "über $1 könnte niemand abstimmen, denn kein Agent läuft"],
  [/^there is no variable "(.+?)"; there are: (.+)$/, "eine Variable „$1“ gibt es nicht; es gibt $2"],
  [/^there is no variable "(.+)"$/, "eine Variable „$1“ gibt es nicht"],
  [
    /^(\S+) is at version (\d+); the proposal was made for version (\d+)$/,
    "$1 ist schon bei Version $2, der Vorschlag galt für Version $3",
  ],
  [/^(\S+) is at version (\d+) already$/, "$1 ist schon bei Version $2"],
  [
    /^(\S+) must be between (\S+) and (\S+); (\S+) is (?:above|below)$/,
    "$1 muss zwischen $2 und $3 liegen, nicht bei $4",
  ],
  [/^(\S+) must be a whole number; (\S+) is not$/, "$1 muss eine ganze Zahl sein, nicht $2"],
  [/^(\S+) must be one of (.+); "(.+)" is not$/, "$1 muss eins von $2 sein, nicht „$3“"],
  [/^(\S+) must be a number; got (.+)$/, "$1 muss eine Zahl sein, nicht $2"],
  [
    /^(\S+) is as it began: nothing to take back$/,
    "$1 ist noch wie am Anfang, es gibt nichts zurückzunehmen",
  ],
  [
    /^version (\d+) of (\S+) has brought back version (\d+) already$/,
    "Version $1 von $2 hat schon Version $3 zurückgebracht",
  ],
  [/^proposal (\d+) is .*: there is nothing to take back$/, "bei Vorschlag $1 gibt es nichts zurückzunehmen"],
  [/^(\S+) is (\S+) already$/, "$1 ist schon $2"],
];

export function germanReason(reason: string): string {
  const [pattern, german] = REASONS.find(([known]) => known.test(reason)) ?? [];
  return pattern === undefined || german === undefined ? reason : reason.replace(pattern, german);
}
