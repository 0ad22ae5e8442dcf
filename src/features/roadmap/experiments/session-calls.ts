/** The experiments on the hot calls of the economics, protocol and orchestration servers. */

import { ensure } from "../../../engine/base/index.ts";
import { readCalls } from "../../../platform/cluster/index.ts";
import { SCENARIOS as ECONOMICS } from "../../economics/index.ts";
import { SCENARIOS as WORKLOAD } from "../../workload/index.ts";
import type { Experiment, RunSetup } from "../criteria/criterion.ts";

export const SESSION_SECONDS = 5;

const parameters = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 };

/** Reads `CALL`, the p99 of the wait in ms, and `CALL_count` for each hot call, in whichever variant it ran. */
function waits(id: string, setup: RunSetup): Experiment {
  return {
    id,
    setup,
    measure(lab) {
      const { run, runTo } = lab.open();
      runTo(SESSION_SECONDS);
      const readings = readCalls(run.world.nodes).hotCalls.flatMap(({ id: call, blocking, cured }) => {
        const count = blocking.count + cured.count;
        return [
          [call, count === 0 ? null : Math.max(blocking.p99Ms ?? 0, cured.p99Ms ?? 0)],
          [`${call}_count`, count],
        ];
      });
      return Object.fromEntries(readings);
    },
  };
}

export const marketRounds = waits("market_rounds", {
  scenario: ensure(ECONOMICS[0], "economics has a scenario"),
  parameters: { ...parameters, nodes: 4, slots: 2, learningRate: 0.05 },
  plan: ["n1", "n2"]
    .flatMap((node) => [
      `at 2.1 s: suspend ${node}:reputation for 1.2 s`,
      `at 3.5 s: suspend ${node}:market_data for 1.2 s`,
    ])
    .join("\n"),
});

export const twoSessions = waits("two_sessions", {
  parameters: { ...parameters, protocol: "weighted" },
  plan: "at 1.5 s: propose learning_rate = 0.03\nat 1.5 s: propose momentum = 0.8",
});

export const orchestrationRounds = waits("orchestration_rounds", {
  scenario: ensure(WORKLOAD[0], "workload has a scenario"),
  parameters,
  plan: "",
});
