/** The proposals of a user's own team. A team may move a value in many small steps, so several proposals are told as one decision. */

import { readTeam } from "../../platform/cluster/index.ts";
import { variableOf } from "../../platform/mabeam/variables/index.ts";
import type { Run } from "../run/run.ts";
import { changesOf, readDecision, type TimedProposal } from "./decisions.ts";
import type { Change, Response, ResponseOf, ValuePath } from "./incident.ts";
import type { Reaction, TuningWindow } from "./tuning-responses.ts";

/** A step that comes later than this after the one before has a reason of its own. */
const FOLLOWING_US = 3_000_000;

/** When a proposal took effect, or else was decided, or else was opened. */
export function findOutcomeUs({ activeUs, decidedUs, openedUs }: TimedProposal): number {
  return activeUs ?? decidedUs ?? openedUs;
}

/** The proposals whose values took effect, and differ from the values before. */
export function listSteps(proposals: readonly TimedProposal[]): readonly TimedProposal[] {
  return proposals.filter(
    ({ activeUs, proposal }) =>
      activeUs !== undefined && proposal.changes.some(({ value, baseValue }) => value !== baseValue),
  );
}

/** Each variable's values, from the one before the first change. */
function joinChanges(changes: readonly Change[]): readonly ValuePath[] {
  const paths = new Map<string, ValuePath>();
  for (const { words, from, to } of changes.filter((one) => one.from !== one.to))
    paths.set(words.name, { words, values: [...(paths.get(words.name)?.values ?? [from]), to] });
  return [...paths.values()];
}

/**
 * The decision on the newest step, with the values of all steps. Without a step, it is the newest decision that changed nothing.
 * Undefined if the proposals only confirmed the values in force.
 */
export function readTeamDecision(
  run: Run,
  proposals: readonly TimedProposal[],
): ResponseOf<"decision"> | undefined {
  const steps = listSteps(proposals);
  const rejected = proposals.filter(({ proposal }) => proposal.state === "rejected");
  const told =
    steps.at(-1) ?? rejected.at(-1) ?? proposals.findLast(({ activeUs }) => activeUs === undefined);
  if (told === undefined) return undefined;
  const paths = joinChanges(steps.flatMap(({ proposal }) => changesOf(run, proposal)));
  const changes = paths.map(({ words, values }) => ({
    words,
    from: values[0] ?? "",
    to: values.at(-1) ?? "",
  }));
  return {
    ...readDecision(run, told),
    ...(steps[0] && { changes, openedUs: steps[0].openedUs }),
    team: { paths, steps: steps.length, rejected: rejected.length },
  };
}

/** Whether the replicated state has dropped proposals or values that may be from after `sinceUs`. */
function hasDropped({ world }: Run, proposals: readonly TimedProposal[], sinceUs: number): boolean {
  const team = readTeam(world.nodes);
  const isShortened =
    (team.proposals[0]?.number ?? 1) > 1 ||
    Object.keys(team.variables).some((name) => (variableOf(team, name)?.history[0]?.version ?? 1) > 1);
  const isKept = ({ activeUs, proposal }: TimedProposal): boolean =>
    activeUs !== undefined || proposal.state === "rejected";
  return isShortened && (proposals.find(isKept)?.openedUs ?? Infinity) > sinceUs;
}

/** A team reads its metrics now and then, so the last steps of its response may come after the harm. They keep its direction. */
function listFollowingSteps(
  steps: readonly TimedProposal[],
  last: TimedProposal | undefined,
): readonly TimedProposal[] {
  const next = last && steps[steps.indexOf(last) + 1];
  if (!last || !next || findOutcomeUs(next) - findOutcomeUs(last) > FOLLOWING_US) return [];
  const [before, after] = [last, next].map(({ proposal }) =>
    proposal.changes
      .map((one) => `${one.variable} ${Math.sign(Number(one.value) - Number(one.baseValue)) || one.value}`)
      .join(),
  );
  return before === after ? [next, ...listFollowingSteps(steps, next)] : [];
}

/** What the team did in an incident. Its reasons are its own, so every proposal of that time counts. */
export function followTeam(
  run: Run,
  proposals: readonly TimedProposal[],
  { sinceUs, untilUs, harmEndUs }: TuningWindow,
): Reaction | undefined {
  const own = proposals.filter(({ isTeams }) => isTeams);
  const during = own.filter((one) => findOutcomeUs(one) >= sinceUs && findOutcomeUs(one) < untilUs);
  if (harmEndUs !== undefined) during.push(...listFollowingSteps(listSteps(own), listSteps(during).at(-1)));
  const decision = readTeamDecision(run, during);
  const dropped: Response | undefined =
    own.length > 0 && hasDropped(run, own, sinceUs) ? { kind: "votes_dropped", atUs: null } : undefined;
  const response = decision?.outcome === "undecided" ? (dropped ?? decision) : (decision ?? dropped);
  return (
    response && {
      responses: [response],
      phase: harmEndUs === Infinity || decision?.outcome === "open" ? "searching" : null,
      changedUs: listSteps(during).at(-1)?.activeUs,
    }
  );
}
