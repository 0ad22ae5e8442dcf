/** Loads the experiment code and its workers on demand. */

import { loadCode } from "./load-code.ts";
import type { Experiments } from "./open-experiments.ts";

export async function loadExperiments(): Promise<Experiments> {
  return (await loadCode(() => import("./open-experiments.ts"))).experimentsHere();
}
