/** Shared by the queueing scenarios: one node, with a supervisor for each lane. */

import { createPrng } from "#beam/base/index.ts";
import type { Module, Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { ACTIONS } from "../actions.ts";
import type { LanePlan } from "../model/lane.ts";
import { LOAD_MODULES, laneChildren, loadMeterChild } from "../model/lane-children.ts";
import { readLanes } from "../readings/lanes.ts";

type LanesArgs = { readonly plans: readonly LanePlan[] };

/** All lanes get the same random stream, so that the same calls arrive in each at the same times. */
const lanesRoot = defineSupervisor("lanes_root", (ctx, { plans }: LanesArgs) => {
  const words = createPrng(ctx.draw("arrivals"), "arrivals").state();
  const lanes = plans.map((plan): ChildSpec => {
    const start = ["supervisor", "start_link", ["lane", { plan, words }, {}]] as const;
    return { id: `${plan.name}_sup`, type: "supervisor", shutdown: "infinity", start };
  });
  return ["ok", [{ strategy: "rest_for_one", intensity: 10, period: 60 }, [loadMeterChild(), ...lanes]]];
});

type LaneArgs = { readonly plan: LanePlan; readonly words: Int32Array };

const laneSupervisor = defineSupervisor("lane", (_ctx, { plan, words }: LaneArgs) => [
  "ok",
  [{ strategy: "rest_for_one", intensity: 10, period: 60 }, laneChildren(plan, words)],
]);

const MODULES: readonly Module[] = [...PLATFORM_MODULES, ROOT, lanesRoot, laneSupervisor, ...LOAD_MODULES];

/** A node with enough schedulers that calls only ever wait for their server, never for CPU time. */
export const LANES_NODE = {
  nodes: 1,
  link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 16,
  handlerCostUs: 0,
  resources: [],
  actions: ACTIONS,
  sample: readLanes,
  code: () => MODULES,
} as const satisfies Partial<Scenario>;

export function bootLanes(plans: readonly LanePlan[]): readonly ["root", "start", readonly Term[]] {
  return ["root", "start", ["lanes_root", { plans }]];
}
