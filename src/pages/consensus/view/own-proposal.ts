/** What has become of the visitor's newest proposal, which the buttons of the Consensus page make too. */

import { findYourRequest } from "../../../analysis/run/proposers.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { readProposals } from "../../../platform/cluster/index.ts";
import type { Proposal } from "../../../platform/mabeam/variables/index.ts";
import type { LogStory, OwnProposal } from "./consensus-assigns.ts";
import { readVoteOutcome } from "./consensus-story.ts";

/** A proposal this long before a fault may still have been on its way. */
const BEFORE_FAULT_US = 1_000_000;

/** Null unless it is waiting, or the fault that the page tells has met it. */
export function readOwnProposal(
  run: Run,
  proposals: readonly Proposal[],
  story: LogStory | null,
): OwnProposal | null {
  const { input, opened } = findYourRequest(run, readProposals(run.world.nodes)) ?? {};
  if (input === undefined) return null;
  const isOfStory = story !== null && input.atUs >= story.atUs - BEFORE_FAULT_US;
  if ("reason" in input) return isOfStory ? { state: "refused", reason: input.reason } : null;
  const proposal = proposals.find(({ id }) => id === opened?.id);
  if (proposal === undefined) return input.status === "pending" ? { state: "waiting" } : null;
  if (!isOfStory) return null;
  const { election } = story;
  const isOfNewLeader =
    election !== null && election.afterUs > 0 && (proposal.transitions[0]?.index ?? 0) > election.firstIndex;
  return { state: readVoteOutcome(proposal), id: proposal.id, isOfNewLeader };
}
