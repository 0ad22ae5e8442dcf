/** The scenarios as the gallery, `mabeam list` and docs/reference/scenarios.md present them. */

import { GALLERY_SECTIONS, type GallerySectionId, type ScenarioEntry } from "#analysis/catalog.ts";
import { matching, type Searchable } from "#analysis/search/match.ts";
import { ensure } from "#beam/base/index.ts";
import { SUMMARIES } from "./summaries.ts";

export interface GalleryEntry {
  readonly scenario: ScenarioEntry;
  readonly variants: readonly ScenarioEntry[];
}

export interface GallerySection {
  readonly id: GallerySectionId;
  readonly title: string;
  /** Of its chapter in the course; null for a section that has none. */
  readonly number: number | null;
  readonly entries: readonly GalleryEntry[];
}

const PATH = [
  "platform",
  "learning-together",
  "supervision-basics",
  "two-halves",
  "overload",
  "tune-digits",
  "own-tree",
];

/** For a newcomer, in order: the whole system, why its agents cooperate, one scenario for each of its foundations, then their own work. */
export const RECOMMENDED: readonly ScenarioEntry[] = PATH.map((id) =>
  ensure(
    SUMMARIES.find((entry) => entry.id === id),
    `the recommended path names ${id}, which is no scenario`,
  ),
);

/** It says why a protocol matters, so it comes before the single protocols. */
const PROTOCOLS_COMPARED = "voting-protocols";

/** A chapter begins with its step of the newcomers' path, and has the small worlds before the whole platform. */
function rankOf(scenario: ScenarioEntry): number {
  if (RECOMMENDED.includes(scenario) || scenario.id === PROTOCOLS_COMPARED) return 0;
  return scenario.provides?.includes("platform") ? 2 : 1;
}

export const GALLERY: readonly GallerySection[] = Object.entries(GALLERY_SECTIONS).map(
  ([id, title], index) => ({
    id: id as GallerySectionId,
    title,
    number: id === "own" ? null : index + 1,
    entries: SUMMARIES.filter(({ chapter }) => chapter === id)
      .sort((a, b) => rankOf(a) - rankOf(b))
      .map((scenario) => ({
        scenario,
        variants: SUMMARIES.filter(({ variantOf }) => variantOf === scenario.id),
      })),
  }),
);

/** The entry's own scenario, then its variants. */
export function scenariosOf({ scenario, variants }: GalleryEntry): readonly ScenarioEntry[] {
  return [scenario, ...variants];
}

/** What the gallery's chapters show, as a card or as a variant's title. */
export const LISTED: readonly ScenarioEntry[] = GALLERY.flatMap(({ entries }) =>
  entries.flatMap(scenariosOf),
).filter(({ listedOnlyIn }) => listedOnlyIn === undefined);

/** Where the gallery has a scenario; undefined for a user's own. */
export function placeOf(
  id: string,
): { readonly section: GallerySection; readonly entry: GalleryEntry } | undefined {
  return GALLERY.flatMap((section) => section.entries.map((entry) => ({ section, entry }))).find(
    ({ entry }) => scenariosOf(entry).some((scenario) => scenario.id === id),
  );
}

export function sectionOf({ id, variantOf }: ScenarioEntry): GallerySection {
  return ensure(placeOf(id), `${id} is a variant of ${variantOf}, which is no entry of the gallery`).section;
}

export function searchableScenario(entry: ScenarioEntry): Searchable {
  const { id, title, subtitle = "", summary, keywords = [] } = entry;
  const group = sectionOf(entry).title;
  return { group, text: title, keywords: [...keywords, id, subtitle], description: summary };
}

/** Best first. */
export function findScenarios(text: string): readonly ScenarioEntry[] {
  return matching(
    SUMMARIES.map((entry) => ({ ...searchableScenario(entry), entry })),
    text,
  ).map(({ entry }) => entry);
}
