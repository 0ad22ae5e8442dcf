/** What the pages tell of a user's own team outside any incident: its proposals, in series. */

import { SECOND_US } from "#beam/base/index.ts";
import type { Run } from "../run/run.ts";
import { changesOf, readDecision, type TimedProposal } from "./decisions.ts";
import type { History } from "./history.ts";
import { readImpact } from "./impact.ts";
import type { Change, Incident, Response, ResponseOf, ValuePath } from "./incident.ts";
import { type Candidate, findEvent, READING_US, SETTLED } from "./read-incident.ts";
import type { Reaction, TuningWindow } from "./tuning-responses.ts";

/** The scenario of such a team carries this, so that a run without one does not download it. */
export const TEAM_READER = { follow: followTeam, listSeries };

type Series = [TimedProposal, ...TimedProposal[]];

/** A team's proposals belong together until harm or a pause of the reading time comes between them. */
function splitSeries(proposals: readonly TimedProposal[], harms: readonly Candidate[]): readonly Series[] {
  const all: Series[] = [];
  let lastUs = -Infinity;
  for (const one of proposals) {
    const atUs = findOutcomeUs(one);
    const isApart =
      atUs - lastUs > READING_US || harms.some(({ fromUs = 0 }) => fromUs > lastUs && fromUs < atUs);
    if (isApart) all.push([one]);
    else all.at(-1)?.push(one);
    lastUs = atUs;
  }
  return all;
}

/** The series after `sinceUs`, without the proposals that an incident tells as its response. */
function listSeries(
  history: History,
  harms: readonly Candidate[],
  sinceUs: number,
  toldProposal: number | undefined,
): readonly Candidate[] {
  const untold = history.proposals.filter(
    (one) =>
      one.isTeams &&
      one.decidedUs !== undefined &&
      findOutcomeUs(one) > sinceUs &&
      one.proposal.number > (toldProposal ?? 0) &&
      !harms.some(({ fromUs = 0, finalUs }) => findOutcomeUs(one) >= fromUs && findOutcomeUs(one) < finalUs),
  );
  return splitSeries(untold, harms).flatMap((series) => {
    const decision = readTeamDecision(history.run, series);
    if (decision === undefined) return [];
    const atUs = findOutcomeUs(series[0]);
    return { dueUs: atUs, finalUs: atUs, read: () => readSeries(history, series, decision) };
  });
}

function readSeries(history: History, series: Series, decision: ResponseOf<"decision">): Incident {
  const [atUs, changedUs] = [findOutcomeUs(series[0]), listSteps(series).at(-1)?.activeUs];
  const proposers = [...new Set(series.map(({ proposal }) => proposal.proposer))].sort();
  return {
    ...SETTLED,
    id: `change ${series[0].proposal.number}`,
    atUs,
    cause: { kind: "team", proposers, proposals: series.length },
    responses: [decision],
    impact: readImpact(history, { atUs, settledUs: atUs + 2 * SECOND_US, isBystander: true, changedUs }),
    endUs: changedUs ?? atUs,
    why: findEvent(history.run, "variables.proposal_decided", decision.proposal),
  };
}

// The proposals of a user's own team. A team may move a value in many small steps, so several proposals are told as one decision.

/** A step that comes later than this after the one before has a reason of its own. */
const FOLLOWING_US = 3_000_000;

/** When a proposal took effect, or else was decided, or else was opened. */
function findOutcomeUs({ activeUs, decidedUs, openedUs }: TimedProposal): number {
  return activeUs ?? decidedUs ?? openedUs;
}

/** The proposals whose values took effect, and differ from the values before. */
function listSteps(proposals: readonly TimedProposal[]): readonly TimedProposal[] {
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
function readTeamDecision(run: Run, proposals: readonly TimedProposal[]): ResponseOf<"decision"> | undefined {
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
function followTeam(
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
