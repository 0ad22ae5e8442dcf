/** Adds the open incident to the telemetry view. */

import type { ViewExtension } from "../../../../host/live-view.ts";
import { incidentOf } from "./incident-rows.ts";

export function createIncidentExtension(): ViewExtension<"telemetry"> {
  return (run, params) => ({ incident: incidentOf(run, params) });
}
