/** An agent's vote for its own interest, on the change that the trial has measured in that interest's metric. */

import { stanceOf } from "../../../mabeam/variables/index.ts";
import { findInterest, stanceText } from "../../../tuning/interests/index.ts";
import { Z_95 } from "../../../tuning/measure/index.ts";
import type { Loop, Trial } from "../../../tuning/model/index.ts";
import type { MeasuredComparison } from "../../model/agent-state.ts";

const MILLIONTHS = 1_000_000;
/** The log takes no longer reason. */
const REASON_MAX = 200;

/** A text is the reason for an abstention. Undefined if the trial has no stakes. */
export function ballotByInterest(
  loop: Loop,
  trial: Trial,
  agent: string,
): MeasuredComparison | string | undefined {
  const stance = trial.stakes && stanceOf(trial.stakes, agent);
  const interest = findInterest(loop, stance?.interest);
  if (stance === undefined || interest === undefined) return undefined;
  const reason = stanceText(interest, stance).slice(0, REASON_MAX);
  if (stance.decision === "abstain") return reason;
  const effect = trial.effects?.[interest.id];
  const { key: name, isMaximized } = interest.goal;
  const sign = isMaximized ? -1 : 1;
  const shown = effect && {
    baseLoss: MILLIONTHS,
    measured: {
      currentLoss: sign * effect.current,
      proposedLoss: sign * effect.candidate,
      margin: Z_95 * (effect.error ?? 0) * Math.abs(effect.candidate),
      metric: { name, isMaximized },
    },
  };
  return { kind: "scored", score: stance.score, margin: 0, flops: 0, reason, ...shown };
}
