/** What the Overview says about a run now, for tests. */

import { incidentText } from "#analysis/incident/cards.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { listTimeline } from "#analysis/incident/timeline-text.ts";
import type { Run } from "#analysis/run/run.ts";

/** The cards' text or, where faults overlap, the timeline's list and then its card. */
export function describeIncident(run: Run): string {
  const incident = readIncident(run);
  if (incident === null) return "";
  return [...(incident.timeline ? listTimeline(incident.timeline) : []), incidentText(incident)].join(" ");
}
