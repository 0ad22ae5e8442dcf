/** Loads the experiment code and its workers on demand. */

import type { Experiments } from "./open-experiments.ts";

export async function loadExperiments(): Promise<Experiments> {
  return (await import("./open-experiments.ts")).experimentsHere();
}
