/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { SCALER_SEES_TEST, SELECTS_FIRST, VALIDATES_ON_TEST } from "./model/names.ts";

const LEAK = {
  component: "agent",
  invariant: "Unseen test rows",
  checker: "automl_test_rows_unseen",
  scenario: "automl",
};

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: SCALER_SEES_TEST,
    description: "Preprocessing is fitted on the training and test rows together.",
    ...LEAK,
  },
  { id: VALIDATES_ON_TEST, description: "The platform's own validation uses the test rows.", ...LEAK },
  {
    id: SELECTS_FIRST,
    component: "automl",
    description: "The candidate with the best estimate wins, whatever the votes or bids.",
    invariant: "Selection rule",
    checker: "automl_selection_follows_rule",
    scenario: "automl",
    seed: 2,
  },
];
