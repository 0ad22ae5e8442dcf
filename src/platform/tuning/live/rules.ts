/** The rules for live variables from edition 3 on. */

import { ROUND_US } from "../log/index.ts";
import { levelledByRatio } from "../measure/index.ts";
import type { LiveRules } from "../model/index.ts";
import { setClockBack } from "./clock.ts";
import { stepTrial, watchConditions } from "./coordinate.ts";
import { followVotes } from "./follow-votes.ts";
import { applyInterestOrder, applyLimits } from "./limits.ts";
import { planLive } from "./plan.ts";
import { applyAssessment, openSearch, recallEvidence } from "./study-memory.ts";
import { orderStudies } from "./study-order.ts";
import { applyLaunch, applyRound } from "./trial-rounds.ts";

/** Settled rounds. Most trials end after three or four; these leave time for a warm-up and for slow requests. */
const ROUNDS_MAX = 28;
/** A trial on all nodes goes on only while a backlog drains, which can take much longer. */
const CLUSTER_ROUNDS_MAX = 60;

export const LIVE_RULES: LiveRules = {
  followsRequests: true,
  planAgainUs: 450_000,
  orderStudies,
  plan: planLive,
  stepTrial,
  watchConditions,
  roundsFor: (_draft, { patienceUs = 0, isClusterWide }) =>
    isClusterWide ? CLUSTER_ROUNDS_MAX : ROUNDS_MAX + Math.ceil(patienceUs / ROUND_US),
  openSearch,
  onProposal: recallEvidence,
  onClockSetBack: setClockBack,
  followVotes,
  applyInterestOrder,
  apply(draft, command) {
    if (command.kind === "launch") applyLaunch(draft, command);
    else if (command.kind === "round") applyRound(draft, command);
    else if (command.kind === "assessment") applyAssessment(draft, command);
    else if (command.kind === "limits") applyLimits(draft, command);
  },
  levelled: levelledByRatio,
};
