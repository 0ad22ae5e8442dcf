/** What a comparison may change in a scenario, and whether a seeded bug is known. */

import { belongsToFile, type Parameters } from "#beam/world/scenario.ts";
import { loadScenario } from "#catalog/load-scenario.ts";
import { findSeededBug, SEEDED_BUGS } from "#catalog/seeded-bugs.ts";
import { WITH_PARAMETER } from "#mabeam/platform/index.ts";
import type { Variations } from "./compare-protocol.ts";
import type { Reply } from "./protocol.ts";

/** The first seeded bug that is not in the catalogue, as a sentence; undefined when all are. */
export function bugProblem(defects: readonly string[]): string | undefined {
  for (const id of defects) {
    const seededBug = findSeededBug(id);
    if (!seededBug.ok) return seededBug.error;
  }
  return undefined;
}

/** Parameters of the scenario, and the seeded bugs that one of its checkers finds. */
export async function variationsOf(id: string, given: Parameters = {}): Promise<Reply<Variations>> {
  const found = await loadScenario(id, given);
  if (!found.ok) return found;
  const { parameters, checkers } = found.value;
  const watched = new Set(checkers.map((checker) => checker.id));
  const defects = SEEDED_BUGS.filter(({ checker }) => watched.has(checker));
  const named = defects.map(({ id, description }) => ({ id, description }));
  return {
    ok: true,
    value: {
      parameters: parameters.filter((spec) => !belongsToFile(spec) && spec.name !== WITH_PARAMETER),
      defects: named,
    },
  };
}
