/** The default scenario, and what a run provides. Both are known in the first load. */

import { ensure } from "#beam/base/index.ts";
import { ELIXIR_APPLICATION, isProjectScenario } from "#worker/user-code.ts";
import { findCatalogId, foldersOf, hasOwnTeam, type RunOutline } from "./folders.ts";
import { FEATURE_OUTLINES, SCENARIO_OUTLINES, type ScenarioOutline } from "./outlines.ts";

/** What the page opens when the link names nothing. */
export const DEFAULT_SCENARIO: ScenarioOutline = ensure(SCENARIO_OUTLINES[0], "the catalog has no scenario");

/** What a run has for pages to show. */
export function providedBy(run: RunOutline): ReadonlySet<string> {
  const ofScenario = SCENARIO_OUTLINES.find(({ id }) => id === findCatalogId(run))?.provides ?? [];
  // For a feature that a user's file brings, and that is therefore in no manifest.
  const ofFeatures = run.features?.map(({ id }) => `feature:${id}`) ?? [];
  const provided = new Set([...foldersOf(run), ...ofScenario, ...ofFeatures]);
  if (provided.has("platform")) provided.add(hasOwnTeam(run) ? "own-team" : "learning-team");
  if (provided.has("learning-team") || run.features?.some((one) => one.isBesideService))
    provided.add("overview");
  if (run.isLab === true) provided.add("lab");
  if (isProjectScenario(run.scenario)) provided.add("project");
  const { peers } = run.parameters ?? {};
  const startsPeers = isProjectScenario(run.scenario) && Number(peers) > 0;
  if (run.scenario === ELIXIR_APPLICATION || startsPeers) provided.add("elixir-nodes");
  // The loop also visits what it adds.
  for (const name of provided)
    for (const inherited of FEATURE_OUTLINES.find(({ id }) => id === name)?.provides ?? [])
      provided.add(inherited);
  return provided;
}
