/** Which pages there are, as the manifests declare them, and which apply to a run. */

import type { PageEntry } from "#analysis/catalog.ts";
import { findCatalogId, hasOwnTeam, type RunOutline } from "#catalog/folders.ts";
import { PAGE_OUTLINES, SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import { providedBy } from "#catalog/provided.ts";
import type { ViewName } from "#worker/assigns/views.ts";
import { CLUSTER_EXAMPLE, isExampleProject } from "#worker/user-code.ts";

/** The views that can be opened as a page; `run`, `timeline` and `inspector` are always mounted. */
export type PageId = Exclude<ViewName, "run" | "timeline" | "inspector" | "output" | "facts">;

/** The dialog of a tool and the page of a lab, which have no folder in `dashboard/pages/`. */
const TOOL_PAGES: readonly PageEntry[] = [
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
  {
    id: "advice",
    title: "Find good values",
    page: "Good values",
    icon: "M3 10h14M7 6v8M14 6v8",
    needs: ["platform"],
    hint: "A starting value and a tested range for each live variable",
    position: 9,
    isDialog: true,
    keepsResults: true,
    linkedParams: ["until"],
  },
  {
    id: "lab",
    title: "Lab history",
    needs: ["lab"],
    hint: "What a lab’s clients observed, with the faults and the violation",
    page: "Overview",
  },
];

const PAGES = [...TOOL_PAGES, ...PAGE_OUTLINES].sort((a, b) => (a.position ?? 1) - (b.position ?? 1));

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
  const listed = findCatalogId({ scenario, parameters });
  const opensWith = SCENARIO_OUTLINES.find(({ id }) => id === listed)?.opensWith;
  return PAGE_IDS.find((id) => id === opensWith) ?? "stage";
}

/** Whether a run has a user's own agents is known only once its code has loaded. */
export function firstPageOfRun(run: RunOutline): PageId {
  if (run.features?.some((one) => one.isBesideService)) return "overview";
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
