/** The open run as something to repeat with other settings, or to add an experiment to. */

import type { RunOrder } from "#analysis/experiments/order.ts";
import { overridesIn } from "#beam/world/parameter-defaults.ts";
import { markPress } from "#beam/world/press.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import type { RunAssigns } from "#worker/assigns/views.ts";
import { bindToRun } from "../../../../state/bound-session.ts";
import { runStore } from "../../../../state/hooks.ts";
import type { RunState } from "../../../../state/run-store.ts";
import { exactNowUs } from "../../../../state/scrubbing.ts";
import type { Session } from "../../../../state/session.ts";
import type { CoordinationData } from "../../view/proposals/assigns.ts";
import { type Experiment, mustWait, schedule } from "./experiments.ts";

/** Only parameters that differ from their defaults, so that links stay short. */
export function orderWith(changes: Parameters): RunOrder | undefined {
  const { run } = runStore.getState().assigns;
  if (run === undefined) return undefined;
  return {
    scenario: run.scenario,
    seed: run.seed,
    defects: run.defects,
    parameters: overridesIn(run.parameterSpecs, { ...run.parameters, ...changes }),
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
export async function replayWith(
  session: Session,
  { inputs }: CoordinationData,
  changes: Parameters,
): Promise<void> {
  const [order, { run }] = [orderWith(changes), runStore.getState().assigns];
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

/** Plans the experiment and plays on from its start. It pauses first, because a plan must lie ahead of the worker's clock. */
export async function runExperiment(
  session: Session,
  data: CoordinationData,
  experiment: Experiment,
): Promise<void> {
  const bound = bindToRun(session);
  if ("parameters" in experiment) return replayWith(bound, data, experiment.parameters);
  await bound.transport({ kind: "pause" });
  let [nowUs, current] = [await timeAtRest(), data];
  for (let hop = 0; hop < HOPS_MAX && mustWait(current, experiment.steps, nowUs); hop++) {
    const goalUs = nowUs + HOP_US;
    await bound.transport({ kind: "seek", us: goalUs });
    nowUs = await timeAtRest(goalUs);
    current = runStore.getState().assigns.coordination?.data ?? current;
    if (nowUs < goalUs) break;
  }
  const { startUs, inputs } = schedule(data, experiment.steps, nowUs);
  const coming = [...data.inputs.filter(({ atUs }) => atUs > nowUs), ...markPress(inputs)];
  if (await bound.plan(coming.sort((a, b) => a.atUs - b.atUs))) {
    await bound.transport({ kind: "seek", us: startUs });
  }
  await bound.transport({ kind: "play" });
}

/** The run skips to the end of a vote that is in the way, in hops. */
const HOP_US = 250_000;
const HOPS_MAX = 40;
/** A locked link refuses the pause. */
const PAUSE_WAIT_MS = 2_000;

function timeAtRest(fromUs = 0): Promise<number> {
  return new Promise((resolve) => {
    const finish = (): void => {
      stop();
      clearTimeout(timer);
      resolve(exactNowUs(runStore.getState()) ?? 0);
    };
    const isAtRest = ({ assigns: { run } }: RunState): boolean =>
      run === undefined || (!run.playing && run.nowUs >= fromUs);
    const stop = runStore.subscribe((state) => isAtRest(state) && finish());
    const timer = setTimeout(finish, isAtRest(runStore.getState()) ? 0 : PAUSE_WAIT_MS);
  });
}
