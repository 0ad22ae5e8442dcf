/**
 * What the first load needs of the manifests. The page's build replaces this module by its values (vite.config.ts), so the
 * descriptions and search terms are fetched with the menus. It may therefore export plain data only.
 */

import type { FeatureManifest, ListedScenario } from "../analysis/catalog.ts";
import { MANIFESTS } from "./generated/manifests.ts";
import { SUMMARIES } from "./summaries.ts";

export type ScenarioOutline = Omit<ListedScenario, "subtitle" | "summary" | "keywords" | "position">;

/** In menu order. */
export const SCENARIO_OUTLINES: readonly ScenarioOutline[] = SUMMARIES.map(
  ({ subtitle: _, summary: _s, keywords: _k, chapter: _c, variantOf: _v, position: _p, ...outline }) =>
    outline,
);

export const FEATURE_OUTLINES: readonly Required<Pick<FeatureManifest, "id" | "pages" | "provides">>[] =
  MANIFESTS.map(({ id, pages = [], provides = [] }) => ({ id, pages, provides }));
