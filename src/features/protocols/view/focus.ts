/** The gallery's entries that use a conflict of interests to show a protocol, and so draw the count instead of the trade-off. */

import type { Run } from "../../../analysis/run/run.ts";
import { decidingRule } from "../../../analysis/tuning/vote-wording.ts";
import { type PlatformParameters, readTeam, type SessionReading } from "../../../platform/cluster/index.ts";
import { COUNTING_RULES } from "../../../platform/mabeam/protocols/index.ts";
import { hasContestedWeights } from "../scenarios/scripts.ts";
import type { ComparedVote, Focus } from "./assigns.ts";
import { recount } from "./recount.ts";

/** One vote has only two verdicts, so it takes two to tell three protocols apart. */
const VOTES_COMPARED = 2;

/** `proposals` are newest first. Null wherever the usual picture is right, as for a vote that a veto has decided. */
export function readFocus(run: Run, proposals: readonly SessionReading[], isChosen: boolean): Focus | null {
  const { scenario } = run.world;
  const parameters: PlatformParameters = run.world.parameters;
  if (scenario.id === "weighted-voting" && hasContestedWeights(parameters)) return { kind: "weights" };
  const isCompared = scenario.id === "voting-protocols" && String(parameters.protocol) in COUNTING_RULES;
  if (!isCompared || isChosen) return null;
  const votes = proposals.map((one) => comparedVote(run, one));
  if (votes[0] === null) return null;
  const compared = votes.filter((vote) => vote !== null).slice(0, VOTES_COMPARED);
  return { kind: "recount", votes: compared.toReversed() };
}

/** Null unless the protocol decides it between interests, or may still do so. */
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
