/** Edition 2's rules for live variables. They are released, so no change here may alter a run. */

import { addTrial } from "../log/index.ts";
import { type LiveRules, TUNING } from "../model/index.ts";
import { applyLive } from "./apply.ts";
import { stepTrial, watchConditions } from "./coordinate.ts";
import { levelled } from "./judge.ts";
import { planLive } from "./search.ts";

/** The probation of a candidate that has won a trial is shorter, because it has been watched on some nodes already. */
const ROUNDS = { trial: 24, probation: 12, probationAfterTrial: 6, holdback: 16 } as const;

/** A request or a proposal has reached the log and come back by then. */
const PLAN_AGAIN_US = 1_200_000;

export const EDITION_2_RULES: LiveRules = {
  followsRequests: false,
  planAgainUs: PLAN_AGAIN_US,
  plan: planLive,
  stepTrial,
  watchConditions,
  roundsFor({ state }, { purpose, proposal }) {
    if (purpose !== "probation") return purpose === "holdback" ? ROUNDS.holdback : ROUNDS.trial;
    const hasWon = state[TUNING].trials.some((one) => one.proposal === proposal && one.verdict === "better");
    return hasWon ? ROUNDS.probationAfterTrial : ROUNDS.probation;
  },
  openSearch: (draft, { by, changes }) =>
    addTrial(draft, { source: "live", purpose: "search", changes, by, proposal: null }),
  apply: applyLive,
  levelled,
};
