/** All samplers, simplest first. */

import { auto } from "./auto.ts";
import { cmaes } from "./cma-es.ts";
import { gp } from "./gp.ts";
import type { Sampler } from "./sampler.ts";
import { halving, hillClimb, random } from "./simple-samplers.ts";
import { tpe } from "./tpe.ts";
import { withoutRepeats } from "./without-repeats.ts";

export const SAMPLERS: readonly Sampler[] = [random, hillClimb, halving, tpe, gp, cmaes, auto].map(
  withoutRepeats,
);
