/** Values that the text of lesson 27 and its measurement share. */

import type { InputRecord } from "../../../engine/world/input.ts";
import type { Probe } from "../model/names.ts";

export const PORT_US = 2_000_000;
export const RAFT_US = 11_000_000;
export const END_US = 32_000_000;

export const PARAMETERS = { nodes: 5, readinessProbe: "port" };

export function rollOut(probe: Probe, atUs: number): InputRecord {
  return { atUs, action: { kind: "roll_out_pods", target: "network", probe } };
}

export const ROLLOUTS = [rollOut("port", PORT_US), rollOut("caught_up", RAFT_US)];
