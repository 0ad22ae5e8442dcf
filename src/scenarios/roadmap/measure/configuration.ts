/** A configuration as the parameters of the `platform` scenario. */

import type { Parameters } from "#beam/world/scenario.ts";
import { FLAGS } from "#mabeam/platform/index.ts";
import type { Configuration } from "../criteria/criterion.ts";

/** Leaves out a switch that the stage already has, so that equal configurations have equal parameters. */
export function parametersOf({ stage, flags }: Configuration): Parameters {
  const switched = FLAGS.filter(({ id, phase }) => flags[id] !== undefined && flags[id] !== phase <= stage);
  return { stage, ...Object.fromEntries(switched.map(({ id }) => [id, flags[id] ? "on" : "off"])) };
}
