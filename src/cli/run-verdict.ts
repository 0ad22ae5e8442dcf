/** The verdict of a run whose command prints something else, such as an export. Standard output stays that command's. */

import type { Run } from "#analysis/run/run.ts";
import type { RunPlan } from "#api/node/run-options.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { runName } from "./settings.ts";
import { printable } from "./summary-text.ts";

/**
 * Whether the run has failed, as `run` judges it: it violated an invariant, or differs from the journal that it replays. If so,
 * the verdict goes to standard error, and the command must exit with 1.
 */
export function reportFailure({ world, checks }: Run, plan: RunPlan): boolean {
  const violation = checks.firstViolation;
  const isHashWrong =
    plan.expectedHash !== undefined && plan.otherEngine === undefined && plan.expectedHash !== world.hash();
  if (violation === undefined && !isHashWrong) return false;
  const verdict =
    violation === undefined
      ? "the run differs from the journal's"
      : `${violation.checker} violated at ${violation.atUs / SECOND_US} s\n  ${printable(violation.text)}`;
  process.stderr.write(
    `${runName(plan.scenario.id, plan.parameters)}, seed ${plan.seed}: FAILED, ${verdict}\n`,
  );
  return true;
}
