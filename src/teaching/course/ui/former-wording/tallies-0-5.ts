/** What the Decisions page of 0.5.0 said about a refinement, about weights below the cap, and about a vote in clusters without faults. */

import { isAccepted, tallyText } from "../../../../analysis/tuning/vote-wording.ts";
import { pluralize } from "../../../../engine/base/index.ts";
import { quorumSize } from "../../../../platform/mabeam/pbft/index.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

type Proposal = NonNullable<NonNullable<FormerInput<"coordination">["assigns"]["data"]>["shown"]>;

const BALLOTS = { accept: "voted for", reject: "voted against", abstain: "abstained" } as const;

export function formerWords({ assigns: { data } }: FormerInput<"coordination">): FormerWords {
  const shown = data?.shown;
  if (!shown || shown.byInterest !== undefined) return {};
  const labels =
    shown.refinement === null
      ? weightLabels(shown, data.weightCapPercent)
      : ["Round by round, the agents try it and amend it", `Running: ${tallyText(shown)}`];
  const isHeadline = data.activity === null && data.unopened === null && data.outage === null;
  const outcome = isHeadline ? (outcomeOf(shown) ?? amendedText(shown, data.protocol)) : undefined;
  if (outcome === undefined) return labels.length === 0 ? {} : { shows: labels };
  const ballots = shown.voters.map(
    ({ agent, decision, fault }) =>
      `${agent}${fault === null ? "" : ` (${fault})`} ${decision === null ? "has no vote" : BALLOTS[decision]}.`,
  );
  return { outcome, shows: [...labels, [outcome, ...ballots].join(" ")] };
}

/** With one vote each, the shares were rounded up or down so that they added up. */
function weightLabels({ result, voters }: Proposal, cap: number): readonly string[] {
  if (result?.protocol !== "weighted" || result.weights.some(({ weight, uncapped }) => weight < uncapped))
    return [];
  const shares = [Math.floor, Math.ceil].map((round) => `${round(100 / voters.length)}%`);
  return cap < 100 ? [...shares, `By expertise, all below the ${cap}% cap`] : shares;
}

/** It left out the votes that came after the decision. */
function amendedText(proposal: Proposal, protocol: string): string | undefined {
  const { changes, change, voters, state, isOnProbation } = proposal;
  const asked = changes[0]?.proposedValue;
  const isCounted = !["weighted", "auction", "hierarchical"].includes(protocol);
  if (asked === undefined || !isCounted || !isAccepted(proposal) || state === "rolled_back") return undefined;
  const needed = protocol === "pbft" ? quorumSize(voters.length) : proposal.needed;
  return `${change} was accepted: the agents amended the proposed ${asked}, and ${proposal.for} of ${voters.length} voted for it, with ${needed} needed.${isOnProbation ? " It is on probation." : ""}`;
}

function outcomeOf(proposal: Proposal): string | undefined {
  const { refinement, state, change, voters, clusters, against, isOnProbation } = proposal;
  if (refinement !== null) return `${voters.length} agents are measuring ${change} before they vote.`;
  const isDecided = state === "rejected" || (isAccepted(proposal) && state !== "rolled_back");
  const isHealthy =
    voters.every(({ fault }) => fault === null) &&
    clusters.every(({ representatives }) => representatives.length === 1);
  if (clusters.length === 0 || !isDecided || !isHealthy) return undefined;
  const [verdict, side] = state === "rejected" ? ["rejected", "against"] : ["accepted", "for"];
  const size = clusters.flatMap((one) => (one.verdict === verdict ? one.groups.flat() : [])).length;
  const isMinority = verdict === "accepted" && 2 * against > voters.length;
  const cause = `clusters with ${size} of ${pluralize(voters.length, "agent")} voted ${side} it${isMinority ? `, although only ${pluralize(proposal.for, "agent")} did` : ""}`;
  return `${change} was ${verdict}: ${cause}.${isOnProbation ? " It is on probation." : ""}`;
}
