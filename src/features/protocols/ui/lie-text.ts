/** The words for what a lying PBFT coordinator does, and for what comes of it. */

import { RAFT_LOG } from "../../../platform/mabeam/coordination/index.ts";
import type { TopicOutcome } from "../../../web/picture/topic.tsx";
import type { ShownLie, ShownProposal } from "../view/assigns.ts";
import { verdictOf } from "./tally.ts";

export const LIE_TEXT: Readonly<Record<ShownLie["lie"], string>> = {
  forge: "forged ballots",
  alter: "altered ballots",
  replay: "replayed old ballots",
  duplicate: "duplicated a ballot",
  ignore: "ignored the ballots",
};

export function realFor({ real }: ShownLie): number {
  return real.filter(({ decision }) => decision === "accept").length;
}

export function refusersText({ refusers }: ShownLie): string {
  const replicas = refusers.filter((refuser) => refuser !== RAFT_LOG).length;
  return replicas === 0 ? "the Raft log" : `${replicas} ${replicas === 1 ? "replica" : "replicas"}`;
}

/** Undefined until the lie has worked or been refused. */
export function lieOutcome(shown: ShownProposal): TopicOutcome | undefined {
  const { lie, change, voters } = shown;
  if (lie === null) return undefined;
  const [deed, verdict] = [`The coordinator ${LIE_TEXT[lie.lie]}`, verdictOf(shown)];
  if (verdict === "accepted")
    return {
      tone: "bad",
      text: `${deed} and got ${change} accepted, although ${realFor(lie)} of ${voters.length} agents voted for it.`,
    };
  if (lie.reason === null) return undefined;
  const end = verdict === "rejected" ? " The real ballots then rejected the proposal." : "";
  return { tone: "good", text: `${deed}, but ${refusersText(lie)} refused: ${lie.reason}.${end}` };
}
