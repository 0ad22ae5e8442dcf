/** All flags of the roadmap, and which of them a stage switches on. */

import { CALL_FLAGS } from "./call-flags.ts";
import type { Flag } from "./flag.ts";
import { OPERATIONS_FLAGS } from "./operations-flags.ts";
import { REGISTRY_FLAGS } from "./registry-flags.ts";
import { SUPERVISION_FLAGS } from "./supervision-flags.ts";
import { TESTING_FLAGS } from "./testing-flags.ts";

/** In order of phase. */
export const FLAGS: readonly Flag[] = [
  ...REGISTRY_FLAGS,
  ...CALL_FLAGS,
  ...SUPERVISION_FLAGS,
  ...TESTING_FLAGS,
  ...OPERATIONS_FLAGS,
].sort((a, b) => a.phase - b.phase);

/** The name of the parameter, and the key under which the stage travels with the flags. */
export const STAGE = "stage";

export function flagsAtStage(stage: number): Readonly<Record<string, boolean>> {
  return Object.fromEntries(FLAGS.map(({ id, phase }) => [id, phase <= stage]));
}
