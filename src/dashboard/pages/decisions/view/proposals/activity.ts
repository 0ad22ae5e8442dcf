/** What the agents are doing about the live variables, once that matters more than their last vote. */

import { observedSpec } from "#analysis/run/action-role.ts";
import type { Run } from "#analysis/run/run.ts";
import { readObservedTrials } from "#analysis/trials/observed-trials.ts";
import {
  readLiveStudy,
  readObjectives,
  readTeam,
  readValuesInForce,
  type SessionReading,
} from "#mabeam/platform/index.ts";
import { includesValues, valuesOf } from "#mabeam/tuning/model/index.ts";
import type { Activity } from "./assigns.ts";

/** A decided vote keeps the headline for this long, unless an objective is missed. */
const VOTE_HELD_US = 6_000_000;
const INTEREST_ORDERS = ["set_limit", "remove_limit", "move_to_interest"];

/** The missed objectives and the trials between votes. Null while `vote` is current, and in a run without live variables. */
export function readActivity(run: Run, vote: SessionReading | undefined): Activity | null {
  const { nodes, nowUs } = run.world;
  if (readLiveStudy(nodes) === undefined || vote?.state === "open") return null;
  const missed = readObjectives(nodes).flatMap(({ status, title }) => (status === "missed" ? title : []));
  const trials = readObservedTrials(run);
  const decidedUs = vote?.decidedUs ?? vote?.openedUs ?? -Infinity;
  const later = trials.filter(
    ({ source, purpose, startedUs }) =>
      source === "live" && purpose === "search" && startedUs !== null && startedUs > decidedUs,
  );
  const running = later.filter(({ verdict }) => verdict === null);
  const rolledBackUs =
    vote?.state === "rolled_back" ? trials.findLast(({ proposal }) => proposal === vote.id)?.endedUs : null;
  const isRecent = vote?.isOnProbation || nowUs - (rolledBackUs ?? decidedUs) < VOTE_HELD_US;
  const isUrgent =
    running.some(({ isWide }) => isWide) ||
    (missed.length > 0 && (running.length > 0 || vote?.source !== "live"));
  if (isRecent && !isUrgent) return null;
  const shown = running.length > 0 ? running : later.slice(-1);
  return {
    missed,
    isUrgent: isUrgent || missed.length > 0,
    trials: shown.map(({ number, changes, leased, verdict }) => ({
      number,
      changes,
      leased,
      verdict,
    })),
  };
}

/** The id of the change that has cured a missed objective, while it is in force and the user has given the agents no new task. */
export function readCure({ world, notes, scoreboard }: Run): string | undefined {
  const { nodes } = world;
  const team = readTeam(nodes);
  const cure = team.proposals.findLast(({ stakes }) => stakes?.priority === "slo");
  if (cure?.probation !== "passed") return undefined;
  const isInForce = includesValues(readValuesInForce(nodes), valuesOf(cure.changes));
  const decidedUs = scoreboard.proposals.get(cure.id)?.decidedAtUs ?? 0;
  const hasActed = notes.some(({ record: { atUs, action } }) => {
    const spec = observedSpec(world, action);
    return (
      atUs > decidedUs &&
      (spec?.retunes !== undefined || spec?.target === "variable" || INTEREST_ORDERS.includes(action.kind))
    );
  });
  const isMissed = readObjectives(nodes).some(({ status }) => status === "missed");
  return isInForce && !hasActed && !isMissed ? cure.id : undefined;
}
