/** Assigns of an incident on the telemetry page. Conventions: worker/assigns/views.ts. */

import type { Call as IncidentCall, Verdict as IncidentVerdict } from "../incidents/incident.ts";
import type { Finding as IncidentFinding } from "../incidents/look.ts";

/** Ids of looks and suspects are those of `../incidents/suspects.ts`; the page has the words for them. */
export interface IncidentAssigns {
  /** Null until the alert fires. */
  readonly call: IncidentCall | null;
  readonly servers: readonly string[];
  readonly looksMax: number;
  /** In the order in which they were asked for. */
  readonly findings: readonly IncidentFinding[];
  /** Null until an answer is given. */
  readonly verdict: IncidentVerdict | null;
}

declare module "#worker/assigns/platform.ts" {
  interface TelemetryAssigns {
    /** Null unless an incident is open. */
    readonly incident?: IncidentAssigns | null;
  }
}
