/** An incident as the page may know it: what was asked for, and after the answer the truth. */

import type { Run } from "../../../analysis/run/run.ts";
import { numberParam, textParam, type ViewParams } from "../../../host/live-view.ts";
import { callOf, findingsOf, INCIDENTS, judge, LOOKS_MAX } from "../incidents/incident.ts";
import { SERVER_NODES } from "../model/on-call-shop.ts";
import type { IncidentAssigns } from "./incident-assigns.ts";

/**
 * Null in a run without one, and where nobody asks. `params`: `looks` by their ids with commas between them, `answer`, and the
 * seconds that had passed when it was given (`lostS`).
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
