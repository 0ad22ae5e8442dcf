/** What the pages tell of a user's own team outside any incident: its proposals, in series. */

import { SECOND_US } from "../../engine/base/index.ts";
import type { TimedProposal } from "./decisions.ts";
import type { History } from "./history.ts";
import { readImpact } from "./impact.ts";
import type { Incident, ResponseOf } from "./incident.ts";
import { type Candidate, findEvent, READING_US, SETTLED } from "./read-incident.ts";
import { findOutcomeUs, followTeam, listSteps, readTeamDecision } from "./team-changes.ts";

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
