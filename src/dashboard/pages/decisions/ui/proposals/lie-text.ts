/** The words for what a lying PBFT coordinator does, and for what comes of it. */

import { pluralize } from "#beam/base/index.ts";
import { RAFT_LOG } from "#mabeam/coordination/index.ts";
import { PROTOCOL_ENGINE, verdictByQuorum } from "#mabeam/protocols/index.ts";
import type { TopicOutcome } from "../../../../parts/picture/topic.tsx";
import type { ShownLie, ShownProposal } from "../../view/proposals/assigns.ts";
import { verdictOf } from "./tally.ts";

export const LIE_TEXT: Readonly<Record<ShownLie["lie"], string>> = {
  forge: "forged ballots",
  alter: "altered ballots",
  replay: "replayed old ballots",
  duplicate: "duplicated a ballot",
  ignore: "ignored the ballots",
  stall: "sat on the ballots",
  withhold: "withheld ballots",
};

export function realFor({ real }: ShownLie): number {
  return real.filter(({ decision }) => decision === "accept").length;
}

export function refusersText({ refusers }: ShownLie): string {
  if (refusers.includes(PROTOCOL_ENGINE)) return "the engine";
  const replicas = refusers.filter((refuser) => refuser !== RAFT_LOG).length;
  return replicas === 0 ? "the Raft log" : pluralize(replicas, "replica");
}

/** Whether the verdict is the one that the coordinator wanted, against the real ballots. */
export function isBelieved(shown: ShownProposal): boolean {
  const { lie, voters } = shown;
  if (lie === null || lie.lie === "stall" || lie.isReplaced) return false;
  return ![verdictByQuorum({ electors: voters.length, votes: lie.real }), "undecided"].includes(
    verdictOf(shown),
  );
}

/** Undefined until a false tally has worked or been refused. */
export function lieOutcome(shown: ShownProposal): TopicOutcome | undefined {
  const { lie, change, voters } = shown;
  if (lie === null) return undefined;
  const [deed, verdict] = [`The coordinator ${LIE_TEXT[lie.lie]}`, verdictOf(shown)];
  if (isBelieved(shown))
    return {
      tone: "bad",
      text: `${deed} and got ${change} ${verdict}, although ${realFor(lie)} of ${pluralize(voters.length, "agent")} voted for it.`,
    };
  if (lie.reason === null && lie.lie !== "stall") return undefined;
  const start =
    lie.reason === null ? `${deed}.` : `${deed}, but ${refusersText(lie)} refused: ${lie.reason}.`;
  const isBlocked =
    shown.state === "expired" || (lie.reason === null && !lie.isReplaced && verdict === "undecided");
  return { tone: isBlocked ? "warning" : "good", text: `${start}${endText(shown, lie)}` };
}

function endText(shown: ShownProposal, { isReplaced }: ShownLie): string {
  const verdict = verdictOf(shown);
  if (shown.state === "expired") return " The proposal timed out.";
  if (verdict === "undecided") return isReplaced ? " Its standby has taken over." : "";
  return ` ${isReplaced ? "Its standby took over, and the real ballots" : "The real ballots then"} ${verdict} the proposal.`;
}
