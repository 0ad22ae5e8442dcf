/**
 * Finds when a user's agents next send or receive a message, so that "Next message" needs one seek. The platform has hundreds of
 * events of its own between two such moments. A copy of the world runs ahead, so the run itself is not touched.
 */

import { memoizeByObject } from "../../../../engine/base/index.ts";
import { World } from "../../../../engine/world/world.ts";
import { countMessageEvents } from "../../../../platform/cluster/index.ts";
import { LOOKS_AHEAD_US } from "./assigns.ts";

const EVENTS_MAX = 30_000;

interface Lookout {
  readonly copy: World;
  /** Names the pause between two messages that the copy has looked through. Its work holds for every moment of that pause. */
  pause: string;
}

const lookoutOf = memoizeByObject((world: World): Lookout => {
  const { scenario, seed, parameters, resources, defects } = world;
  const options = { scenario, seed, parameters, resources, defects, knownActions: world.actions };
  return { copy: new World({ ...options, isLean: true }), pause: "" };
});

/** The time of the next message or input, or else a time before which there is none. */
export function findNextStepUs(world: World): number {
  const lookout = lookoutOf(world);
  const { copy } = lookout;
  const [before, untilUs] = [countMessageEvents(world.nodes), world.nowUs + LOOKS_AHEAD_US];
  const pause = `${before} ${world.applied} ${JSON.stringify(world.inputs)}`;
  if (lookout.pause !== pause || copy.nowUs < world.nowUs) copy.restore(world.snapshot());
  lookout.pause = pause;
  const isQuiet = (): boolean => countMessageEvents(copy.nodes) === before && copy.applied === world.applied;
  const stepsMax = copy.steps + EVENTS_MAX;
  while (copy.steps < stepsMax && isQuiet() && copy.nextTimeUs() <= untilUs) copy.step();
  return isQuiet() ? Math.min(untilUs, copy.nextTimeUs()) : copy.nowUs;
}
