/** The pages: the generic ones and those that the features' manifests declare. */

import type { PageEntry } from "../../analysis/catalog.ts";
import { findCatalogId, hasOwnTeam, type RunOutline } from "../../catalog/folders.ts";
import { FEATURE_OUTLINES, SCENARIO_OUTLINES } from "../../catalog/outlines.ts";
import { providedBy } from "../../catalog/provided.ts";
import type { ViewName } from "../../host/assigns/views.ts";
import { CLUSTER_EXAMPLE, isExampleProject } from "../../host/user-code.ts";

/** The views that can be opened as a page; `run`, `timeline` and `inspector` are always mounted. */
export type PageId = Exclude<ViewName, "run" | "timeline" | "inspector" | "output" | "facts">;

/** They apply to every scenario. */
const GENERIC_PAGES: readonly PageEntry[] = [
  {
    id: "stage",
    title: "Topology",
    hint: "Nodes, links and the messages between them",
    keywords: ["cluster", "network", "nodes", "partition"],
    key: "1",
    page: "Cluster",
    position: 3,
    replacedBy: "cluster",
  },
  {
    id: "supervision",
    title: "Supervision",
    hint: "The supervision tree, its strategies and restarts",
    keywords: ["supervision tree", "restarts", "orphans", "observer"],
    key: "2",
    page: "Supervisors",
    position: 1,
  },
  {
    id: "processes",
    title: "Processes",
    hint: "Every process: mailbox length, oldest message and utilisation",
    keywords: ["pid", "message queue", "reductions", "observer"],
    key: "3",
    page: "Supervisors",
    position: 2,
  },
  {
    id: "ownership",
    title: "Registry",
    hint: "Which process has held each name, and what a lookup returns",
    keywords: ["names", "whereis", "global", "via", "ProcessRegistry"],
    page: "Registry",
    linkedParams: ["name"],
  },
  {
    id: "telemetry",
    title: "Telemetry",
    hint: "Metrics of the run, one sample per virtual second",
    keywords: ["metrics", "charts", "latency", "Prometheus"],
    key: "5",
    page: "Telemetry",
    position: 2,
    linkedParams: ["range", "add", "hide", "split"],
  },
  {
    id: "events",
    title: "Events",
    hint: "What happened, in sentences, and why",
    keywords: ["log", "trace", "EventStore", "correlation id"],
    key: "6",
    page: "Events",
    position: 1,
  },
  {
    id: "density",
    title: "Process map",
    hint: "Heat map of all processes, zoomable from a million down to one",
    key: "7",
    page: "Supervisors",
    position: 3,
    processesMin: 1_000,
  },
  {
    id: "spacetime",
    title: "Space-time",
    hint: "Lamport diagram: messages, happens-before and vector clocks",
    keywords: ["sequence diagram", "Lamport diagram", "causality"],
    key: "8",
    page: "Events",
    position: 2,
  },
  {
    id: "sweep",
    title: "Sweep",
    hint: "Which value to set: this run with each value, on several seeds",
    keywords: ["parameter sweep", "vary", "grid search"],
    icon: "M3 3v14h14M7 7v0M10.5 13v0M14.5 9v0",
    position: 9,
    isDialog: true,
    linkedParams: ["vary", "values", "seeds", "until", "result"],
  },
];

/** They belong to no feature. */
const SHARED_PAGES: readonly PageEntry[] = [
  {
    id: "variables",
    title: "Variables",
    needs: ["variables"],
    hint: "Universal variables with their versions and proposals",
    keywords: ["learning_rate", "proposals", "votes", "rollback"],
    key: "4",
    page: "Decisions",
    position: 2,
  },
  {
    id: "lab",
    title: "Lab history",
    needs: ["lab"],
    hint: "What a lab’s clients observed, with the faults and the violation",
    page: "Overview",
  },
  {
    id: "diagnosis",
    title: "Diagnosis",
    needs: ["project"],
    hint: "An Elixir project’s unsupervised processes, bottlenecks and leaks",
    page: "Overview",
  },
  {
    id: "distribution",
    title: "Nodes and names",
    needs: ["elixir-nodes"],
    hint: "An Elixir cluster’s connections, and the owners of its global names",
    page: "Cluster",
    linkedParams: ["name"],
  },
];

const FEATURE_PAGES = FEATURE_OUTLINES.flatMap(({ id, pages }) =>
  pages.map((page) => ({ needs: [id], ...page })),
);

const PAGES = [...GENERIC_PAGES, ...SHARED_PAGES, ...FEATURE_PAGES].sort(
  (a, b) => (a.position ?? 1) - (b.position ?? 1),
);

export const PAGE_IDS = PAGES.map(({ id }) => id as PageId);

export const PAGE_ENTRIES = Object.fromEntries(PAGES.map((page) => [page.id, page])) as Readonly<
  Record<PageId, PageEntry>
>;

/** A page's name, after that of its entry in the navigation if it is a tab. */
export function pathOf(id: PageId): string {
  const { title, page = title } = PAGE_ENTRIES[id];
  return page === title ? title : `${page} › ${title}`;
}

/** The page that a scenario opens on when the link names none. */
export function firstPageOf(scenario: string, parameters?: RunOutline["parameters"]): PageId {
  if (isExampleProject(scenario)) return scenario.startsWith(CLUSTER_EXAMPLE) ? "distribution" : "diagnosis";
  const opensWith = SCENARIO_OUTLINES.find(
    ({ id }) => id === findCatalogId({ scenario, parameters }),
  )?.opensWith;
  return PAGE_IDS.find((id) => id === opensWith) ?? "stage";
}

/** Whether a run has a user's own agents is known only once its code has loaded. */
export function firstPageOfRun(run: RunOutline): PageId {
  return hasOwnTeam(run) ? "team" : firstPageOf(run.scenario, run.parameters);
}

/** The pages that have something to show in a run. A link or a key opens the others too. */
export function pagesOf(run: RunOutline = { scenario: "" }): readonly PageId[] {
  const provided = providedBy(run);
  const first = firstPageOfRun(run);
  return PAGE_IDS.filter(
    (id) => id === first || (PAGE_ENTRIES[id].needs ?? []).every((need) => provided.has(need)),
  );
}
