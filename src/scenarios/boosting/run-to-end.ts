/** Runs a training to its end, for `mabeam train` and for the data dialog. */

import type { Run } from "#analysis/run/run.ts";
import { pluralize, SECOND_US } from "#beam/base/index.ts";
import { type BoostingReading, type Phase, readAgreed, readBoosting } from "./readings.ts";

const SLICE_US = 50_000;
/** Of virtual time without a committed step, once the last fault has happened. */
const STALL_LIMIT_US = 60 * SECOND_US;

const PHASE_TITLES: Readonly<Record<Phase, string>> = {
  tune: "tuning",
  fit: "fitting",
  test: "testing",
  refit: "refitting on all rows",
  done: "done",
};

/** Why the training did not finish, if it did not. */
export function runToEnd(run: Run, onStep: (reading: BoostingReading) => void): string | undefined {
  const { world } = run;
  let [step, activeUs] = [-1, 0];
  for (;;) {
    run.advance(world.nowUs + SLICE_US, Number.POSITIVE_INFINITY);
    const violation = run.checks.firstViolation;
    const agreed = readAgreed(world.nodes);
    const hasAdvanced = agreed !== undefined && agreed.step > step;
    if (hasAdvanced) {
      step = agreed.step;
      onStep(readBoosting(world.nodes) as BoostingReading);
    }
    if (hasAdvanced || areFaultsPending(run)) activeUs = world.nowUs;
    const isStalled = world.nowUs - activeUs > STALL_LIMIT_US;
    if (violation === undefined && agreed?.phase !== "done" && !isStalled) continue;
    if (violation !== undefined)
      return `the invariant ${violation.checker} was violated at ${world.nowUs / SECOND_US} s: ${violation.text}`;
    return isStalled ? stallText(run) : undefined;
  }
}

function areFaultsPending({ world }: Run): boolean {
  return world.controls
    .snapshot()
    .some(({ control }) => control.kind === "input" || control.kind === "effect");
}

function stallText({ world }: Run): string {
  const reading = readBoosting(world.nodes);
  const where = reading === null ? "No Raft server is running" : `It stopped at ${progressText(reading)}`;
  return `the training cannot finish: it has not advanced for ${STALL_LIMIT_US / SECOND_US} virtual seconds, and no fault is left to heal. ${where}. It needs a majority of the nodes, connected, and a running agent`;
}

export function progressText({ phase, progress: { done, total }, losses }: BoostingReading): string {
  const title = PHASE_TITLES[phase];
  if (phase === "tune")
    return total === 0 ? "starting" : `${title}, ${done} of at most ${pluralize(total, "trial")}`;
  if (phase === "refit") return `${title}, ${done} of ${pluralize(total, "round")}`;
  const loss = losses.validation.at(-1);
  const ofLoss = loss === undefined ? "" : `, validation loss ${Number(loss.toPrecision(4))}`;
  return phase === "fit" ? `${title}, ${done} of at most ${pluralize(total, "round")}${ofLoss}` : title;
}
