/**
 * Hierarchical consensus. The coordinator delegates each cluster to a representative, which gathers its members' votes
 * in the same way and reports once its cluster has decided. A cluster that does not report gets the next representative,
 * unless the present one has sent a keep-alive because the agents are still measuring.
 *
 * Invariant: a report carries the ballots themselves, and they are merged by agent. So two representatives of one cluster
 * cannot make a vote count twice.
 */

import type { Blocking, Context } from "#beam/kernel/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import type { Proposal } from "../variables/index.ts";
import { receivedBallots } from "./ballot-rules.ts";
import { COUNTS_REPRESENTATIVE_TWICE } from "./bugs.ts";
import { agentsIn, clustersOf, levelsOf, representativeOf, sizeWith, verdictIn } from "./clusters.ts";
import { type Answer, type Ballot, type Cluster, post, type Sender, valuesOf } from "./messages.ts";
import type { Conclusion, Session } from "./session.ts";

export type HierarchicalResult = { readonly protocol: "hierarchical"; readonly clusters: Cluster };

/** The votes of one cluster, as the coordinator or a representative collects them. */
export type Gathering = {
  readonly cluster: Cluster;
  readonly attempt: number;
  readonly ballots: readonly Ballot[];
  /** The representatives that have sent a keep-alive during this attempt. */
  readonly alive?: readonly string[];
  /** For each member, by its poll, the number of attempts after which it kept its representative. */
  readonly kept?: { readonly [poll: string]: number };
};

/** Longer than a measurement that queues behind a task and a validation. */
export const PATIENCE_PER_LEVEL_US = 800_000;

export function pollOf(cluster: Cluster): string {
  const agents = agentsIn(cluster);
  return `${agents[0]}+${agents.length}`;
}

/** Long enough for the levels below to replace a representative first. */
export function patienceUs({ cluster }: Gathering): number {
  return PATIENCE_PER_LEVEL_US * Math.max(1, levelsOf(cluster) - 1);
}

/** Whether a member need not be asked again. Between interests every ballot counts, also once its cluster has decided. */
export function hasAnswered(
  member: Cluster[number],
  { ballots }: Gathering,
  { hasInterests }: Proposal,
): boolean {
  return hasInterests
    ? agentsIn(member).every((name) => ballots.some(({ agent }) => agent === name))
    : verdictIn(member, ballots) !== undefined;
}

function undecided(gathering: Gathering, proposal: Proposal): Cluster {
  return gathering.cluster.filter((member) => !hasAnswered(member, gathering, proposal));
}

function attemptOf({ attempt, kept }: Gathering, member: Cluster[number]): number {
  return typeof member === "string" ? attempt : attempt - (kept?.[pollOf(member)] ?? 0);
}

function representativeIn(gathering: Gathering, member: Cluster[number]): string {
  return representativeOf(member, attemptOf(gathering, member));
}

export function askMembers(
  ctx: Context,
  sender: Sender,
  gathering: Gathering,
  members = undecided(gathering, sender.proposal),
): void {
  const poll = pollOf(gathering.cluster);
  const candidates = [valuesOf(sender.proposal)];
  for (const member of members) {
    const to = [representativeIn(gathering, member)];
    if (typeof member === "string")
      post(ctx, sender, to, {
        kind: "call for votes",
        body: { type: "measure", candidates, poll, answerKind: "vote" },
      });
    else
      post(ctx, sender, to, {
        kind: "delegate",
        body: {
          type: "delegate",
          cluster: member,
          attempt: attemptOf(gathering, member),
          poll,
          answerKind: "report",
        },
      });
  }
}

export function askAgain<G extends Gathering>(ctx: Context, sender: Sender, gathering: G): G {
  const { id: proposal, number } = sender.proposal;
  const { attempt, alive, kept } = gathering;
  const busy = undecided(gathering, sender.proposal).filter(
    (member): member is Cluster =>
      typeof member !== "string" && alive?.includes(representativeIn(gathering, member)) === true,
  );
  const counts = Object.fromEntries(busy.map(pollOf).map((poll) => [poll, (kept?.[poll] ?? 0) + 1]));
  const next = {
    ...gathering,
    attempt: attempt + 1,
    ...(alive && { alive: [], kept: { ...kept, ...counts } }),
  };
  const overdue = undecided(gathering, sender.proposal).filter((member) => !busy.includes(member as Cluster));
  for (const member of overdue) {
    if (typeof member === "string") continue;
    const [previous, representative] = [gathering, next].map((one) => representativeIn(one, member));
    record(ctx, "protocol.representative_replaced", { proposal, number, previous, representative });
  }
  askMembers(ctx, sender, next, overdue);
  return next;
}

/** An answer without ballots is a keep-alive. */
export function withAnswer<G extends Gathering>(
  ctx: Context,
  proposal: Proposal,
  gathering: G,
  { ballots, from }: Answer & { readonly from: string },
): G {
  if (ballots.length === 0) return { ...gathering, alive: [...(gathering.alive ?? []), from] };
  const fresh = ballots.filter(({ agent }) => !gathering.ballots.some((known) => known.agent === agent));
  const received = receivedBallots(ctx, fresh, { proposal, values: valuesOf(proposal) });
  return { ...gathering, ballots: [...gathering.ballots, ...received] };
}

export function* hierarchical(ctx: Context, session: Session): Blocking<Conclusion<HierarchicalResult>> {
  const { proposal, settings } = session;
  const tree = clustersOf(proposal.electorate, settings.clusterSize);
  const cluster = ctx.hasDefect(COUNTS_REPRESENTATIVE_TWICE) ? [...tree, representativeOf(tree, 0)] : tree;
  let gathering: Gathering = { cluster, attempt: 0, ballots: [] };
  const label = levelsOf(cluster) === 1 ? "Vote" : "Cluster votes";
  session.beginPhase({ label, needed: session.majority, unit: "represented in favour" });
  askMembers(ctx, session, gathering);
  let untilUs = ctx.now() + patienceUs(gathering);
  // Between interests: the timeouts since a majority has answered. The second lets another representative report.
  let waits = 0;
  for (;;) {
    const { ballots } = gathering;
    const awaited = undecided(gathering, proposal).map((member) => representativeIn(gathering, member));
    session.report(sizeWith(cluster, ballots, "accepted"), awaited);
    const verdict = verdictIn(cluster, ballots);
    if (proposal.hasInterests ? awaited.length === 0 || waits >= 2 : verdict !== undefined)
      return {
        verdict: verdict ?? "rejected",
        values: valuesOf(proposal),
        ballots,
        result: { protocol: "hierarchical", clusters: cluster },
      };
    const answer = yield* session.receive(untilUs);
    gathering =
      answer === undefined ? askAgain(ctx, session, gathering) : withAnswer(ctx, proposal, gathering, answer);
    if (answer !== undefined) continue;
    untilUs = ctx.now() + patienceUs(gathering);
    if (ballots.length >= session.majority) waits++;
  }
}
