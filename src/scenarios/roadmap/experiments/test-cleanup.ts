/** Counts what is alive in the whole cluster before and after the suites that start processes. */

import { type Node, takeSnapshot } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { CONSENSUS, type ConsensusState } from "#foundation/consensus/index.ts";
import { CLEAN_CYCLES, LEAKY_CYCLES } from "#mabeam/platform/index.ts";
import type { Experiment, ObservedRun } from "../criteria/criterion.ts";
import { QUIET_CLUSTER, resultsOf, totalOf } from "./test-results.ts";

const LOOKS = 20;
const WINDOW_S = 1;

type Census = Record<"processes" | "timers" | "subscriptions", number>;

function subscriptionsOn(node: Node): number {
  const pid = node.names.get(CONSENSUS);
  const process = pid && node.find(pid);
  return ((process && serverStateOf(process)?.state) as ConsensusState | undefined)?.subscribers.length ?? 0;
}

/** The least of each count over a second, which leaves out the platform's short-lived tasks and time-outs. */
function censusUntil({ run, runTo }: ObservedRun, seconds: number): Census {
  const looks = Array.from({ length: LOOKS }, (_, look): Census => {
    runTo(seconds - WINDOW_S + (WINDOW_S * look) / LOOKS);
    return {
      processes: sumBy(run.world.nodes, (node) => node.processCount),
      timers: sumBy(run.world.nodes, (node) => takeSnapshot(node).timers.length),
      subscriptions: sumBy(run.world.nodes, subscriptionsOn),
    };
  });
  const least = (name: keyof Census): number => Math.min(...looks.map((census) => census[name]));
  return { processes: least("processes"), timers: least("timers"), subscriptions: least("subscriptions") };
}

type Name =
  | keyof Census
  | "tests"
  | "processesBefore"
  | "wrongVerdicts"
  | "cleanSlope"
  | "leakySlope"
  | "baselineSlope";

export const testCleanup: Experiment<Name> = {
  id: "test_cleanup",
  setup: {
    parameters: QUIET_CLUSTER,
    plan: `at 4 s: run the fixture tests on n1
at 4 s: run the leak tests on n2`,
  },
  measure(context) {
    const observed = context.open();
    const before = censusUntil(observed, 4);
    const after = censusUntil(observed, 8);
    const [clean, leaky] = [CLEAN_CYCLES, LEAKY_CYCLES].map((name) =>
      resultsOf(observed, "leak").find(({ test }) => test === name),
    );
    return {
      tests: totalOf(resultsOf(observed, "fixture"), "runs"),
      processesBefore: before.processes,
      processes: after.processes - before.processes,
      timers: after.timers - before.timers,
      subscriptions: after.subscriptions - before.subscriptions,
      wrongVerdicts: Number(clean?.verdict !== "passed") + Number(leaky?.verdict !== "failed"),
      cleanSlope: clean?.figures["slope"] ?? null,
      leakySlope: leaky?.figures["slope"] ?? null,
      baselineSlope: clean?.figures["baselineSlope"] ?? null,
    };
  },
};
