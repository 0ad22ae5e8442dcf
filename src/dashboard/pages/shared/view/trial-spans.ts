/** When each value of a variable was on trial, for the Overview's chart and for Telemetry. */

import type { Run } from "#analysis/run/run.ts";
import { trialTimesIn } from "#analysis/trials/trial-times.ts";
import { nodeName, SECOND_US } from "#beam/base/index.ts";
import { readTuning } from "#mabeam/platform/index.ts";
import type { VariableValue } from "#mabeam/variables/index.ts";

export interface TrialSpan {
  readonly number: number;
  readonly span: readonly [fromS: number, toS: number];
  readonly value: VariableValue;
  readonly nodes: readonly string[];
}

/** A probation watches the value in force, so it is left out. In a holdback, some nodes try the old value again. */
export function readTrialSpans(
  run: Run,
  name: string,
  runningUntilUs: number = run.world.nowUs,
): readonly TrialSpan[] {
  const timesOf = trialTimesIn(run);
  return readTuning(run.world.nodes).trials.flatMap((trial) => {
    const { number, purpose, changes, leased } = trial;
    const { startedUs, endedUs } = timesOf(trial);
    const change = changes.find(({ variable }) => variable === name);
    if (change === undefined || startedUs === null || purpose === "probation") return [];
    return {
      number,
      span: [startedUs / SECOND_US, Math.max(startedUs, endedUs ?? runningUntilUs) / SECOND_US] as const,
      value: purpose === "holdback" ? change.baseValue : change.value,
      nodes: leased.map(nodeName),
    };
  });
}
