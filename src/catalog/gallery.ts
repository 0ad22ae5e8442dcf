/** The scenarios as the gallery, `mabeam list` and docs/scenarios.md present them. */

import type { ScenarioEntry } from "../analysis/catalog.ts";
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

export function byTopic(scenarios: readonly ScenarioEntry[]): readonly Topic[] {
  const titles = [...new Set(scenarios.map(({ group }) => group))];
  return titles.map((title) => ({ title, scenarios: scenarios.filter(({ group }) => group === title) }));
}

export function searchableScenario({
  id,
  group,
  title,
  subtitle = "",
  summary,
  keywords = [],
}: ScenarioEntry): Searchable {
  return { group, text: title, keywords: [...keywords, id, subtitle], description: summary };
}

/** Best first. */
export function findScenarios(text: string): readonly ScenarioEntry[] {
  return matching(
    SUMMARIES.map((entry) => ({ ...searchableScenario(entry), entry })),
    text,
  ).map(({ entry }) => entry);
}
