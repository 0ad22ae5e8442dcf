/** What seeded bugs add to a campaign. Kept apart from the list of bugs, which the page loads without the plan parser. */

import { scriptOf } from "#beam/world/fault-script.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";

export interface CampaignSetup {
  readonly parameters: Parameters;
  readonly planned: readonly InputRecord[];
}

/** `scenario` has the features that `bugParameters` names. */
export function campaignSetup(scenario: Scenario, defects: readonly string[]): CampaignSetup {
  const lines = bugsIn(scenario.id, defects).flatMap(({ plan = [] }) => plan);
  return {
    parameters: { ...scenario.campaignParameters, ...bugParameters(scenario.id, defects) },
    planned: lines.length === 0 ? [] : scriptOf(lines.join("\n"), scenario.actions),
  };
}

export function bugParameters(scenario: string, defects: readonly string[]): Parameters {
  return Object.assign({}, ...bugsIn(scenario, defects).map((bug) => bug.parameters));
}

/** A bug's plan and parameters apply only in its own scenario: another one may not have them. */
function bugsIn(scenario: string, defects: readonly string[]): typeof SEEDED_BUGS {
  return SEEDED_BUGS.filter((bug) => defects.includes(bug.id) && bug.scenario === scenario);
}
