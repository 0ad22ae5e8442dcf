/** The criteria on performance tests and test reliability. */

import { replay } from "../experiments/replay.ts";
import { type Criterion, defineCriterion } from "./criterion.ts";

export const TESTING_CRITERIA: readonly Criterion[] = [
  defineCriterion({
    id: "deterministic_execution",
    title: "Deterministic execution",
    method: "Each seed runs twice under the same faults. The state hashes are compared every second.",
    phase: "global",
    kind: "simulated",
    unit: "differing hashes",
    target: { comparison: "=", value: 0 },
    flags: [],
    experiment: replay,
    sample: ({ differingHashes }) => differingHashes,
    combine: "sum",
    details: [{ reading: "events", title: "Events compared", unit: "events", combine: "sum" }],
    shownAt: { seconds: 4, page: "overview" },
  }),
];
