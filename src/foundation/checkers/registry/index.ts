/** Registry checkers: a name has one live holder, and dead processes hold none. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { deadHoldNothing } from "./dead-hold-nothing.ts";
import { oneHolder } from "./one-holder.ts";

export { registryChanges } from "./registry-changes.ts";
export { SHARED_NAME_CHECKERS } from "./shared-names.ts";

export const REGISTRY_CHECKERS: readonly Checker[] = [oneHolder, deadHoldNothing];
