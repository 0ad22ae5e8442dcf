/** The open run's incident and lost nodes in one line, for pages that have no cards. */

import { createContext, type ReactNode, use } from "react";
import { cardText } from "../../analysis/incident/card.ts";
import { incidentCards } from "../../analysis/incident/cards.ts";
import { findResponse, harmedRecord, type Incident } from "../../analysis/incident/incident.ts";
import { absenceClauses } from "../../analysis/incident/words.ts";
import { listedUpTo } from "../../engine/base/index.ts";
import type { RunAssigns } from "../../host/assigns/views.ts";
import { useRun } from "../state/hooks.ts";
import { unbroken } from "../widgets/format.ts";
import "./incident-line.css";

/** True around a page of the dashboard's own run. Figures and comparisons show other runs. */
export const ShowsOpenRun = createContext(false);

/** False around a page that the incident does not concern. The line then names only lost nodes. */
export const TellsIncident = createContext(true);

type Subject = "nodes" | "failures" | "alerts";

interface IncidentLineProps {
  /** What the page's own sentence already says. */
  readonly omit?: readonly Subject[];
  readonly prefix?: string;
  /** The number of the proposal whose verdict follows. An incident that ended without it is left out. */
  readonly proposal?: number | undefined;
}

/** How long the line keeps an incident that is over. */
const SHOWN_US = 10_000_000;

/** The titles of the cards and the cost, while clients are harmed or a value of the user's is in doubt. */
function incidentSentences(incident: Incident, nowUs: number, omit: readonly Subject[]): readonly string[] {
  const { cause, impact, endUs } = incident;
  const isHarmed = (impact?.harmedSeconds ?? 0) > 0;
  const isRolledBack = findResponse(incident, "rollback") !== undefined;
  const isForced = cause.kind === "action" && cause.action.kind === "force";
  if (!(isHarmed || isRolledBack || isForced) || nowUs - (endUs ?? nowUs) > SHOWN_US) return [];
  // The state of the nodes has a sentence of its own.
  const isOfNodes = cause.kind === "action" && cause.agentsLost > 0;
  if (isOfNodes && endUs !== null) return [];
  const [problem, response, result] = incidentCards({ ...incident, remaining: [], earlier: [] });
  return [
    !isOfNodes && problem?.title,
    isRolledBack && response?.title,
    isHarmed && result && (omit.includes("failures") ? result.title : cardText(result)),
  ].filter((one) => typeof one === "string");
}

function endedWithout(incident: Incident, proposal: number | undefined): boolean {
  const { cause, endUs } = incident;
  if (proposal === undefined || endUs === null) return false;
  // A forced value and a rollback have no vote, but they replace the value that a vote chose.
  if (findResponse(incident, "rollback") || (cause.kind === "action" && cause.action.kind === "force"))
    return false;
  return findResponse(incident, "decision")?.proposal !== proposal;
}

/** Alerts lag behind their causes, so they are named only when nothing else is. */
function lineText(
  { cluster, incident: newest, nowUs }: RunAssigns,
  omit: readonly Subject[],
  proposal: number | undefined,
): string {
  if (cluster === undefined) return "";
  const incident = newest && harmedRecord(newest);
  const lost = absenceClauses(cluster.nodes, ["is", "are"]).map((clause) => `${clause}.`);
  if (!cluster.hasQuorum) lost.push("The cluster has no quorum.");
  const broken = cluster.broken ?? [];
  const told = incident ? incidentSentences(incident, nowUs, omit) : [];
  const alerts = omit.includes("alerts") ? [] : cluster.alerts.map((title) => `“${title}”`);
  if (lost.length + told.length + broken.length === 0 && alerts.length > 0)
    return `${alerts.length === 1 ? "Alert" : "Alerts"}: ${listedUpTo(2, alerts)}.`;
  const related = incident && endedWithout(incident, proposal) ? [] : told;
  return unbroken([...(omit.includes("nodes") ? [] : lost), ...related, ...broken].join(" "));
}

export function IncidentLine({ omit = [], prefix, proposal }: IncidentLineProps): ReactNode {
  const tellsIncident = use(TellsIncident);
  const text = useRun((run) =>
    tellsIncident
      ? lineText(run, omit, proposal)
      : lineText({ ...run, incident: null }, [...omit, "alerts"], proposal),
  );
  const isSevere = useRun(({ cluster, requests }) => !cluster?.hasQuorum || (requests?.failed ?? 0) > 0);
  const isOver = useRun(
    ({ cluster, incident, nowUs }) =>
      incident != null &&
      harmedRecord(incident).status === "fixed" &&
      incident.remaining.length === 0 &&
      incidentSentences(harmedRecord(incident), nowUs, omit).length > 0 &&
      cluster?.broken === undefined &&
      cluster?.nodes.every((state) => state === "up"),
  );
  if (!use(ShowsOpenRun) || !text) return null;
  return (
    <p className="incident-line" data-severe={isSevere} data-over={isOver === true && !isSevere} lang="en">
      {prefix}
      {text}
    </p>
  );
}
