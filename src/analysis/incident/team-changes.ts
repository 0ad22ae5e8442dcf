/** The proposals of a user's own team. A team may move a value in many small steps, so several proposals are told as one decision. */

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
    steps.at(-1) ??
    rejected.at(-1) ??
    proposals.findLast((one) => one.activeUs === undefined && !isDropped(one));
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

/** Whether it took effect so long ago that the variable's history has dropped its value. */
function isDropped({ activeUs, proposal }: TimedProposal): boolean {
  return activeUs === undefined && proposal.changes.some(({ version }) => version > 0);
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
  // Steps from a value that the user has set later belong to that action.
  const nextUs =
    proposals.find(({ isUsers, activeUs = 0 }) => isUsers && activeUs > sinceUs)?.activeUs ?? Infinity;
  const own = proposals.filter((one) => one.isTeams && findOutcomeUs(one) < nextUs);
  const during = own.filter((one) => findOutcomeUs(one) >= sinceUs && findOutcomeUs(one) < untilUs);
  if (harmEndUs !== undefined) during.push(...listFollowingSteps(listSteps(own), listSteps(during).at(-1)));
  const decision = readTeamDecision(run, during);
  const isShortened =
    own.length > 0 &&
    proposals.some(
      ({ proposal, openedUs }, at) =>
        openedUs > sinceUs && proposal.number > (proposals[at - 1]?.proposal.number ?? 0) + 1,
    );
  const response: Response | undefined =
    !decision?.team?.steps && (isShortened || during.some(isDropped))
      ? { kind: "votes_dropped", atUs: null }
      : decision;
  return (
    response && {
      responses: [response],
      phase: harmEndUs === Infinity || decision?.outcome === "open" ? "searching" : null,
      changedUs: listSteps(during).at(-1)?.activeUs,
    }
  );
}
