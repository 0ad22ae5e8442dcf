/** A measured crash impact in words. */

import type { CrashImpact } from "../model/crash-impact.ts";

export function listText(ids: readonly string[]): string {
  return ids.length === 0 ? "nothing" : ids.join(", ");
}

/** The picture marks them all, so a sentence only counts a long list. */
function shortText(ids: readonly string[]): string {
  return ids.length > 3 ? `${ids.length} processes` : listText(ids);
}

export function crashesText({ outcome, crashes }: CrashImpact): string {
  if (outcome === "application_down") return String(crashes);
  if (outcome === "survives") return `more than ${crashes}`;
  return outcome === "not_started" ? "does not start" : "never";
}

export function impactSentence(impact: CrashImpact): string {
  const { id, restarts, stops, crashes, outcome } = impact;
  if (outcome === "not_started") return `${id} does not start.`;
  if (outcome === "application_down" && crashes === 1)
    return `One crash of ${id} brings the application down.`;
  const first = `A crash of ${id} restarts ${shortText(restarts)}${stops.length === 0 ? "" : ` and stops ${shortText(stops)} for good`}.`;
  if (outcome === "application_down")
    return `${first} ${crashes} crashes in a row bring the application down.`;
  if (outcome === "survives") return `${first} The application survived ${crashes} crashes in a row.`;
  return `${first} After ${crashes === 1 ? "one crash" : `${crashes} crashes in a row`} it stays down, and the application goes on.`;
}
