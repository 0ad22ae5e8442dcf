/** Runs one seed twice, in slices of different sizes, and compares the state hashes at each second. */

import type { Experiment } from "../criteria/criterion.ts";

const SECONDS = 4;

export const replay: Experiment<"differingHashes" | "events"> = {
  id: "replay",
  setup: {
    parameters: { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 },
    plan: "at 2 s: kill agent_01\nat 2500 ms: propose batch_size = 8",
  },
  measure(lab) {
    const [whole, sliced] = [lab.open(), lab.open()];
    let differingHashes = 0;
    for (let second = 1; second <= SECONDS; second++) {
      whole.runTo(second);
      for (const beforeS of [0.75, 0.125, 0]) sliced.runTo(second - beforeS);
      if (whole.run.world.hash() !== sliced.run.world.hash()) differingHashes++;
    }
    return { differingHashes, events: whole.run.world.events };
  },
};
