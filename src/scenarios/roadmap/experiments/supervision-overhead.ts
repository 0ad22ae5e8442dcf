/** What a supervised task costs more than a bare spawn, in virtual time. */

import { BARE_TASKS, SUPERVISED_TASKS } from "#mabeam/platform/index.ts";
import type { Experiment } from "../criteria/criterion.ts";
import { QUIET_CLUSTER, resultsOf } from "./test-results.ts";

export const supervisionOverhead: Experiment<"overheadMs"> = {
  id: "supervision_overhead",
  setup: { parameters: QUIET_CLUSTER, plan: "at 2 s: run the overhead tests on n1" },
  measure(context) {
    const observed = context.open();
    observed.runTo(3);
    const [bare, supervised] = [BARE_TASKS, SUPERVISED_TASKS].map(
      (name) => resultsOf(observed, "overhead").find(({ test }) => test === name)?.figures["p99Ms"],
    );
    return { overheadMs: bare === undefined || supervised === undefined ? null : supervised - bare };
  },
};
