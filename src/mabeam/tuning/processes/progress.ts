/** For the health checks, which would take a proposal that waits for its evidence for a stalled one. */

import type { Context } from "#beam/kernel/index.ts";
import { awaitsProbation, type Proposal, type VariablesState } from "../../variables/index.ts";
import { isRunning, TUNING } from "../model/index.ts";
import { loopView } from "./node/view.ts";

/** While a trial runs, the coordinator writes to the log more often than this. */
const SILENCE_US = 2_500_000;

/** Whether the proposal waits for its trial or for an earlier probation, and rounds are still being committed. */
export function isBeingMeasured(ctx: Context, view: VariablesState, proposal: Proposal): boolean {
  const { trials, nowUs } = loopView(ctx)[TUNING];
  const isWaiting =
    proposal.state === "accepted"
      ? awaitsProbation(view, proposal)
      : trials.some((one) => isRunning(one) && one.proposal === proposal.id && one.rounds > 0);
  return isWaiting && Math.abs(ctx.systemTimeUs() - nowUs) < SILENCE_US;
}
