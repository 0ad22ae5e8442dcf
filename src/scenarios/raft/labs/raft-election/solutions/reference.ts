/** Raft leader election, with one timer that is the heartbeat for a leader and the election timeout otherwise. */

import {
  address,
  type Context,
  cast,
  defineServer,
  defineSolution,
  type LabConfig,
  noreply,
  reply,
  serverChild,
  started,
} from "mabeam-live";

const HEARTBEAT_US = 50_000;

type Durable = { readonly term: number; readonly votedFor: string | null };

type State = Durable & {
  readonly node: string;
  readonly peers: readonly string[];
  readonly role: "follower" | "candidate" | "leader";
  readonly votes: readonly string[];
  /** The number of the latest timer. Messages from earlier ones are ignored. */
  readonly timer: number;
};

type Message = {
  readonly type: "request_vote" | "vote" | "heartbeat" | "outdated";
  readonly term: number;
  readonly from: string;
};

function send(ctx: Context, state: State, to: readonly string[], type: Message["type"]): void {
  for (const peer of to) cast(ctx, address("raft", peer), { type, term: state.term, from: state.node });
}

function resetTimer(ctx: Context, state: State): State {
  const timer = state.timer + 1;
  const delayUs = state.role === "leader" ? HEARTBEAT_US : ctx.drawBetween("election", 150_000, 300_000);
  ctx.sendAfter(delayUs, ctx.self, timer);
  return { ...state, timer };
}

function persist(ctx: Context, state: State, durable: Durable): State {
  ctx.diskPut("raft", durable);
  return { ...state, ...durable };
}

function startElection(ctx: Context, state: State): State {
  const next = persist(ctx, state, { term: state.term + 1, votedFor: state.node });
  send(ctx, next, next.peers, "request_vote");
  return resetTimer(ctx, { ...next, role: "candidate", votes: [next.node] });
}

function lead(ctx: Context, state: State): State {
  send(ctx, state, state.peers, "heartbeat");
  return resetTimer(ctx, { ...state, role: "leader" });
}

function adoptTerm(ctx: Context, state: State, term: number): State {
  const next = persist(ctx, { ...state, role: "follower" }, { term, votedFor: null });
  return state.role === "leader" ? resetTimer(ctx, next) : next;
}

/** Handles a message of the current term. */
function handle(ctx: Context, state: State, { type, from }: Message): State {
  if (type === "heartbeat") return resetTimer(ctx, { ...state, role: "follower" });
  if (type === "request_vote" && (state.votedFor ?? from) === from) {
    const next = persist(ctx, state, { term: state.term, votedFor: from });
    send(ctx, next, [from], "vote");
    return resetTimer(ctx, next);
  }
  if (type === "vote" && state.role === "candidate" && !state.votes.includes(from)) {
    const votes = [...state.votes, from];
    return votes.length * 2 > state.peers.length + 1 ? lead(ctx, state) : { ...state, votes };
  }
  return state;
}

const raft = defineServer<State>("raft", {
  init(ctx, { node, peers }: LabConfig) {
    const durable = (ctx.diskGet("raft") ?? { term: 0, votedFor: null }) as Durable;
    return started(resetTimer(ctx, { ...durable, node, peers, role: "follower", votes: [], timer: 0 }));
  },

  handleCall: (_ctx, _status, _from, state) => reply([state.role, state.term], state),

  handleCast(ctx, message: Message, state) {
    if (message.term < state.term) {
      send(ctx, state, [message.from], "outdated");
      return noreply(state);
    }
    const current = message.term > state.term ? adoptTerm(ctx, state, message.term) : state;
    return noreply(handle(ctx, current, message));
  },

  handleInfo(ctx, timer, state) {
    if (timer !== state.timer) return noreply(state);
    return noreply(state.role === "leader" ? lead(ctx, state) : startElection(ctx, state));
  },
});

export default defineSolution("raft-election", {
  modules: [raft],
  start: (config) => serverChild(raft, config),
});
