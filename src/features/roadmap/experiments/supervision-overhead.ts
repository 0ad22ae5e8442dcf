/** What a supervised task costs more than a bare spawn, in virtual time and on the host's clock. */

import { BARE_TASKS, SUPERVISED_TASKS } from "../../../platform/cluster/index.ts";
import type { Experiment } from "../criteria/criterion.ts";
import { QUIET_CLUSTER, resultsOf } from "./test-results.ts";

const MEASURED_S = 3;
const END_S = 4;
/** Short against a suite, so that little else falls into a timing. */
const SLICE_S = 0.000_5;

export const supervisionOverhead: Experiment<"virtualMs" | "wallMs"> = {
  id: "supervision_overhead",
  setup: {
    parameters: QUIET_CLUSTER,
    // The first run warms up the host's compiler.
    plan: `at 2 s: run the overhead tests on n1
at ${MEASURED_S} s: run the overhead tests on n1`,
  },
  measure(lab) {
    const observed = lab.open();
    let seconds = MEASURED_S;
    observed.runTo(seconds);
    const [bare, supervised] = [BARE_TASKS, SUPERVISED_TASKS].map((name) => {
      const find = () => resultsOf(observed, "overhead").find(({ run, test }) => run === 2 && test === name);
      const sinceMs = lab.wallClockMs();
      while (find() === undefined && seconds < END_S) {
        seconds += SLICE_S;
        observed.runTo(seconds);
      }
      const { p99Ms, samples } = find()?.figures ?? {};
      if (p99Ms === undefined || samples === undefined) return undefined;
      return { p99Ms, wallMs: (lab.wallClockMs() - sinceMs) / samples };
    });
    if (bare === undefined || supervised === undefined) return { virtualMs: null, wallMs: null };
    return { virtualMs: supervised.p99Ms - bare.p99Ms, wallMs: supervised.wallMs - bare.wallMs };
  },
};
