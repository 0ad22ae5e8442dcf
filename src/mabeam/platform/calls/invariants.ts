/** The invariants of Comms. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { commsAnswersAll, subscribersAreAlive } from "../../comms/index.ts";

export const CALL_CHECKERS: readonly Checker[] = [commsAnswersAll, subscribersAreAlive];
