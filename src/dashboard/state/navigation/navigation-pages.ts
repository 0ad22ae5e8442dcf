/** The entries of the navigation. Each has one or more pages, which it shows as tabs. */

import type { PageEntry } from "#analysis/catalog.ts";
import type { RunOutline } from "#catalog/folders.ts";
import { STANDARD_PAGES } from "#catalog/sidebar.ts";
import { isSessionRun } from "#worker/session-file.ts";
import { CODE_PARAMETER } from "#worker/user-code.ts";
import { firstPageOfRun, PAGE_ENTRIES, PAGE_IDS, type PageId, pagesOf } from "./index.ts";

export interface NavigationPage {
  readonly title: string;
  readonly icon: string;
  /** It opens on the first. */
  readonly pageIds: readonly PageId[];
  /** Not a page that a scenario folder adds. */
  readonly isStandard: boolean;
  /** A page that the user's own team or system does not use. It is behind More, unless it is open. */
  readonly isFolded?: boolean;
}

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
    ...new Set<PageId>(["supervision", "ownership", ...ofCluster, "telemetry", "events", "sequence", open]),
  ];
  return [...new Set(listed.map(pageTitleOf))].map((title) => ({
    title,
    icon: STANDARD_PAGES.get(title) ?? "",
    pageIds: listed.filter((id) => pageTitleOf(id) === title),
    isStandard: STANDARD_PAGES.has(title),
  }));
}

/** The titles of the platform's pages on which a user's own team or system has nothing of its own. */
function listUnusedPages({ features }: RunOutline): readonly string[] {
  const team = features?.find(({ ownTeam }) => ownTeam);
  const own = features?.filter(({ isSystem }) => isSystem) ?? [];
  if (team === undefined && own.length === 0) return [];
  if (team === undefined)
    return ["Roadmap", "Agents", ...(own.some((one) => one.hasVariables) ? [] : ["Tuning", "Decisions"])];
  return [
    "Cluster",
    ...(team.hasVariables ? [] : ["Tuning", "Decisions", "Consensus"]),
    ...(team.hasServices ? [] : ["Registry"]),
  ];
}

/** A link or a key can open a page that does not apply to the run. It is listed while it is `open`. */
export function navigationOf(
  run: RunOutline,
  open?: PageId,
  hasResults: boolean = false,
): readonly NavigationPage[] {
  if (isSessionRun({ code: String(run.parameters?.[CODE_PARAMETER]) }))
    return playgroundNavigation(run, open);
  const applicable: readonly string[] = pagesOf(run);
  const isUseful = ({ id, isDialog, keepsResults, unlistedIn, replacedBy = "" }: PageEntry): boolean =>
    applicable.includes(id) &&
    !unlistedIn?.includes(run.scenario) &&
    (!isDialog || (hasResults && keepsResults === true)) &&
    !applicable.includes(replacedBy);
  const listed = PAGE_IDS.filter(
    (id) => id === open || id === firstPageOfRun(run) || isUseful(PAGE_ENTRIES[id]),
  );
  const own = pageTitleOf(firstPageOfRun(run));
  // Without the platform's overview, the scenario's own page is its overview.
  const overview = listed.includes("overview") || STANDARD_PAGES.has(own) ? "Overview" : own;
  const titleOf = (id: PageId): string => {
    const title = pageTitleOf(id);
    if (title === overview) return "Overview";
    return title === "Cluster" && applicable.includes("agents") ? "Agents" : title;
  };
  const unused = listUnusedPages(run);
  const leading = firstPageOfRun(run) === "team" ? ["Agents", "Decisions"] : [];
  return [...new Set([...leading, ...STANDARD_PAGES.keys(), ...listed.map(titleOf)])].flatMap((title) => {
    const pageIds = listed.filter((id) => titleOf(id) === title);
    const icon = STANDARD_PAGES.get(title) ?? (pageIds[0] && PAGE_ENTRIES[pageIds[0]].icon) ?? "";
    const isFolded = unused.includes(title) && !pageIds.some((id) => id === open);
    return pageIds.length === 0
      ? []
      : { title, icon, pageIds, isStandard: STANDARD_PAGES.has(title), isFolded };
  });
}
