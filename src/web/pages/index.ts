/** The pages, in navigation order: the generic ones and those that the features' manifests declare. */

import { PAGE_GROUPS, type PageEntry } from "../../analysis/catalog.ts";
import type { RunOutline } from "../../catalog/folders.ts";
import { MANIFESTS } from "../../catalog/generated/manifests.ts";
import { providedBy, SUMMARIES } from "../../catalog/summaries.ts";
import type { ViewName } from "../../host/assigns/views.ts";

/** The views that can be opened as a page; `run`, `timeline` and `inspector` are always mounted. */
export type LensId = Exclude<ViewName, "run" | "timeline" | "inspector">;

/** They apply to every scenario. */
const GENERIC_PAGES: readonly PageEntry[] = [
  {
    id: "stage",
    title: "Topology",
    hint: "Nodes, links and the messages between them",
    keywords: ["cluster", "network", "nodes", "partition"],
    key: "1",
    icon: "M10 3.2l6.5 4.7-2.5 7.6H6L3.5 7.9zM10 3.2v0M16.5 7.9v0M14 15.5v0M6 15.5v0M3.5 7.9v0",
    group: "Runtime",
    position: 10,
  },
  {
    id: "supervision",
    title: "Supervision",
    hint: "The supervision tree, its strategies and restarts",
    keywords: ["supervision tree", "restarts", "orphans", "observer"],
    key: "2",
    icon: "M7.5 3h5v3.5h-5zM3 13.5h4V17H3zM13 13.5h4V17h-4zM10 6.5V10M5 13.5V10h10v3.5",
    group: "Runtime",
    position: 20,
  },
  {
    id: "processes",
    title: "Processes",
    hint: "Every process: mailbox length, oldest message and utilisation",
    keywords: ["pid", "message queue", "reductions", "observer"],
    key: "3",
    icon: "M3 5h14M3 10h14M3 15h14M7.5 5v10",
    group: "Runtime",
    position: 30,
  },
  {
    id: "telemetry",
    title: "Telemetry",
    hint: "Metrics of the run, one sample per virtual second",
    keywords: ["metrics", "charts", "latency", "Prometheus"],
    key: "5",
    icon: "M3 16.5h14M3 13l4-5 3.5 3L16 4.5",
    group: "Observe",
    position: 50,
  },
  {
    id: "events",
    title: "Events",
    hint: "Event log with causal chains",
    keywords: ["log", "trace", "EventStore", "correlation id"],
    key: "6",
    icon: "M6 3v14M6 5.5h10M6 10h7M6 14.5h9M4.5 5.5h3M4.5 10h3M4.5 14.5h3",
    group: "Observe",
    position: 60,
  },
  {
    id: "density",
    title: "Process map",
    hint: "Heat map of all processes, zoomable from a million down to one",
    key: "7",
    icon: "M3 3h14v14H3zM7.7 3v14M12.3 3v14M3 7.7h14M3 12.3h14",
    group: "Runtime",
    position: 70,
  },
  {
    id: "spacetime",
    title: "Space-time",
    hint: "Lamport diagram: messages, happens-before and vector clocks",
    keywords: ["sequence diagram", "Lamport diagram", "causality"],
    key: "8",
    icon: "M5 3v14M10 3v14M15 3v14M5 6l5 2.5M10 8.5l5 2.5M15 11L5 15",
    group: "Observe",
    position: 80,
  },
];

/** They belong to no feature. */
const SHARED_PAGES: readonly PageEntry[] = [
  {
    id: "variables",
    title: "Variables",
    needs: ["variables"],
    hint: "Universal variables, proposals, votes and model accuracy",
    keywords: ["learning_rate", "proposals", "votes", "rollback"],
    key: "4",
    icon: "M4 6h12M4 14h12M8 4v4M13 12v4",
    group: "Agents",
    position: 40,
  },
];

const FEATURE_PAGES = MANIFESTS.flatMap(({ id, pages = [] }) =>
  pages.map((page) => ({ needs: [id], ...page })),
);

const PAGES = [...GENERIC_PAGES, ...SHARED_PAGES, ...FEATURE_PAGES].sort(
  (a, b) => PAGE_GROUPS.indexOf(a.group) - PAGE_GROUPS.indexOf(b.group) || a.position - b.position,
);

export const LENS_IDS = PAGES.map(({ id }) => id as LensId);

export const LENSES = Object.fromEntries(PAGES.map((page) => [page.id, page])) as Readonly<
  Record<LensId, PageEntry>
>;

/** The page that a scenario opens on when the link names none. */
export function firstPageOf(scenario: string): LensId {
  const opensWith = SUMMARIES.find(({ id }) => id === scenario)?.opensWith;
  return LENS_IDS.find((id) => id === opensWith) ?? "stage";
}

/** The pages that have something to show in a run, in navigation order. A link or a key opens the others too. */
export function pagesOf(run: RunOutline = { scenario: "" }): readonly LensId[] {
  const provided = providedBy(run);
  const first = firstPageOf(run.scenario);
  return LENS_IDS.filter(
    (id) => id === first || (LENSES[id].needs ?? []).every((need) => provided.has(need)),
  );
}
