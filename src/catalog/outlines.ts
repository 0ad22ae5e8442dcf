/**
 * What the first load needs of the manifests. The page's build replaces this module by its values (vite.config.ts), so the
 * descriptions and search terms are fetched with the menus. It may therefore export plain data only.
 */

import type { FolderManifest, ListedScenario, PageEntry } from "#analysis/catalog.ts";
import { MANIFESTS } from "./generated/manifests.ts";
import { PAGE_MANIFESTS } from "./generated/page-manifests.ts";
import { SUMMARIES } from "./summaries.ts";

export interface ScenarioOutline
  extends Pick<ListedScenario, "id" | "title" | "defaultSpeed" | "opensWith" | "provides" | "preset"> {
  /** Its entry of the gallery has several scenarios. */
  readonly hasVariants?: true;
}

/** In menu order. */
export const SCENARIO_OUTLINES: readonly ScenarioOutline[] = SUMMARIES.map(
  ({ id, title, defaultSpeed, opensWith, provides, preset, variantOf }) => ({
    id,
    title,
    defaultSpeed,
    ...(opensWith && { opensWith }),
    ...(provides && { provides }),
    ...(preset && { preset }),
    ...((variantOf ||
      SUMMARIES.some((other) => other.variantOf === id && other.listedOnlyIn !== "search")) && {
      hasVariants: true,
    }),
  }),
);

export const FEATURE_OUTLINES: readonly Required<Pick<FolderManifest, "id" | "provides">>[] = MANIFESTS.map(
  ({ id, provides = [] }) => ({ id, provides }),
);

/** The dashboard's own pages, and then those that scenario folders add. */
export const PAGE_OUTLINES: readonly PageEntry[] = [
  ...PAGE_MANIFESTS.flat(),
  ...MANIFESTS.flatMap(({ id, pages = [] }) => pages.map((page) => ({ needs: [id], ...page }))),
];
