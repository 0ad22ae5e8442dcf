/** The gallery's run of Learning together, for tests. */

import type { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { manifest } from "../manifest.ts";

export function openTogether(seed: number, plan: readonly string[]): Run {
  const [{ id }] = manifest.scenarios;
  const inputs = scriptOf(plan.join("\n"), ALL_ACTIONS.specs);
  return openRun(id, seed, { ...optionsFor(id, seed, {}), inputs });
}
