/** Seeded bugs of studies. */

import type { SeededBug } from "../../analysis/seeded-bug.ts";

const inStudy = { component: "studies", scenario: "tune-digits" } as const;

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    ...inStudy,
    id: "study_counts_late_reports",
    description: "What is reported of a trial that has ended counts all the same.",
    invariant: "H1",
    checker: "study_trials_end_once",
  },
  {
    ...inStudy,
    id: "study_forgets_results",
    description: "A study server that begins again takes trials that have ended for failed ones.",
    invariant: "H2",
    checker: "study_best_stays",
  },
  {
    ...inStudy,
    id: "study_proposes_newest",
    description: "A study that has ended gives its newest trial for its best.",
    invariant: "H3",
    checker: "study_proposes_best",
    scenario: "tune-together",
  },
];
