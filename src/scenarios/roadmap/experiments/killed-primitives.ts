/** Kills the servers of the lock, the barrier and the counter on every node, while the agents use them. */

import { ensure } from "#beam/base/index.ts";
import type { DeclaredEvents, EventName } from "#beam/kernel/index.ts";
import { readAgents } from "#mabeam/platform/index.ts";
import { SCENARIOS } from "../../primitives/index.ts";
import type { ExperimentContext, Readings } from "../criteria/criterion.ts";
import { named } from "./observe.ts";

const SERVERS = ["primitives", "shared_data", "sync_rounds", "compute_budget"];
const KILL_S = 2.5;
/** Work that was under way at the kill has ended by then. */
const COUNTED_FROM_S = 4.5;
const END_S = 9;

export const PRIMITIVE_SYMPTOMS = {
  stuckBarrier: "Barrier never opened again",
  stuckLock: "No model published under the lock again",
  starvedAgents: "Agents without a permit from the counter",
  brokenInvariants: "Invariants broken, those of the vector clocks included",
} as const;

export type PrimitiveSymptom = keyof typeof PRIMITIVE_SYMPTOMS;

export function killPrimitives(context: ExperimentContext): Readings<PrimitiveSymptom> {
  const targets = SERVERS.flatMap((name) => ["n1", "n2", "n3"].map((node) => `${node}:${name}`));
  const observed = context.open({
    scenario: ensure(SCENARIOS[0], "primitives has a scenario"),
    parameters: { taskEveryMs: 1_000 },
    plan: targets.map((target) => `at ${KILL_S} s: kill ${target}`).join("\n"),
    checks: true,
  });
  observed.runTo(END_S);
  const isMissing = <Name extends EventName>(name: Name, fields?: Partial<DeclaredEvents[Name]>): boolean =>
    named(observed, name, fields).every(({ atUs }) => atUs < COUNTED_FROM_S * 1_000_000);
  const { world, checks } = observed.run;
  return {
    stuckBarrier: Number(isMissing("sync.round_averaged")),
    stuckLock: Number(isMissing("sync.model_published")),
    starvedAgents: readAgents(world.nodes).filter(({ agent }) => isMissing("agent.task_finished", { agent }))
      .length,
    brokenInvariants: checks.states().filter(({ violation }) => violation !== undefined).length,
  };
}
