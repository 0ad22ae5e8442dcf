/** The agents of one vote, each with the fault that it had then. */

import { isByInterest } from "#analysis/narration/vote-wording.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import type { Run } from "#analysis/run/run.ts";
import type { SessionReading } from "#mabeam/platform/index.ts";
import type { Voter } from "./assigns.ts";

/** A request to stop an agent that was made this long before a proposal opened can still follow it in the log. */
const STOP_LEAD_US = 200_000;

export function votersOf(
  run: Run,
  { votes, openedUs, decidedUs, byInterest }: SessionReading,
): readonly Voter[] {
  const faults = new Map<string, Voter["fault"]>();
  for (const { atUs, action, status } of outcomesOf(run)) {
    if (status === "skipped" || status === "refused" || atUs > (decidedUs ?? run.world.nowUs)) continue;
    if (action.kind === "stop_agent" && atUs >= (openedUs ?? 0) - STOP_LEAD_US)
      faults.set(action.target, "stopped");
    if (action.kind !== "set_agent_behaviour") continue;
    if (action.behaviour !== "correct") faults.set(action.target, action.behaviour);
    else if (atUs <= (openedUs ?? 0)) faults.delete(action.target);
  }
  const sideOf = (name: string): number =>
    byInterest?.sides.findIndex(({ agents }) => agents.includes(name)) ?? 0;
  return votes
    .toSorted((a, b) => sideOf(a.agent) - sideOf(b.agent))
    .map(({ agent, stage, decision, evaluation }) => {
      const { currentLoss = 0, proposedLoss = 0 } = evaluation ?? {};
      const measured = currentLoss === 0 ? null : (proposedLoss - currentLoss) / Math.abs(currentLoss);
      const voter = { agent, stage, decision, fault: faults.get(agent) ?? null, measured };
      const side =
        isByInterest(byInterest) && byInterest.sides.find(({ ballot }) => ballot.corrected.includes(agent));
      return side ? { ...voter, stage: "counted", decision: side.ballot.decision, isCorrected: true } : voter;
    });
}
