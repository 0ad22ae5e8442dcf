/** What seeded bugs add to a campaign. Kept apart from the list of bugs, which the page loads without the plan parser. */

import { scriptOf } from "../engine/world/fault-script.ts";
import type { InputRecord } from "../engine/world/input.ts";
import type { Parameters, Scenario } from "../engine/world/scenario.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";

export interface CampaignSetup {
  readonly parameters: Parameters;
  readonly planned: readonly InputRecord[];
}

/** A bug's plan and parameters apply only in its own scenario: another one may not have them. */
export function campaignSetup(scenario: Scenario, defects: readonly string[]): CampaignSetup {
  const bugs = SEEDED_BUGS.filter((bug) => defects.includes(bug.id) && bug.scenario === scenario.id);
  const lines = bugs.flatMap(({ plan = [] }) => plan);
  return {
    parameters: Object.assign({}, scenario.campaignParameters, ...bugs.map((bug) => bug.parameters)),
    planned: lines.length === 0 ? [] : scriptOf(lines.join("\n"), scenario.actions),
  };
}
