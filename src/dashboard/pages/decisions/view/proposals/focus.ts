/**
 * Chooses the picture of Decisions for two scenarios that explain a voting protocol. The page usually draws the trade-off between
 * the agents' interests. These two draw how the ballots are counted: with their weights, or under each of several protocols.
 */

import { decidingRule } from "#analysis/narration/vote-wording.ts";
import type { Run } from "#analysis/run/run.ts";
import { hasContestedWeights } from "#analysis/variants/contested-weights.ts";
import { type PlatformParameters, readTeam, type SessionReading } from "#mabeam/platform/index.ts";
import { COUNTING_RULES } from "#mabeam/protocols/index.ts";
import type { ComparedVote, Focus } from "./assigns.ts";
import { recount } from "./recount.ts";

/** A vote is either accepted or rejected, so two votes are needed to show that majority, negotiation and auction all differ. */
const VOTES_COMPARED = 2;

/**
 * The picture that replaces the trade-off, or null to keep the trade-off. `proposals` are the recent votes, newest first, and
 * `isChosen` says that the visitor has selected one of them.
 */
export function readFocus(run: Run, proposals: readonly SessionReading[], isChosen: boolean): Focus | null {
  const { scenario } = run.world;
  const parameters: PlatformParameters = run.world.parameters;
  if (scenario.id === "weighted-voting" && hasContestedWeights(parameters)) return { kind: "weights" };
  const isCompared = scenario.id === "voting-protocols" && String(parameters.protocol) in COUNTING_RULES;
  if (!isCompared || isChosen) return null;
  const votes = proposals
    .filter(({ range, isInForce }) => !range && !isInForce)
    .map((one) => comparedVote(run, one));
  if (votes[0] === null) return null;
  const compared = votes.filter((vote) => vote !== null).slice(0, VOTES_COMPARED);
  return { kind: "recount", votes: compared.toReversed() };
}

/**
 * A vote with each interest's ballots, and its result under every protocol. Null if the agents voted without interests, if the
 * change was rolled back, or if a rule such as a veto decided instead of the count, since all protocols would then agree.
 */
function comparedVote(
  { world }: Run,
  { id, changes, state, byInterest }: SessionReading,
): ComparedVote | null {
  const logged = readTeam(world.nodes).proposals.find((one) => one.id === id);
  if (!logged?.hasInterests) return null;
  if (state === "open") return { id, changes, sides: [], recount: null };
  const recounted = decidingRule(byInterest, state) === undefined ? recount(logged) : null;
  if (recounted === null || byInterest === undefined || state === "rolled_back") return null;
  const sides = byInterest.sides.map(({ title, agents, ballot: { decision } }) => ({
    title,
    agents,
    decision,
  }));
  return { id, changes, sides, recount: recounted };
}
