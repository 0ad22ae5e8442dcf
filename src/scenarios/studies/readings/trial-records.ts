/** A study's trials for export, with parameter values in place of coordinates. */

import type { TrialRecord } from "#analysis/exports/trials.ts";
import type { Node } from "#beam/kernel/index.ts";
import { pointAt, type Space } from "#ml/samplers/index.ts";
import { readStudy } from "./study.ts";

/** `sign` is -1 where the objective is maximised, since the study keeps values negated then. */
export function readTrialRecords(
  nodes: readonly Node[],
  spaceOf: (parameters?: readonly string[]) => Space,
  sign: 1 | -1 = 1,
): readonly TrialRecord[] {
  const study = readStudy(nodes);
  const space = spaceOf(study?.parameters);
  return (study?.trials ?? []).map(({ number, state, value, beganUs, endedUs, place }) => ({
    number,
    state,
    value: value === null ? null : sign * value,
    beganUs,
    endedUs,
    params: pointAt(space, place),
  }));
}
