/** The stage and the flags as parameters of a run. */

import type { ParameterSpec, Parameters } from "#beam/world/scenario.ts";
import type { FlagValues } from "#foundation/feature-flags/index.ts";
import { LAST_STAGE } from "./flag.ts";
import { FLAGS, flagsAtStage, STAGE } from "./flags.ts";

/** The flag follows the stage. */
const AUTO = "auto";

export const STAGE_PARAMETERS = [
  {
    name: STAGE,
    title: "Roadmap stage (0: all debt)",
    initial: LAST_STAGE,
    min: 0,
    max: LAST_STAGE,
    isWhole: true,
  },
  ...FLAGS.map(({ id, title, phase }) => ({
    name: id,
    title,
    initial: AUTO,
    choices: [AUTO, "on", "off"],
    group: `Phase ${phase} flags`,
  })),
] as const satisfies readonly ParameterSpec[];

export function flagsAtBoot(parameters: Parameters): FlagValues {
  const stage = Number(parameters[STAGE] ?? LAST_STAGE);
  const switched = FLAGS.filter(({ id }) => (parameters[id] ?? AUTO) !== AUTO);
  const overrides = Object.fromEntries(switched.map(({ id }) => [id, parameters[id] === "on"]));
  return { [STAGE]: stage, ...flagsAtStage(stage), ...overrides };
}
