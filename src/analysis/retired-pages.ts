/**
 * The ids of pages that no longer exist, each with the page that replaced it.
 *
 * A page id is stored in two forms: `lens` in a link, and `page:` in a chapter's figure. Embeds and saved runs keep
 * links. The readers of those two forms migrate the id, so no other code knows a retired one.
 */

export const RETIRED_PAGES: ReadonlyMap<string, string> = new Map([
  // The Space-time canvas.
  ["spacetime", "sequence"],
  // The Replication tab.
  ["consensus", "decision-log"],
  // The process map.
  ["density", "processes"],
  // The feature still runs, and Events and Telemetry tell what it does.
  ["primitives", "overview"],
  // The tabs Trials and Variables of Decisions.
  ["search", "tuning"],
  ["variables", "tuning"],
  // It showed one proposal's vote and probation.
  ["rollout", "coordination"],
]);

/** Returns the id of today's page for a stored id. An unknown id is returned as it is, so that its reader can refuse it. */
export function migratePageId(id: string): string {
  return RETIRED_PAGES.get(id) ?? id;
}
