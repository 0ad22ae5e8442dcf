/**
 * Finds when a user's agents next send or receive a message, so that "Next message" needs one seek. The platform has hundreds of
 * events of its own between two such moments. A copy of the world runs ahead, so the run itself is not touched.
 */

import { memoizeByObject } from "../../../../engine/base/index.ts";
import { World } from "../../../../engine/world/world.ts";
import { countMessageEvents } from "../../../../platform/cluster/index.ts";

const [AHEAD_MAX_US, EVENTS_MAX] = [1_000_000, 5_000];

interface Lookout {
  readonly copy: World;
  /** The moment of the last answer. A paused run is rendered again whenever the visitor chooses something. */
  moment: string;
  nextUs: number;
}

const lookoutOf = memoizeByObject((world: World): Lookout => {
  const { scenario, seed, parameters, resources, defects } = world;
  const options = { scenario, seed, parameters, resources, defects, knownActions: world.actions };
  return { copy: new World({ ...options, isLean: true }), moment: "", nextUs: 0 };
});

/** The time of the next message or input, or else a time before which there is none. */
export function findNextStepUs(world: World): number {
  const lookout = lookoutOf(world);
  const moment = `${world.nowUs} ${world.steps} ${JSON.stringify(world.inputs)}`;
  if (lookout.moment === moment) return lookout.nextUs;
  const { copy } = lookout;
  copy.restore(world.snapshot());
  const [before, untilUs] = [countMessageEvents(copy.nodes), world.nowUs + AHEAD_MAX_US];
  const isQuiet = (): boolean => countMessageEvents(copy.nodes) === before && copy.applied === world.applied;
  const stepsMax = copy.steps + EVENTS_MAX;
  while (copy.steps < stepsMax && isQuiet() && copy.nextTimeUs() <= untilUs) copy.step();
  lookout.moment = moment;
  lookout.nextUs = isQuiet() ? Math.min(untilUs, copy.nextTimeUs()) : copy.nowUs;
  return lookout.nextUs;
}
