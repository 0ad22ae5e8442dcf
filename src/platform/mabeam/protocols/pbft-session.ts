/**
 * A Byzantine fault-tolerant decision. The coordinator collects the votes and, as a PBFT client, has the agents agree on
 * them. Each agent tallies the agreed votes itself, and the verdict counts once f + 1 agents report the same one.
 *
 * It takes a PBFT quorum in favour, so that an accepted proposal has a majority of the correct agents whatever f others vote.
 */

import type { Blocking, Context } from "../../../engine/kernel/index.ts";
import {
  createGroup,
  createRequest,
  quorumSize,
  type Reply,
  type Service,
  tallyReply,
} from "../pbft/index.ts";
import { type Ballot, COORDINATOR, post, valuesOf } from "./messages.ts";
import { type Answers, ASK_AGAIN_US, ballotsOf, poll } from "./poll.ts";
import type { Conclusion, Session } from "./session.ts";

export type PbftResult = { readonly protocol: "pbft"; readonly quorum: number; readonly tolerated: number };

type Votes = readonly Pick<Ballot, "agent" | "decision">[];
type Operation = { readonly electors: number; readonly votes: Votes };

export const AGREEMENT = "Agreement";

/** Short enough for a few view changes within a voting deadline. */
const VIEW_TIMEOUT_US = 500_000;

function acceptsIn(votes: Votes): number {
  return votes.filter(({ decision }) => decision === "accept").length;
}

export function verdictByQuorum({ electors, votes }: Operation): Conclusion["verdict"] {
  return acceptsIn(votes) >= quorumSize(electors) ? "accepted" : "rejected";
}

/** The service that the agents replicate. */
export const TALLY: Service = (_state, operation) => {
  const verdict = verdictByQuorum(operation as Operation);
  return { state: verdict, result: verdict };
};

export function* pbft(ctx: Context, session: Session): Blocking<Conclusion<PbftResult>> {
  const { agents } = session;
  const values = valuesOf(session.proposal);
  const group = createGroup({ id: ctx.self.toString(), size: agents.length, viewTimeoutUs: VIEW_TIMEOUT_US });
  const { size, quorum, tolerated } = group;
  const reached = (given: Answers): number => acceptsIn(ballotsOf(given));
  const answers = yield* poll(ctx, session, {
    label: "Vote",
    kinds: ["call for votes", "vote"],
    candidates: () => [values],
    graceAfter: size - tolerated,
    quorum: {
      needed: quorum,
      unit: "in favour",
      reached,
      isSettled: (given) => reached(given) >= quorum || given.size - reached(given) > size - quorum,
    },
  });
  const ballots = ballotsOf(answers);
  const operation: Operation = {
    electors: size,
    votes: ballots.map(({ agent, decision }) => ({ agent, decision })),
  };
  const request = createRequest(COORDINATOR, 1, operation);
  session.beginPhase({ label: AGREEMENT, needed: tolerated + 1, unit: "matching replies" });
  let replies: readonly Reply[] = [];
  for (let askUs = ctx.now(); ; ) {
    if (ctx.now() >= askUs) {
      post(ctx, session, agents, {
        kind: "request",
        body: {
          type: "pbft",
          group,
          client: ctx.self,
          input: { kind: "request", request },
        },
      });
      askUs = ctx.now() + ASK_AGAIN_US;
    }
    const answer = yield* session.receive(askUs);
    const tally = tallyReply(group, request, replies, answer?.reply);
    replies = tally.replies;
    const matching = replies.map(({ result }) => replies.filter((other) => other.result === result).length);
    const awaited = agents.filter((_, replica) => !replies.some(({ from }) => from === replica));
    session.report(Math.max(0, ...matching), awaited);
    // With more than f liars the accepted result can be nonsense. The session then runs into its deadline.
    const verdict = tally.accepted?.result;
    if (verdict === "accepted" || verdict === "rejected")
      return { verdict, values, ballots, result: { protocol: "pbft", quorum, tolerated } };
  }
}
