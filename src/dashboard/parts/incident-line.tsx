/** What is wrong with the open run now, in one line, for pages that have no cards. Only the cards tell an incident's story. */

import { createContext, type ReactNode, use } from "react";
import { joinFaults, listMarked } from "#analysis/faults/fault.ts";
import { absenceClauses, describeHarmNow } from "#analysis/incident/words.ts";
import { listedUpTo } from "#beam/base/index.ts";
import type { RunAssigns } from "#worker/assigns/views.ts";
import { useRun, useUi } from "../state/hooks.ts";
import { unbroken } from "./widgets/format.ts";
import "./incident-line.css";

/** True around a page of the dashboard's own run. Figures and comparisons show other runs. */
export const ShowsOpenRun = createContext(false);

/** False around a page that the incident does not concern. The line then names only lost nodes. */
export const TellsIncident = createContext(true);

type Subject = "nodes" | "alerts" | "faults";

interface IncidentLineProps {
  /** What the page's own sentence already says. */
  readonly omit?: readonly Subject[];
}

/** Alerts lag behind their causes, so they are named only when nothing else is. */
function lineText({ cluster, incident, faults }: RunAssigns, omit: readonly Subject[]): string {
  const labels = omit.includes("faults") ? [] : joinFaults(listMarked(faults)).map(({ label }) => label);
  const marked =
    labels.length === 0 ? [] : [`${labels.length === 1 ? "Fault" : "Faults"}: ${listedUpTo(3, labels)}.`];
  if (cluster === undefined) return marked.join("");
  const lost = absenceClauses(cluster.nodes, ["is", "are"], cluster.partlyCutOff).map(
    (clause) => `${clause}.`,
  );
  if (!cluster.hasQuorum) lost.push("The cluster has no quorum.");
  const broken = cluster.broken ?? [];
  const harm = describeHarmNow(incident?.impact);
  const alerts = omit.includes("alerts") ? [] : cluster.alerts.map((title) => `“${title}”`);
  if (lost.length + broken.length + marked.length === 0 && !harm && alerts.length > 0)
    return `${alerts.length === 1 ? "Alert" : "Alerts"}: ${listedUpTo(2, alerts)}.`;
  const harmed = harm ? [harm] : [];
  return unbroken([...(omit.includes("nodes") ? [] : lost), ...marked, ...harmed, ...broken].join(" "));
}

/** Null while nothing is wrong. */
export function useIncidentLine(
  told: readonly Subject[] = [],
): { readonly text: string; readonly isSevere: boolean } | null {
  const tellsIncident = use(TellsIncident);
  // An exercise that locks the faults may ask which one is on.
  const omit: readonly Subject[] = useUi(({ display }) => display.lock.includes("faults"))
    ? [...told, "faults"]
    : told;
  const text = useRun((run) =>
    tellsIncident ? lineText(run, omit) : lineText({ ...run, incident: null }, [...omit, "alerts"]),
  );
  const isSevere = useRun(
    ({ cluster, requests }) => cluster?.hasQuorum === false || (requests?.failed ?? 0) > 0,
  );
  return use(ShowsOpenRun) && text ? { text, isSevere: Boolean(isSevere) } : null;
}

export function IncidentLine({ omit }: IncidentLineProps): ReactNode {
  const line = useIncidentLine(omit);
  if (line === null) return null;
  const { text, isSevere } = line;
  return (
    <p className="incident-line" data-severe={isSevere}>
      {text}
    </p>
  );
}
