/** Weighted voting: agents report on their training, get a weight for their expertise, and then vote. */

import type { Blocking, Context } from "../../../engine/kernel/index.ts";
import { sum } from "../../../engine/numeric/index.ts";
import { localView } from "../coordination/index.ts";
import type { Proposal } from "../variables/index.ts";
import { CAPS_IN_ONE_PASS } from "./bugs.ts";
import { valuesOf } from "./messages.ts";
import { poll, vote } from "./poll.ts";
import type { Conclusion, Session } from "./session.ts";
import { capWeights, entropyBitsOf, expertiseOf, giniOf, weightOf } from "./weights.ts";

export type WeightedResult = {
  readonly protocol: "weighted";
  /** In the order of the electorate. */
  readonly weights: readonly {
    readonly agent: string;
    readonly expertise: number;
    readonly uncapped: number;
    readonly weight: number;
  }[];
  readonly capPercent: number;
  readonly gini: number;
  readonly entropyBits: number;
};

/** Stands for a factor that is not known, so that a silent agent keeps a share of the total. */
const NEUTRAL = 0.5;
const TRACK_RECORD_PROPOSALS = 10;

export function* weighted(ctx: Context, session: Session): Blocking<Conclusion<WeightedResult>> {
  const { proposal, agents } = session;
  const capPercent = session.settings.weightCapPercent;
  const answers = yield* poll(ctx, session, { label: "Expertise", kinds: ["call for profiles", "profile"] });
  const tasksMax = Math.max(1, ...[...answers.values()].map(({ profile }) => profile?.tasks ?? 0));
  const earlier = localView(ctx).proposals.filter(({ votes }) => votes.length > 0);
  const expertise = agents.map((agent) => {
    const profile = answers.get(agent)?.profile;
    return expertiseOf({
      accuracy: profile?.accuracy ?? NEUTRAL,
      consistency: profile?.consistency ?? NEUTRAL,
      experience: profile === undefined ? NEUTRAL : profile.tasks / tasksMax,
      trackRecord: trackRecordOf(agent, earlier.slice(-TRACK_RECORD_PROPOSALS)),
    });
  });
  const uncapped = expertise.map(weightOf);
  const capped = ctx.hasDefect(CAPS_IN_ONE_PASS)
    ? uncapped.map((weight) => Math.min(weight, Math.floor((sum(uncapped) * capPercent) / 100)))
    : capWeights(uncapped, capPercent);
  const electorate = proposal.electorate.map((elector, at) => ({ ...elector, weight: capped[at] ?? 1 }));
  const outcome = yield* vote(ctx, session, valuesOf(proposal), electorate);
  const weights = electorate.map(({ agent, weight }, at) => {
    return { agent, expertise: expertise[at] ?? 0, uncapped: uncapped[at] ?? 0, weight };
  });
  const inequality = { gini: giniOf(capped), entropyBits: entropyBitsOf(capped) };
  return { ...outcome, result: { protocol: "weighted", weights, capPercent, ...inequality } };
}

/** The share of the agent's counted votes that agreed with the outcome, by Laplace's rule of succession. */
function trackRecordOf(agent: string, proposals: readonly Proposal[]): number {
  const agreed = proposals.flatMap(({ votes, transitions }) => {
    const own = votes.find((one) => one.agent === agent);
    const wasAccepted = transitions.some(({ state }) => state === "accepted");
    return own === undefined ? [] : [Number((own.decision === "accept") === wasAccepted)];
  });
  return (sum(agreed) + 1) / (agreed.length + 2);
}
