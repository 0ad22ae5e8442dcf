/** The entries of the navigation. Each has one or more pages, which it shows as tabs. */

import type { PageEntry } from "../../analysis/catalog.ts";
import type { RunOutline } from "../../catalog/folders.ts";
import { isSessionRun } from "../../host/session-file.ts";
import { CODE_PARAMETER } from "../../host/user-code.ts";
import { firstPageOfRun, PAGE_ENTRIES, PAGE_IDS, type PageId, pagesOf } from "./index.ts";

export interface NavigationPage {
  readonly title: string;
  readonly icon: string;
  /** It opens on the first. */
  readonly pageIds: readonly PageId[];
  /** Not a page that a feature adds. */
  readonly isStandard: boolean;
}

/** The standard pages with their icons, in the order of every scenario. Cluster is listed only in a run without agents. */
const STANDARD: ReadonlyMap<string, string> = new Map([
  ["Overview", "M3 3h6v8H3zM12 3h5v4h-5zM12 10h5v7h-5zM3 14h6v3H3z"],
  ["Telemetry", "M2.5 10.5h3.5l2-5.5 3.5 10 2-4.5h4"],
  ["Decisions", "M3.5 3.5h13v13h-13zM6.5 10.2l2.4 2.4 4.6-5.2"],
  ["Agents", "M10 2.5l6.5 3.75v7.5L10 17.5l-6.5-3.75v-7.5zM10 10v0"],
  ["Cluster", "M10 3.2l6.5 4.7-2.5 7.6H6L3.5 7.9zM10 3.2v0M16.5 7.9v0M14 15.5v0M6 15.5v0M3.5 7.9v0"],
  ["Supervisors", "M7.5 3h5v3.5h-5zM3 13.5h4V17H3zM13 13.5h4V17h-4zM10 6.5V10M5 13.5V10h10v3.5"],
  ["Registry", "M3 4h7l7 7-6 6-8-7zM6.5 7.5v0"],
  ["Consensus", "M3 5h9M3 10h13M3 15h11M15 4v13"],
  ["Events", "M6 3v14M6 5.5h10M6 10h7M6 14.5h9M4.5 5.5h3M4.5 10h3M4.5 14.5h3"],
  ["Roadmap", "M5 17V3M5 4h10l-2.5 3L15 10H5"],
]);

function pageTitleOf(id: PageId): string {
  return PAGE_ENTRIES[id].page ?? PAGE_ENTRIES[id].title;
}

/** The Playground shares the window with its page, so it lists few. Search and the keys open the others. */
function playgroundNavigation(
  { parameters }: RunOutline,
  open: PageId = "supervision",
): readonly NavigationPage[] {
  const { nodes } = parameters ?? {};
  const ofCluster: readonly PageId[] = Number(nodes) > 1 ? ["distribution", "stage"] : [];
  const listed = [
    ...new Set<PageId>(["supervision", "ownership", ...ofCluster, "telemetry", "events", "spacetime", open]),
  ];
  return [...new Set(listed.map(pageTitleOf))].map((title) => ({
    title,
    icon: STANDARD.get(title) ?? "",
    pageIds: listed.filter((id) => pageTitleOf(id) === title),
    isStandard: STANDARD.has(title),
  }));
}

/** A link or a key can open a page that does not apply to the run. It is listed while it is `open`. */
export function navigationOf(
  run: RunOutline,
  open?: PageId,
  processes: number = 0,
): readonly NavigationPage[] {
  if (isSessionRun({ code: String(run.parameters?.[CODE_PARAMETER]) }))
    return playgroundNavigation(run, open);
  const applicable: readonly string[] = pagesOf(run);
  const isUseful = ({ id, isDialog, replacedBy = "", processesMin = 0 }: PageEntry): boolean =>
    applicable.includes(id) && !isDialog && !applicable.includes(replacedBy) && processes >= processesMin;
  const listed = PAGE_IDS.filter(
    (id) => id === open || id === firstPageOfRun(run) || isUseful(PAGE_ENTRIES[id]),
  );
  const own = pageTitleOf(firstPageOfRun(run));
  // Without the platform's overview, the scenario's own page is its overview.
  const overview = listed.includes("overview") || STANDARD.has(own) ? "Overview" : own;
  const titleOf = (id: PageId): string => {
    const title = pageTitleOf(id);
    if (title === overview) return "Overview";
    return title === "Cluster" && applicable.includes("agents") ? "Agents" : title;
  };
  const leading = applicable.includes("team") ? ["Agents", "Decisions"] : [];
  return [...new Set([...leading, ...STANDARD.keys(), ...listed.map(titleOf)])].flatMap((title) => {
    const pageIds = listed.filter((id) => titleOf(id) === title);
    const icon = STANDARD.get(title) ?? (pageIds[0] && PAGE_ENTRIES[pageIds[0]].icon) ?? "";
    return pageIds.length === 0 ? [] : { title, icon, pageIds, isStandard: STANDARD.has(title) };
  });
}
