/** A campaign's random faults as inputs, for tests that replay them in a run of their own. */

import { runSeed, type SeedOptions, type SeedOutcome } from "#analysis/campaign/seed-run.ts";
import type { RunOptions } from "#analysis/run/run.ts";

/** Faults aim at the state of a run, so drawing them takes one. It has no checkers: those belong to the replay. */
export function drawFaults(
  options: RunOptions,
  phases: Pick<SeedOptions, "faultsUs" | "healthyUs" | "meanGapUs">,
): Pick<SeedOutcome, "inputs" | "events" | "untilUs"> {
  return runSeed({ ...options, ...phases, defects: [], scenario: { ...options.scenario, checkers: [] } });
}

/** The inputs without those that retire a platform's last agent. Retirement is permanent, and training cannot finish without an agent. */
export function sparingLastAgent(
  inputs: SeedOutcome["inputs"],
  { parameters }: RunOptions,
): SeedOutcome["inputs"] {
  const agents = Number(parameters["nodes"]) * Number(parameters["agentsPerNode"]);
  const retirements = inputs.filter(({ action }) => action.kind === "retire_agent");
  const last = [...new Set(retirements.map(({ action }) => action.target))][agents - 1];
  return inputs.filter((input) => !retirements.includes(input) || input.action.target !== last);
}
