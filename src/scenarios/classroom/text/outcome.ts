/** What students' votes have led to, in one sentence. */

import type { Messages } from "#beam/world/messages.ts";
import { votesText } from "../actions.ts";
import { findProposalNumbered } from "../model/find-proposal.ts";
import { verdictOn } from "../readings.ts";

const VERDICTS = { accepted: "was accepted", rejected: "was rejected", expired: "ended without a decision" };

export const outcome: NonNullable<Messages["outcome"]> = ({ nodes }, { action }) => {
  if (action.kind !== "students_vote") return undefined;
  const proposal = findProposalNumbered(nodes, action.proposal);
  const verdict = proposal === undefined ? "open" : verdictOn(proposal);
  const result = verdict === "open" ? "" : ` The proposal ${VERDICTS[verdict]}.`;
  return { text: `${votesText(action)}.${result}`, pending: verdict === "open" };
};
