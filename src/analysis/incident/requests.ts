/** What became of an action that asks the agents for something: a proposal, a forced value, or a change of an agent's honesty. */

import { eventsNamed } from "../../engine/world/domain-log.ts";
import { readInterestVote } from "../../platform/cluster/index.ts";
import { statusOf } from "../run/input-outcomes.ts";
import type { Run } from "../run/run.ts";
import { isAccepted, isByInterest } from "../tuning/vote-wording.ts";
import { readDecision, type TimedProposal } from "./decisions.ts";
import type { TakenAction } from "./taken-action.ts";
import { findOwnProposal, followProposal, type Reaction } from "./tuning-responses.ts";

/** Follows such an action to its outcome. Returns undefined for any other action. */
export function followRequest(
  run: Run,
  proposals: readonly TimedProposal[],
  fault: TakenAction,
): Reaction | undefined {
  const { action, atUs } = fault.note.record;
  if (action.kind === "set_agent_behaviour" && fault.role === "fault")
    return followLiar(run, proposals, fault);
  if (action.kind === "console") {
    const own = findConsoleProposal(proposals, fault);
    return own && followProposal(run, own);
  }
  if (action.kind !== "propose" && action.kind !== "force") return undefined;
  const { status } = statusOf(run, fault.note);
  const own = findOwnProposal(proposals, action, atUs);
  // A refused request opens no proposal, so the one found may belong to a later, identical request.
  const isOfLaterAction = fault.later.some(
    ({ record }) => status === "refused" && findOwnProposal(proposals, record.action, record.atUs) === own,
  );
  if (own !== undefined && !isOfLaterAction) return followProposal(run, own);
  if (status !== "pending") return undefined;
  const isQueued = proposals.some(
    ({ proposal: { state, probation = "passed", changes } }) =>
      state === "active" &&
      probation !== "passed" &&
      changes.some(({ variable }) => variable === action.target),
  );
  return { responses: isQueued ? [{ kind: "probation", atUs: null, isQueued }] : [], phase: "searching" };
}

/** The proposal that a console entry made: the user's first one between this entry and the next action that could make one. */
function findConsoleProposal(
  proposals: readonly TimedProposal[],
  { note, later }: TakenAction,
): TimedProposal | undefined {
  const next = later.find(({ record }) => /^(console|propose|force|burst|herd)$/.test(record.action.kind));
  return proposals.find(
    ({ isUsers, openedUs }) =>
      isUsers && openedUs >= note.record.atUs && openedUs < (next?.record.atUs ?? Infinity),
  );
}

/**
 * Follows a Byzantine agent to the first vote that is decided during its fault. Votes overlap, so its ballot is looked up in that
 * same vote.
 */
function followLiar(
  run: Run,
  proposals: readonly TimedProposal[],
  { note, events, endedUs }: TakenAction,
): Reaction {
  const { action, atUs } = note.record;
  const votedIn = eventsNamed(events, "variables.vote_cast").flatMap(({ data }) =>
    data.agent === action.target ? data.proposal : [],
  );
  // An agent ignores or holds back the request to vote, so it still votes as usual on a proposal that it already has.
  const spoilsOpenVote = !("behaviour" in action && /^(silent|delayed)$/.test(action.behaviour));
  const [next] = proposals
    .filter(
      ({ proposal, openedUs, decidedUs = Infinity }) =>
        proposal.electorate.some(({ agent }) => agent === action.target) &&
        (openedUs > atUs || (spoilsOpenVote && votedIn.includes(proposal.id))) &&
        decidedUs < endedUs,
    )
    .toSorted((a, b) => (a.decidedUs ?? 0) - (b.decidedUs ?? 0));
  if (next === undefined)
    return {
      responses: endedUs === Infinity ? [{ kind: "false_vote", atUs: null, ballot: "missing" }] : [],
      phase: null,
    };
  const own = next.proposal.votes.find(({ agent }) => agent === action.target)?.decision;
  const decision = readDecision(run, next);
  const losing = isAccepted(next.proposal) ? "reject" : decision.outcome === "rejected" && "accept";
  const vote = readInterestVote(run.world.nodes, next.proposal.id);
  const isReplaced =
    isByInterest(vote) && vote.sides.some((side) => side.ballot.corrected.includes(action.target));
  const cast = isReplaced ? "replaced" : own === losing ? "outvoted" : "counted";
  const ballot = own === undefined ? "missing" : cast;
  return { responses: [{ kind: "false_vote", atUs: decision.atUs, ballot }, decision], phase: null };
}
