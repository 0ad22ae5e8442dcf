/** The invariants of Comms, each with a seeded bug that it catches. */

import type { SeededBug } from "../../../analysis/seeded-bug.ts";
import type { Checker } from "../../../engine/world/checkers/checker.ts";
import {
  commsAnswersAll,
  DROPS_FAILURES,
  KEEPS_DEAD_SUBSCRIBERS,
  subscribersAreAlive,
} from "../../../platform/mabeam/comms/index.ts";

export const CALL_CHECKERS: readonly Checker[] = [commsAnswersAll, subscribersAreAlive];

function bug(id: string, { title: invariant, id: checker }: Checker, description: string): SeededBug {
  return { id, component: "comms", description, invariant, checker, scenario: "platform" };
}

export const CALL_SEEDED_BUGS: readonly SeededBug[] = [
  bug(DROPS_FAILURES, commsAnswersAll, "Comms tells nobody about a request that has failed."),
  bug(KEEPS_DEAD_SUBSCRIBERS, subscribersAreAlive, "An agent that has ended stays subscribed."),
];
