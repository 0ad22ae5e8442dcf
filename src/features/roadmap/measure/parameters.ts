/** The behaviour that the criteria are measured with. */

import type { Parameters, Scenario } from "../../../engine/world/scenario.ts";

/** Improvements that are off by default, because released runs must not change. One on each line, by name. */
const ROADMAP_PARAMETERS: Parameters = {
  incentives: "on",
  protocolSafeguards: true,
  configPush: "on",
  resilience: "on",
  thoroughTests: "on",
};

/** Those that the scenario has, overridden by an experiment's own. */
export function withRoadmapParameters(scenario: Scenario, own: Parameters): Parameters {
  const known = Object.entries(ROADMAP_PARAMETERS).filter(([name]) =>
    scenario.parameters.some((spec) => spec.name === name),
  );
  return { ...Object.fromEntries(known), ...own };
}
