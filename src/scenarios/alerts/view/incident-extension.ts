/** Adds the open incident to the telemetry view. */

import type { Run } from "#analysis/run/run.ts";
import { numberParam, textParam, type ViewExtension, type ViewParams } from "#worker/live-view.ts";
import { callOf, findingsOf, INCIDENTS, judge, LOOKS_MAX } from "../incidents/incident.ts";
import { SERVER_NODES } from "../model/on-call-shop.ts";
import type { IncidentAssigns } from "./incident-assigns.ts";

export function createIncidentExtension(): ViewExtension<"telemetry"> {
  return (run, params) => ({ incident: incidentOf(run, params) });
}

// The incident data that the page may see: the requested inspections and, after the answer, the true cause.

/**
 * Null if the run has no incident or the page requests none. `params`: `looks` (comma-separated inspection ids), `answer`,
 * and `lostS` (the seconds that had passed when the answer was given).
 */
export function incidentOf(run: Run, params: ViewParams): IncidentAssigns | null {
  const { world } = run;
  if (params["looks"] === undefined || world.scenario.id !== INCIDENTS) return null;
  const call = callOf(run);
  const servers = SERVER_NODES;
  if (call === undefined) return { call: null, servers, looksMax: LOOKS_MAX, findings: [], verdict: null };
  const findings = findingsOf(run, textParam(params, "looks").split(","));
  const answer = textParam(params, "answer");
  const lostS = numberParam(params, "lostS", 0);
  const verdict = answer === "" ? null : judge(run, call, findings, { suspect: answer, lostS });
  return { call, servers, looksMax: LOOKS_MAX, findings, verdict };
}
