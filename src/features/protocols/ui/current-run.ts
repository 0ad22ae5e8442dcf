/** The open run as something to repeat under another protocol. */

import type { RunOrder } from "../../../analysis/experiments/order.ts";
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
