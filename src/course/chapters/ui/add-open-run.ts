/** "Add to my chapter" for the dashboard's open run. */

import { listSettings } from "#dashboard/parts/figures/links.ts";
import { NOTHING_CARRIED } from "#dashboard/state/carried.ts";
import { WHOLE_PAGE } from "#dashboard/state/display.ts";
import { runStore, uiStore } from "#dashboard/state/hooks.ts";
import { PAGE_ENTRIES } from "#dashboard/state/navigation/index.ts";
import type { Session } from "#dashboard/state/session.ts";
import { CATALOG_IDS, resolveLink } from "#dashboard/state/session-address.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { writeAddress } from "#dashboard/state/url-state.ts";
import { linkWithFiles } from "#dashboard/tools/share/copy-link.ts";
import { migrateStoredTalk } from "../../migrations/ui/migrate-talks.ts";
import { addToMyChapter } from "./my-chapter.ts";

/** The figure has what Copy link would share and the page's settings, but no quiz and no locks. */
export async function addOpenRun(session: Session): Promise<void> {
  const { lens, params } = uiStore.getState();
  const scenario = runStore.getState().assigns.run?.scenarioTitle ?? "";
  const page = PAGE_ENTRIES[lens].title;
  const title = scenario.toLowerCase().includes(page.toLowerCase()) ? scenario : `${scenario}: ${page}`;
  const { hash } = await linkWithFiles(session, session.runHash());
  const { address, problems } = resolveLink(hash, CATALOG_IDS);
  if (problems.length > 0) return addNotice(uiStore, "problem", `The figure was not added. ${problems[0]}`);
  const view = {
    display: WHOLE_PAGE,
    carried: NOTHING_CARRIED,
    viewParams: listSettings(params[lens] ?? {}),
  };
  migrateStoredTalk();
  addToMyChapter(title, writeAddress({ ...address, ...view }));
}
