/** Runs one seed twice, once in small slices and with rewinds, with concurrent tests and a fault, and compares the state hashes. */

import type { Experiment } from "../criteria/criterion.ts";
import { QUIET_CLUSTER, resultsOf, totalOf } from "./test-results.ts";

const SECONDS = 4;

export const replay: Experiment<"differingHashes" | "events" | "tests" | "failures" | "foreignServers"> = {
  id: "replay",
  setup: {
    parameters: QUIET_CLUSTER,
    plan: `at 2 s: run the fixture tests on n1
at 2 s: run the fixture tests on n2
at 3 s: kill n1:agent_01`,
  },
  measure(context) {
    const [whole, sliced] = [context.open(), context.open()];
    let differingHashes = 0;
    for (let second = 1; second <= SECONDS; second++) {
      whole.runTo(second);
      sliced.runTo(second - 0.75);
      const checkpoint = sliced.run.capture();
      sliced.runTo(second - 0.5);
      sliced.run.restore(checkpoint);
      for (const beforeS of [0.125, 0]) sliced.runTo(second - beforeS);
      if (whole.run.world.hash() !== sliced.run.world.hash()) differingHashes++;
    }
    const results = resultsOf(whole, "fixture");
    return {
      differingHashes,
      events: whole.run.world.events,
      tests: totalOf(results, "runs"),
      failures: totalOf(results, "failures"),
      foreignServers: totalOf(results, "foreignServers"),
    };
  },
};
