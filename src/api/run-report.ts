/** Builds the result of a run, as `runScenario` returns it and `mabeam run --json` prints it. */

import type { Run } from "../analysis/run/run.ts";
import { describeExpectedFailure } from "../engine/world/checks.ts";
import type { RunReport } from "./run-scenario.ts";

export function reportOf(
  { world, checks, skipped }: Run,
  asked: { readonly untilUs: number; readonly inputs: readonly unknown[] },
): RunReport {
  return {
    scenario: world.scenario.id,
    seed: world.seed,
    untilUs: asked.untilUs,
    virtualUs: world.nowUs,
    events: world.events,
    inputs: asked.inputs.length,
    skipped: skipped.map(({ atUs, action, reason }) => ({ atUs, action, reason })),
    invariants: checks.states().map(({ id, checked, violation, expectedFailure, isApplicable }) => ({
      id,
      checked,
      violation: violation?.text ?? null,
      ...(expectedFailure && { expectedFailure: describeExpectedFailure(expectedFailure) }),
      ...(!isApplicable && { applicable: false as const }),
    })),
    hash: world.hash(),
  };
}
