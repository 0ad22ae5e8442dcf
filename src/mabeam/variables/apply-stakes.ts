/** Attaches the stakes to an open proposal, and ends a vote on them that some electors have not answered. */

import { done, type Outcome, type Place, unchanged } from "./outcome.ts";
import { moved, type Proposal } from "./proposal.ts";
import { findProposal, type VariablesState, withProposal } from "./replicated-state.ts";
import { isMajority, type Stakes, verdictByStakes } from "./stakes.ts";

export function withStakes(state: VariablesState, open: Proposal, stakes: Stakes): Outcome {
  const proposal = { ...open, stakes };
  return done(withProposal(state, proposal), [{ event: "assessed", proposal }]);
}

/** Whether a majority vote on stakes waits only for a minority of its electors. */
export function awaitsLateVotes({ state, protocol, stakes, votes, electorate }: Proposal): boolean {
  return (
    state === "open" && protocol === undefined && stakes !== undefined && 2 * votes.length > electorate.length
  );
}

/** The first call gives the late voters notice, and the second decides without them. */
export function countVotes(
  state: VariablesState,
  id: string,
  place: Pick<Place, "index" | "hasDefect">,
): Outcome {
  const open = findProposal(state, id);
  if (open?.stakes === undefined || !awaitsLateVotes(open)) return unchanged(state);
  const { stakes } = open;
  if (stakes.isDue === undefined) return withStakes(state, open, { ...stakes, isDue: true });
  const proposal = moved(
    open,
    verdictByStakes({ ...open, stakes }, isMajority, place.hasDefect),
    place.index,
  );
  return done(withProposal(state, proposal), [{ event: "decided", proposal }]);
}
