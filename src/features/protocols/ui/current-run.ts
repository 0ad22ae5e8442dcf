/** The open run as something to repeat under another protocol. */

import type { RunOrder } from "../../../analysis/experiments/order.ts";
import type { RunAssigns } from "../../../host/assigns/views.ts";
import { runStore } from "../../../web/state/hooks.ts";
import type { Session } from "../../../web/state/session.ts";
import type { CoordinationData } from "../view/assigns.ts";

/** Only parameters that differ from their defaults, so that links stay short. */
export function orderUnder(protocol: CoordinationData["protocol"]): RunOrder | undefined {
  const { run } = runStore.getState().assigns;
  if (run === undefined) return undefined;
  const changed = Object.entries({ ...run.parameters, protocol }).filter(
    ([name, value]) => value !== run.parameterSpecs.find((spec) => spec.name === name)?.initial,
  );
  return {
    scenario: run.scenario,
    seed: run.seed,
    defects: run.defects,
    parameters: Object.fromEntries(changed),
  };
}

/** Equal for runs that differ only in their protocol, or in inputs after `seconds`. */
export function setupKey(
  { scenario, seed, defects, parameters }: Pick<RunAssigns, "scenario" | "seed" | "defects" | "parameters">,
  inputs: CoordinationData["inputs"],
  seconds: number,
): string {
  const shared = Object.entries(parameters).filter(([name]) => name !== "protocol");
  // Without targets, because a pid becomes a name only while that name is registered.
  const early = inputs
    .filter(({ atUs }) => atUs < seconds * 1_000_000)
    .map(({ atUs, action }) => [atUs, { ...action, target: undefined }]);
  return JSON.stringify([scenario, seed, defects, shared.sort(), early]);
}

/** Replays the run, with the user's inputs, up to the same moment. */
export async function switchProtocol(
  session: Session,
  { inputs }: CoordinationData,
  protocol: CoordinationData["protocol"],
): Promise<void> {
  const [order, { run }] = [orderUnder(protocol), runStore.getState().assigns];
  if (order === undefined || run === undefined) return;
  const place = {
    lens: "coordination",
    selection: null,
    atUs: run.nowUs,
    untilUs: null,
    speed: run.speed,
  } as const;
  await session.openLink({ ...order, ...place, inputs }, run.playing);
}
