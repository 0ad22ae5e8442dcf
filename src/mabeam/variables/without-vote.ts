/** Explains a change that was made without a vote. */

import { needsVote } from "./conflict-rules.ts";
import type { Proposal } from "./proposal.ts";
import type { VariablesState } from "./replicated-state.ts";

/** The rule that allows it, as a sentence; null for a proposal that is put to the vote. */
export function whyWithoutVote(
  { variables }: VariablesState,
  { changes, isForced }: Proposal,
): string | null {
  if (isForced) return "A user has set this value without a vote.";
  const specs = changes.flatMap(({ variable }) => variables[variable]?.spec ?? []);
  const [spec] = specs;
  if (spec === undefined || specs.some(needsVote)) return null;
  const rule = spec.conflictRule;
  const merge = typeof rule === "object" ? MERGES[rule[1]] : "the last write wins";
  return `${spec.name} needs no vote: writes go through the Raft log, and ${merge}.`;
}

const MERGES = {
  min: "of concurrent ones the lowest wins",
  max: "of concurrent ones the highest wins",
  function: "its own function merges concurrent ones",
} as const;
