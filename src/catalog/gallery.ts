/** The scenarios as the gallery, `mabeam list` and docs/scenarios.md present them. */

import { GALLERY_SECTIONS, type GallerySectionId, type ScenarioEntry } from "../analysis/catalog.ts";
import { matching, type Searchable } from "../analysis/search/match.ts";
import { ensure } from "../engine/base/index.ts";
import { SUMMARIES } from "./summaries.ts";

export interface Topic {
  readonly title: string;
  readonly scenarios: readonly ScenarioEntry[];
}

const PATH = ["platform", "supervision-basics", "two-halves", "overload", "tune-digits", "own-tree"];

/** For a newcomer, in order: the whole system, one scenario for each of its foundations, then their own work. */
export const RECOMMENDED: readonly ScenarioEntry[] = PATH.map((id) =>
  ensure(
    SUMMARIES.find((entry) => entry.id === id),
    `the recommended path names ${id}, which is no scenario`,
  ),
);

/** A variant is in the section of its entry. */
export function sectionOf({ id, chapter, variantOf }: ScenarioEntry): GallerySectionId {
  return ensure(
    chapter ?? SUMMARIES.find((entry) => entry.id === variantOf)?.chapter,
    `${id} is a variant of ${variantOf}, which is no entry of the gallery`,
  );
}

export function byTopic(scenarios: readonly ScenarioEntry[]): readonly Topic[] {
  return Object.entries(GALLERY_SECTIONS)
    .map(([id, title]) => ({ title, scenarios: scenarios.filter((entry) => sectionOf(entry) === id) }))
    .filter((topic) => topic.scenarios.length > 0);
}

export function searchableScenario(entry: ScenarioEntry): Searchable {
  const { id, title, subtitle = "", summary, keywords = [] } = entry;
  const group = GALLERY_SECTIONS[sectionOf(entry)];
  return { group, text: title, keywords: [...keywords, id, subtitle], description: summary };
}

/** Best first. */
export function findScenarios(text: string): readonly ScenarioEntry[] {
  return matching(
    SUMMARIES.map((entry) => ({ ...searchableScenario(entry), entry })),
    text,
  ).map(({ entry }) => entry);
}
