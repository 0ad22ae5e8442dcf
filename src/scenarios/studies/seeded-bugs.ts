/** Seeded bugs of studies. */

import type { SeededBug } from "#analysis/seeded-bug.ts";

const inStudy = { component: "studies", scenario: "tune-digits" } as const;

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    ...inStudy,
    id: "study_counts_late_reports",
    description: "A report for a finished trial is accepted and overwrites its result.",
    invariant: "H1",
    checker: "study_trials_end_once",
  },
  {
    ...inStudy,
    id: "study_forgets_results",
    description: "A restarted study server marks finished trials as failed.",
    invariant: "H2",
    checker: "study_best_stays",
    seed: 7,
  },
  {
    ...inStudy,
    id: "study_proposes_newest",
    description: "A finished study proposes its latest trial instead of its best.",
    invariant: "H3",
    checker: "study_proposes_best",
    scenario: "tune-together",
    seed: 2,
  },
];
