/** The demo's last comparison: the run's crash, without and with the restart of agents on other nodes. */

import type { InputRecord } from "../../../../host/protocol.ts";
import type { Crash } from "../replay/pair-order.ts";
import { DEMO_RUN } from "./director.ts";
import { newestInput } from "./facts.ts";

/** Both runs get all that was done before the crash. */
export function failoverComparison(inputs: readonly InputRecord[]): Crash | undefined {
  const crash = newestInput(inputs, "crash_node");
  return (
    crash && {
      ...DEMO_RUN,
      inputs: inputs.slice(0, inputs.indexOf(crash)),
      crashUs: crash.atUs,
      node: crash.action.target,
      stages: [4, 4],
      without: { flag: "distributed_supervision", name: "failover" },
    }
  );
}
