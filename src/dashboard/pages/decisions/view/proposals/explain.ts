/** How a vote came to its verdict, in the terms of its protocol. */

import { groundsText, sentenceOf } from "#analysis/narration/vote-wording.ts";
import { labelAgent, percentText } from "#beam/base/index.ts";
import type { InterestVote, SessionReading } from "#mabeam/platform/index.ts";
import {
  agentsIn,
  keyOfValues,
  type ProtocolResult,
  similarityOf,
  verdictIn,
} from "#mabeam/protocols/index.ts";
import type { Explanation } from "./assigns.ts";

type Result<P> = Extract<ProtocolResult, { readonly protocol: P }>;

const VOTES = { accept: "for", reject: "against", abstain: "abstains" } as const;

const STOP_RULES = {
  quality: "the value saves enough of the loss",
  convergence: "the suggestions have converged",
  stagnation: "two rounds brought no improvement",
  max_rounds: "the round limit was reached",
  deadline: "another round would have missed the deadline",
} as const;

const TAX_RULE = "An agent whose bid turns the outcome owes the Clarke tax: what that costs the others.";

function nats(millionths: number): string {
  return (millionths / 1_000_000).toFixed(3);
}

function voteOf({ votes }: SessionReading, agent: string): string {
  const { decision = null, stage } = votes.find((vote) => vote.agent === agent) ?? {};
  if (decision === null) return stage === "evaluating" ? "pending" : "none";
  return stage === "late" ? `${VOTES[decision]} (late)` : VOTES[decision];
}

export function explain(session: SessionReading): Explanation {
  const { result, protocol, votes, byInterest } = session;
  if (byInterest !== undefined) return explainInterests(session, byInterest);
  const tally = `${session.for} for and ${session.against} against, of ${votes.length}.`;
  // Without a trial, rounds and bids have no measured gain to show.
  const hasGains = result?.protocol === "refinement" || result?.protocol === "auction";
  if (hasGains && (session.range || session.isInForce)) return explainVotes(session, tally);
  switch (result?.protocol) {
    case "weighted":
      return explainWeights(session, result);
    case "hierarchical":
      return explainClusters(session, result);
    case "refinement":
      return explainRounds(result, tally, session.metric);
    case "negotiation":
      return {
        text: `An offer needs ${session.needed} in favour and no objection.`,
        columns: ["Offer", "Value", "In favour", "Objections"],
        rows: result.offers.map(({ values, accepts, objectors }, at) => [
          `${at + 1}`,
          keyOfValues(values),
          `${accepts}`,
          `${objectors.length}`,
        ]),
      };
    case "auction":
      return explainBids(result, session.metric);
    case "pbft":
      return explainVotes(
        session,
        `${tally} It takes ${result.quorum} in favour, so that up to ${result.tolerated} may lie.`,
      );
    case undefined:
      if (protocol === "majority")
        return explainVotes(session, `${tally} It takes ${session.needed} in favour.`);
      return explainVotes(
        session,
        session.state === "open" ? "The vote is running." : "The vote ended without a result.",
      );
  }
}

/** Under every protocol the Raft log counts such a vote, by the evidence. */
function explainInterests(session: SessionReading, { sides }: InterestVote): Explanation {
  const rows = session.votes.map(({ agent, reason }) => {
    const side = sides.find(({ agents }) => agents.includes(agent));
    const correction =
      side?.ballot.corrected.includes(agent) && `Counted as “${VOTES[side.ballot.decision]}”: ${side.reason}`;
    const given = reason === side?.ballot.reason ? side.reason : reason;
    return [agent, voteOf(session, agent), side?.title ?? "–", correction || (given ?? "–")];
  });
  return {
    text: sentenceOf(groundsText(session)),
    columns: ["Agent", "Vote", "Interest", "Reason"],
    rows,
    legend:
      "Service-level objectives come first, then the interests' limits. Within those the protocol decides, among the agents that are affected. If fewer than a third of the ballots are missing or false, they count as the evidence says.",
  };
}

function explainVotes(session: SessionReading, text: string): Explanation {
  const rows = session.votes.map(({ agent, reason }) => [agent, voteOf(session, agent), reason ?? "–"]);
  return { text, columns: ["Agent", "Vote", "Reason"], rows };
}

function explainWeights(
  session: SessionReading,
  { weights, capPercent, gini, entropyBits }: Result<"weighted">,
): Explanation {
  const total = weights.reduce((sum, { weight }) => sum + weight, 0);
  const evenBits = Math.log2(weights.length).toFixed(2);
  return {
    text: `Cap ${capPercent}%. Gini coefficient ${gini.toFixed(3)} (0 if all weights are equal, near 1 if one agent has them all); entropy ${entropyBits.toFixed(2)} bits (${evenBits} if all are equal).`,
    legend:
      "Expertise combines the accuracy, consistency and experience that an agent reports with the record of its earlier votes.",
    columns: ["Agent", "Expertise", "Share", "Vote"],
    rows: weights.map(({ agent, expertise, uncapped, weight }) => [
      agent,
      expertise.toFixed(2),
      `${percentText(weight / total, 1)}${weight < uncapped ? " (capped)" : ""}`,
      voteOf(session, agent),
    ]),
  };
}

function explainClusters({ votes }: SessionReading, { clusters }: Result<"hierarchical">): Explanation {
  const counted = votes.flatMap(({ agent, stage, decision }) =>
    stage === "counted" && decision !== null ? [{ agent, decision }] : [],
  );
  return {
    text: "Each cluster votes as a block, with one vote for each of its agents.",
    columns: ["Cluster", "Agents", "Verdict"],
    rows: clusters.map((cluster, at) => [
      `${at + 1}`,
      agentsIn(cluster)
        .map((agent) => labelAgent(agent))
        .join(", "),
      verdictIn(cluster, counted) ?? "not needed",
    ]),
  };
}

function explainRounds(
  { rounds, stoppedBy, settings }: Result<"refinement">,
  tally: string,
  metric: SessionReading["metric"],
): Explanation {
  const winner = metric
    ? `The winner improves the ${metric.name} most, by the agents' median. Gain is a share of its current value.`
    : "The winner lowers the validation loss most, by the agents' median. Loss saved is the median of the same gain as a share of each agent's loss, so it can dip when the winner changes.";
  return {
    text: `Stopped because ${STOP_RULES[stoppedBy]}. Final vote: ${tally}`,
    columns: ["Round", "Winner", metric ? "Gain" : "Loss saved", "Similarity"],
    legend: `${winner} Similarity is how alike the suggestions are to those of the round before, from 0 to 1.`,
    rows: rounds.map((round, at) => {
      const before = rounds[at - 1];
      const similarity =
        before === undefined ? "–" : similarityOf(before, round, settings.convergence).toFixed(2);
      return [`${at + 1}`, keyOfValues(round.values), percentText(round.quality, 1), similarity];
    }),
  };
}

function capRule(tolerated: number): string {
  return `A bid counts up to the highest amount that at least ${tolerated + 1} on its side have bid. Bids for the change count only if a majority makes them.`;
}

function explainBids({ bids, caps }: Result<"auction">, metric: SessionReading["metric"]): Explanation {
  const sum = (sign: number): string =>
    nats(bids.reduce((total, { amount }) => total + Math.max(0, sign * amount), 0));
  return {
    text: `Bids ${metric ? `as shares of the current ${metric.name}` : "in nats of validation loss"}: ${sum(1)} for the change, ${sum(-1)} against it.`,
    columns: ["Agent", "Side", "Bid", ...(caps ? [] : ["Clarke tax"])],
    legend: `${caps ? capRule(caps.tolerated) : TAX_RULE}${metric ? "" : " A nat is the unit of the cross-entropy loss."}`,
    rows: bids.map(({ agent, amount, tax }, at) => {
      const wanted = caps?.wanted[at] ?? amount;
      return [
        agent,
        wanted > 0 ? "for" : wanted < 0 ? "against" : "none",
        `${nats(Math.abs(amount))}${wanted === amount ? "" : ` (wanted ${nats(Math.abs(wanted))})`}`,
        ...(caps ? [] : [nats(tax)]),
      ];
    }),
  };
}
