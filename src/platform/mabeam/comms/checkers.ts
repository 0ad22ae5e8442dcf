/** The invariants of the Comms hub. */

import { serverStateOf } from "../../../engine/otp/index.ts";
import type { Checker } from "../../../engine/world/checkers/checker.ts";
import { releasesDead, serviceChanges, serviceChecker } from "../../foundation/checkers/index.ts";
import type { HubState } from "./hub.ts";
import { COMMS } from "./protocol.ts";

const hubChanges = serviceChanges(COMMS, (process) => serverStateOf(process)?.state as HubState | undefined);

function problemOf({ jobs, received, answered, runningMax, queuedMax }: HubState): string | undefined {
  const missing = received - answered - jobs.reduce((sum, { callers }) => sum + callers.length, 0);
  if (missing !== 0) return `has neither answered nor kept ${missing} of ${received} requests`;
  const running = jobs.filter(({ helper }) => helper !== null).length;
  if (running > runningMax || jobs.length > runningMax + queuedMax)
    return `runs ${running} requests and queues ${jobs.length - running}, beyond its limits`;
  const keys = jobs.flatMap(({ key }) => key ?? []);
  return new Set(keys).size < keys.length ? "runs two requests with the same key" : undefined;
}

export const commsAnswersAll: Checker = serviceChecker<HubState>(
  {
    id: "comms_answers_all",
    title: "Comms has answered every request or still holds it, once and within its limits.",
    source: "Request-reply with backpressure",
  },
  hubChanges,
  () => ({
    memory: [],
    inspect({ node, after }) {
      const problem = after && problemOf(after);
      return problem && `Comms on ${node.name} ${problem}`;
    },
  }),
);

export const subscribersAreAlive: Checker = releasesDead<HubState>(
  {
    id: "comms_subscribers_alive",
    title: "Comms removes the subscriptions of a process that has ended.",
    source: "Publish/subscribe",
  },
  { server: COMMS, changes: hubChanges, pidsOf: ({ subscriptions }) => subscriptions.map(({ pid }) => pid) },
);
