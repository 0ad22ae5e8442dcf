/**
 * A Byzantine fault-tolerant decision. The coordinator collects the votes and, as a PBFT client, has the agents agree on
 * them. Each agent tallies the agreed votes itself, and the verdict counts once f + 1 agents report the same one.
 *
 * It takes a PBFT quorum in favour, so that an accepted proposal has a majority of the correct agents whatever f others vote.
 */

import type { Blocking, Context, Term } from "#beam/kernel/index.ts";
import { reportError } from "#foundation/errors/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { TICK_US } from "../coordination/index.ts";
import { type ClientRequest, createRequest, type Group, type Reply, tallyReply } from "../pbft/index.ts";
import { entryOf, subjectOf } from "./ballot-tags.ts";
import { falsified, type Held, type Lie, lieOf, TALLY_FACTS } from "./coordinator-lies.ts";
import { type Ballot, COORDINATOR, post, valuesOf } from "./messages.ts";
import { acceptsIn, endorsementOf, groupOf, refusalIn, verdictByQuorum } from "./pbft-tally.ts";
import { type Answers, ASK_AGAIN_US, ballotsOf, poll } from "./poll.ts";
import { hasSafeguards } from "./safeguards.ts";
import { type Conclusion, pause, type Session } from "./session.ts";

export type PbftResult = {
  readonly protocol: "pbft";
  readonly quorum: number;
  readonly tolerated: number;
  /** With safeguards: the replies that vouch for the verdict. The Raft log checks them, and does not keep them. */
  readonly certificate?: readonly Reply[];
};

export const AGREEMENT = "Agreement";

const NEEDS_QUORUM: readonly Lie[] = ["forge", "alter", "replay", "duplicate"];

export function* pbft(ctx: Context, session: Session): Blocking<Conclusion<PbftResult>> {
  const { proposal } = session;
  const group = groupOf(ctx.self.toString(), proposal);
  const { size: electors, quorum, tolerated } = group;
  const real = yield* collectBallots(ctx, session, group);
  const known = { values: valuesOf(proposal), result: { protocol: "pbft", quorum, tolerated } } as const;
  const isVerified = hasSafeguards(ctx);
  for (let timestamp = 1; ; timestamp++) {
    const { lie, handed } = handOver(ctx, session, group, real);
    while (lie === "stall" && lieOf(ctx, session) === lie) yield* pause(ctx, session, TICK_US);
    // The Raft log takes only one ballot of each agent.
    const ballots = ballotsIn(lie === "duplicate" ? real : handed);
    if (lie === "ignore") return { ...known, verdict: "accepted", ballots };
    const votes = handed.map(({ ballot, tag }) =>
      isVerified ? { ...entryOf(ballot), tag } : { agent: ballot.agent, decision: ballot.decision },
    );
    const verdict = verdictByQuorum({ electors, votes });
    const due = isVerified
      ? endorsementOf(verdict, subjectOf(proposal), ballotsIn(handed).map(entryOf))
      : verdict;
    const request = createRequest(COORDINATOR, timestamp, { electors, votes });
    const certificate = yield* agree(ctx, session, { group, request, due });
    const reason = refusalIn(certificate[0]?.result);
    if (reason === undefined)
      return { ...known, verdict, ballots, result: { ...known.result, ...(isVerified && { certificate }) } };
    record(ctx, "protocol.tally_refused", {
      proposal: proposal.id,
      number: proposal.number,
      by: "replicas",
      reason,
    });
    reportError(ctx, "authentication_failed", `The replicas refuse the ballots: ${reason}`, {
      correlation: proposal.id,
    });
    yield* pause(ctx, session, ASK_AGAIN_US);
  }
}

function ballotsIn(held: readonly Held[]): readonly Ballot[] {
  return held.map(({ ballot }) => ballot);
}

export function* collectBallots(
  ctx: Context,
  session: Session,
  group: Group,
  asks = "call for votes",
): Blocking<readonly Held[]> {
  const { size, quorum, tolerated } = group;
  const reached = (given: Answers): number => acceptsIn(ballotsOf(given));
  // A liar waits for the remaining ballots, because it needs a quorum of them to work on, or votes against to hand on.
  const isLost = (given: Answers): boolean =>
    given.size - reached(given) > size - quorum && lieOf(ctx, session) === undefined;
  const answers = yield* poll(ctx, session, {
    label: "Vote",
    kinds: [asks, "vote"],
    candidates: () => [valuesOf(session.proposal)],
    graceAfter: size - tolerated,
    quorum: {
      needed: quorum,
      unit: "in favour",
      reached,
      isSettled: (given) => (reached(given) >= quorum && lieOf(ctx, session) !== "withhold") || isLost(given),
    },
  });
  return [...answers.values()].flatMap(({ ballots: [ballot], tag }) => (ballot ? [{ ballot, tag }] : []));
}

/** A corrupt coordinator falsifies ballots only to turn the verdict: by withholding to a rejection, else to an acceptance. */
function handOver(
  ctx: Context,
  session: Session,
  { quorum }: Group,
  real: readonly Held[],
): { readonly lie?: Lie; readonly handed: readonly Held[] } {
  const { proposal } = session;
  const lie = lieOf(ctx, session);
  const passes = acceptsIn(ballotsIn(real)) >= quorum;
  if (lie === undefined || (lie !== "stall" && passes !== (lie === "withhold"))) return { handed: real };
  const handed = falsified(ctx, lie, proposal, real);
  const claimed = ballotsIn(handed).flatMap(({ agent, decision }) => (decision === "accept" ? agent : []));
  if (claimed.length < quorum && NEEDS_QUORUM.includes(lie)) return { handed: real };
  const { id, number } = proposal;
  const cast = ballotsIn(real).map(({ agent, decision }) => ({ agent, decision }));
  ctx.observe(TALLY_FACTS, number, { lie, atUs: ctx.now(), real: cast, claimed });
  record(ctx, "protocol.coordinator_lied", { proposal: id, number, lie, inFavour: acceptsIn(cast) });
  return { lie, handed };
}

interface Agreement {
  readonly group: Group;
  readonly request: ClientRequest;
  /** The result of a correct replica that does not refuse. */
  readonly due: string;
}

/** The f + 1 or more replies that report the same result. */
function* agree(
  ctx: Context,
  session: Session,
  { group, request, due }: Agreement,
): Blocking<readonly Reply[]> {
  const { agents } = session;
  session.beginPhase({ label: AGREEMENT, needed: group.tolerated + 1, unit: "matching replies" });
  let replies: readonly Reply[] = [];
  const reporting = (result: Term): readonly Reply[] => replies.filter((one) => one.result === result);
  for (let askUs = ctx.now(); ;) {
    if (ctx.now() >= askUs) {
      const input = { kind: "request", request } as const;
      post(ctx, session, agents, { kind: "request", body: { type: "pbft", group, client: ctx.self, input } });
      askUs = ctx.now() + ASK_AGAIN_US;
    }
    const answer = yield* session.receive(askUs);
    const tally = tallyReply(group, request, replies, answer?.reply);
    replies = tally.replies;
    const awaited = agents.filter((_, replica) => !replies.some(({ from }) => from === replica));
    session.report(Math.max(0, ...replies.map(({ result }) => reporting(result).length)), awaited);
    // With more than f liars the accepted result can be nonsense. The session then runs into its deadline.
    const result = tally.accepted?.result;
    if (result === due || refusalIn(result) !== undefined) return reporting(result);
  }
}
