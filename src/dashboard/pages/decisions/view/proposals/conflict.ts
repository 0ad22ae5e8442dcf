/**
 * The interests with their agents and limits, and the trade-off between them.
 *
 * Invariant: ballots are drawn only beside the team, the limits and the measurements that they were cast under.
 */

import type { Run } from "#analysis/run/run.ts";
import { readObservedTrials } from "#analysis/trials/observed-trials.ts";
import {
  type InterestRow,
  type Levels,
  readInterestQuantities,
  readInterests,
  readLiveStudy,
  readRecentLevels,
  readTradeOff,
  readTrialsOf,
  readValuesInForce,
  type SessionReading,
} from "#mabeam/platform/index.ts";
import { includesValues, type Trial, type Values, valuesOf } from "#mabeam/tuning/model/index.ts";
import type { Activity, Conflict, ConflictInterest } from "./assigns.ts";

/** An order that the Raft log has not committed by then is no longer drawn. */
const ORDER_WAIT_US = 1_000_000;

/** The interests as they will be once the user's newest orders are committed, so that a paused page answers a drag. */
function withOrders(
  { world: { inputs, nowUs } }: Run,
  committed: readonly InterestRow[],
): readonly InterestRow[] {
  let interests = committed;
  for (const { atUs, action } of inputs) {
    if (atUs > nowUs + 1 || nowUs - atUs > ORDER_WAIT_US) continue;
    if (action.kind === "set_limit" || action.kind === "remove_limit") {
      const limit = action.kind === "set_limit" ? action.limit : null;
      interests = interests.map((one) => (one.id === action.interest ? { ...one, limit } : one));
    } else if (action.kind === "move_to_interest" && interests.some(({ id }) => id === action.interest)) {
      const moved = interests.flatMap(({ agents }) => agents.filter((agent) => agent === action.target));
      interests = interests.map((one) => {
        const others = one.agents.filter((agent) => agent !== action.target);
        return { ...one, agents: one.id === action.interest ? [...others, ...moved].sort() : others };
      });
    }
  }
  return interests;
}

/** Whether a limit or an agent's interest differs. Agents that have joined or left make no difference. */
function differ(before: readonly InterestRow[], after: readonly InterestRow[]): boolean {
  return before.some(({ id, limit, agents }) =>
    after.some((one) =>
      one.id === id ? one.limit !== limit : one.agents.some((agent) => agents.includes(agent)),
    ),
  );
}

/** The trials that had ended when the vote was decided, with its own last. */
function knownAtVote(
  trials: readonly Trial[],
  voted: Trial | undefined,
  decidedUs?: number | null,
): readonly Trial[] {
  if (voted === undefined) return trials;
  const untilUs = decidedUs ?? voted.endedUs ?? 0;
  return [
    ...trials.filter(({ number, endedUs }) => number !== voted.number && (endedUs ?? Infinity) <= untilUs),
    voted,
  ];
}

/** The values in force with what the nodes measure now, so that the plot is not empty before the first result. */
function presentPoint({ world }: Run, values: Values): readonly { values: Values; levels: Levels }[] {
  const levels = readRecentLevels(world.nodes, world.nowUs);
  return Object.keys(levels).length < 2 ? [] : [{ values, levels }];
}

/** `isChosen`: the user has selected this vote. Null with fewer than two interests, and for a variable that is none of theirs. */
export function readConflict(
  run: Run,
  proposal: SessionReading | undefined,
  activity: Activity | null,
  { isChosen, isCure }: Readonly<Record<"isChosen" | "isCure", boolean>>,
): Conflict | null {
  const { nodes } = run.world;
  const committed = readInterests(nodes);
  if (committed.length < 2 || (proposal && proposal.source !== "live" && !proposal.range)) return null;
  // A forced value has no ballots, but the interests and their trade-off are still there.
  const vote = proposal?.votes.length ? proposal : undefined;
  const present = withOrders(run, committed);
  const atVote = committed.map((one) => {
    const side = vote?.byInterest?.sides.find(({ ballot }) => ballot.interest === one.id);
    return side ? { ...one, agents: side.agents, limit: side.ballot.limit } : one;
  });
  const names = proposal?.changes.map(({ variable }) => proposal.range?.variable ?? variable) ?? [
    readLiveStudy(nodes)?.id ?? "",
  ];
  const voted = vote && readTrialsOf(nodes, vote.id).findLast(({ effects }) => effects !== undefined);
  const isChanged = differ(atVote, present);
  const isPastLimit = committed.some((one) => one.isPastLimit);
  const isHeadline = isChosen || (activity === null && !isChanged);
  const trials = readObservedTrials(run);
  const latest = isHeadline && voted ? undefined : readTradeOff(nodes, names, trials, voted);
  const isComparable = voted === undefined || latest?.trials.includes(voted.number) === true;
  // A result stays in view until something is wrong.
  const stillHolds = !isChanged && !activity?.isUrgent && (isComparable || isCure || !isPastLimit);
  const hasVote = vote !== undefined && (isHeadline || stillHolds);
  const tradeOff =
    latest && (isComparable || !hasVote)
      ? latest
      : readTradeOff(nodes, names, knownAtVote(trials, voted, vote?.decidedUs), voted);
  const inForce = Object.fromEntries(
    Object.entries(readValuesInForce(nodes)).filter(([name]) => names.includes(name)),
  );
  const recent = isPastLimit || isCure ? readRecentLevels(nodes, run.world.nowUs) : {};
  // A short trial may have missed a metric that the nodes have measured since, and that the headline quotes.
  const since = isChosen || (tradeOff.outdatedBy !== null && !isCure) ? {} : recent;
  const quantities = readInterestQuantities(nodes);
  // A vote without a trial is drawn beside earlier trials only while their conditions last.
  const isUntried =
    hasVote && (vote.range || vote.isInForce)
      ? tradeOff.points.length === 0 || tradeOff.outdatedBy !== null
      : tradeOff.points.length === 0 && !hasVote && !isChosen;
  const points = isUntried ? presentPoint(run, inForce) : tradeOff.points;
  return {
    variables: names,
    interests: (hasVote && (isChosen || vote.byInterest) ? atVote : present).flatMap(
      (one, at): ConflictInterest | [] => {
        const quantity = quantities[at];
        return quantity ? { ...one, quantity, limit: one.limit && one.limit * quantity.scale } : [];
      },
    ),
    isUntried,
    points: points.map(({ values, levels }) => ({
      place: names.map((name) => values[name] ?? ""),
      levels: includesValues(values, inForce) ? { ...since, ...levels } : levels,
      isInForce: includesValues(values, inForce),
      isProposed: hasVote && includesValues(values, valuesOf(vote.changes)),
      isBase: hasVote && includesValues(values, valuesOf(vote.changes, "baseValue")),
    })),
    outdatedBy: isUntried ? null : tradeOff.outdatedBy,
    recent,
    isCure,
    hasVote,
    isPastTeam: isChosen && isChanged,
    isOrderPending: !isChosen && differ(committed, present),
  };
}
