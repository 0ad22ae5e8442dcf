/** Runs of a platform with users' variables, for tests. */

import { Run } from "#analysis/run/run.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { readLeader } from "#foundation/consensus/index.ts";
import { readVariables } from "#mabeam/variables/index.ts";
import { openScenario, settingsOf } from "../options.ts";
import { reportOf } from "../run-report.ts";
import type { RunOptions } from "../run-scenario.ts";

export async function runTuning(scenario: Scenario, options: RunOptions) {
  const hasOwnTeam = scenario.features?.some(({ ownTeam }) => ownTeam);
  const parameters = { nodes: 3, ...(!hasOwnTeam && { agentsPerNode: 1 }), ...options.parameters };
  const settings = settingsOf(await openScenario(scenario, parameters), { ...options, parameters });
  const run = new Run(settings);
  run.advance(settings.untilUs, Number.POSITIVE_INFINITY);
  const { nodes } = run.world;
  const { variables, proposals } = readVariables(nodes);
  const report = reportOf(run, settings);
  return {
    run,
    report,
    proposals,
    leader: nodes.find((node) => readLeader([node]) !== undefined)?.name,
    violations: report.invariants.flatMap(({ violation }) => violation ?? []),
    currentOf: (name: string) => variables[name]?.value,
    historyOf: (name: string) => variables[name]?.history.map(({ value }) => value),
  };
}
