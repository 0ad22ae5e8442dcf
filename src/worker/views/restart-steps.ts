/** The exits of a crash and the starts that followed, in order, for the picture that numbers them. */

import type { Exit } from "#analysis/crash/crash.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import type { Restart, RestartStep } from "../assigns/supervision.ts";

/** An exit, with how the picture draws it. The exit of a supervisor that gave up gets the kind `gave_up`, whatever is given here. */
export type DrawnExit = readonly [exit: Exit, step: Pick<RestartStep, "row" | "kind" | "reason" | "cause">];

interface TimedStep {
  readonly atUs: number;
  /** Breaks ties between steps of the same time. */
  readonly rank: number;
  readonly step: RestartStep;
}

function stepsOf([exit, end]: DrawnExit, place: number): TimedStep[] {
  const { atUs, cause, budget = null, gaveUpUs, failedRestart, successor } = exit;
  const start = (kind: RestartStep["kind"]): RestartStep => ({
    kind,
    row: end.row,
    reason: null,
    budget: successor?.budget ?? null,
  });
  return [
    {
      atUs: gaveUpUs ?? atUs,
      rank: place === 0 ? -2 : gaveUpUs === undefined ? 0 : -1,
      step: { ...end, budget, ...(cause === "gave_up" && { kind: cause }) },
    },
    ...(failedRestart ? [{ atUs: failedRestart.atUs, rank: 0, step: start("start_failed") }] : []),
    ...(successor ? [{ atUs: successor.atUs, rank: successor.pid.serial, step: start("restarted") }] : []),
  ];
}

/** Puts the exits and the starts that followed them in order of time. `drawn` must begin with the crash's first exit. */
export function restartOf(drawn: readonly DrawnExit[]): Restart {
  const [{ pid, seq, atUs }] = drawn[0] as DrawnExit;
  const timed = drawn.flatMap(stepsOf).sort((a, b) => a.atUs - b.atUs || a.rank - b.rank);
  return {
    id: eventIdText(pid.node, seq),
    atUs,
    tookUs: (timed.at(-1)?.atUs ?? atUs) - atUs,
    steps: timed.map(({ step }) => step),
  };
}
