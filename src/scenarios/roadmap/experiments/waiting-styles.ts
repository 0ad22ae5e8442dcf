/** Flake rates and durations of one test in three styles. Two nodes run it, so that one at least is a Raft follower. */

import type { Experiment, RunSetup } from "../criteria/criterion.ts";
import { QUIET_CLUSTER, ratio, resultsOf, totalOf } from "./test-results.ts";

type Style = "suite" | "sleep" | "poll" | "event";

export const INTEGRATION_TESTS: RunSetup = {
  parameters: QUIET_CLUSTER,
  plan: `at 2 s: run the integration tests on n1
at 2 s: run the integration tests on n2`,
};

export const waitingStyles: Experiment<`${Style}${"Flakes" | "Ms"}`> = {
  id: "waiting_styles",
  setup: {
    parameters: QUIET_CLUSTER,
    plan: `${INTEGRATION_TESTS.plan}
at 2 s: run the waiting tests on n1
at 2 s: run the waiting tests on n2`,
  },
  measure(context) {
    const observed = context.open();
    observed.runTo(9);
    const of = (style: Style) =>
      style === "suite"
        ? resultsOf(observed, "integration")
        : resultsOf(observed, "waiting").filter(({ test }) => test.endsWith(style));
    const flakes = (style: Style) => ratio(totalOf(of(style), "failures"), totalOf(of(style), "runs"), 100);
    const ms = (style: Style) => ratio(totalOf(of(style), "meanMs"), of(style).length);
    return {
      suiteFlakes: flakes("suite"),
      sleepFlakes: flakes("sleep"),
      pollFlakes: flakes("poll"),
      eventFlakes: flakes("event"),
      suiteMs: ms("suite"),
      sleepMs: ms("sleep"),
      pollMs: ms("poll"),
      eventMs: ms("event"),
    };
  },
};
