/** What the Decisions page of 0.5.0 said during a refinement, and about a vote in clusters without faults. */

import { isAccepted, tallyText } from "../../../../analysis/tuning/vote-wording.ts";
import { pluralize } from "../../../../engine/base/index.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

type Proposal = NonNullable<NonNullable<FormerInput<"coordination">["assigns"]["data"]>["shown"]>;

const BALLOTS = { accept: "voted for", reject: "voted against", abstain: "abstained" } as const;

export function formerWords({ assigns: { data } }: FormerInput<"coordination">): FormerWords {
  const shown = data?.shown;
  if (!shown || shown.byInterest !== undefined) return {};
  const labels =
    shown.refinement === null
      ? []
      : ["Round by round, the agents try it and amend it", `Running: ${tallyText(shown)}`];
  const isHeadline = data.activity === null && data.unopened === null && data.outage === null;
  const outcome = isHeadline ? outcomeOf(shown) : undefined;
  if (outcome === undefined) return labels.length === 0 ? {} : { shows: labels };
  const ballots = shown.voters.map(
    ({ agent, decision, fault }) =>
      `${agent}${fault === null ? "" : ` (${fault})`} ${decision === null ? "has no vote" : BALLOTS[decision]}.`,
  );
  return { outcome, shows: [...labels, [outcome, ...ballots].join(" ")] };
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
