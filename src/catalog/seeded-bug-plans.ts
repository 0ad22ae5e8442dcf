/** The plans of seeded bugs as inputs. Kept apart from the list of bugs, which the page loads without the plan parser. */

import { scriptOf } from "../engine/world/fault-script.ts";
import type { InputRecord } from "../engine/world/input.ts";
import type { Scenario } from "../engine/world/scenario.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";

/** A plan applies only in its bug's own scenario: another one may lack its actions or nodes. */
export function plannedInputs(scenario: Scenario, defects: readonly string[]): readonly InputRecord[] {
  const bugs = SEEDED_BUGS.filter((bug) => defects.includes(bug.id) && bug.scenario === scenario.id);
  const lines = bugs.flatMap(({ plan = [] }) => plan);
  return lines.length === 0 ? [] : scriptOf(lines.join("\n"), scenario.actions);
}
