/** A key-value store on Raft. Reads go through the log like appends, and the state machine drops repeated appends. */

import {
  address,
  type Context,
  cast,
  defineServer,
  defineSolution,
  type From,
  type LabConfig,
  noreply,
  reply,
  replyTo,
  serverChild,
  started,
} from "mabeam-live";

const HEARTBEAT_US = 50_000;

type Request =
  | readonly ["get", key: string]
  | readonly ["append", key: string, value: number, client: string, seq: number];
type Entry = { readonly term: number; readonly request: Request };
type ByName<Value> = { readonly [name: string]: Value };

/** Indexes count from 1, as in the paper: entry `i` is `log[i - 1]`. */
type Durable = { readonly term: number; readonly votedFor: string | null; readonly log: readonly Entry[] };

type State = Durable & {
  readonly node: string;
  readonly peers: readonly string[];
  readonly role: "follower" | "candidate" | "leader";
  readonly votes: readonly string[];
  /** The number of the latest timer. Messages from earlier ones are ignored. */
  readonly timer: number;
  /** The index up to which entries are committed and applied. */
  readonly commit: number;
  readonly nextIndex: ByName<number>;
  readonly matchIndex: ByName<number>;
  /** The callers of this leader, by the index of their entry. */
  readonly waiting: ByName<From>;
  readonly lists: ByName<readonly number[]>;
  readonly lastSeq: ByName<number>;
};

type AppendEntries = {
  type: "append_entries";
  prevIndex: number;
  prevTerm: number;
  entries: readonly Entry[];
  commit: number;
};
type Body =
  | { type: "request_vote"; lastIndex: number; lastTerm: number }
  | { type: "vote" | "outdated" }
  | AppendEntries
  | { type: "accepted" | "rejected"; index: number };
type Message = Body & { term: number; from: string };

function send(ctx: Context, state: State, to: string, body: Body): void {
  cast(ctx, address("store", to), { ...body, term: state.term, from: state.node });
}

function resetTimer(ctx: Context, state: State): State {
  const timer = state.timer + 1;
  const delayUs = state.role === "leader" ? HEARTBEAT_US : ctx.drawBetween("election", 150_000, 300_000);
  ctx.sendAfter(delayUs, ctx.self, timer);
  return { ...state, timer };
}

function persist(ctx: Context, state: State): State {
  ctx.diskPut("raft", { term: state.term, votedFor: state.votedFor, log: state.log });
  return state;
}

function termAt(state: State, index: number): number {
  return state.log[index - 1]?.term ?? 0;
}

function isMajority(state: State, count: number): boolean {
  return count * 2 > state.peers.length + 1;
}

function startElection(ctx: Context, state: State): State {
  const next = persist(ctx, { ...state, term: state.term + 1, votedFor: state.node });
  const lastIndex = next.log.length;
  for (const peer of next.peers)
    send(ctx, next, peer, { type: "request_vote", lastIndex, lastTerm: termAt(next, lastIndex) });
  return resetTimer(ctx, { ...next, role: "candidate", votes: [next.node] });
}

function adoptTerm(ctx: Context, state: State, term: number): State {
  const next = persist(ctx, { ...state, role: "follower", term, votedFor: null, waiting: {} });
  return state.role === "leader" ? resetTimer(ctx, next) : next;
}

function isUpToDate(state: State, lastIndex: number, lastTerm: number): boolean {
  const ownTerm = termAt(state, state.log.length);
  return lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex >= state.log.length);
}

function countVote(ctx: Context, state: State, voter: string): State {
  if (state.role !== "candidate" || state.votes.includes(voter)) return state;
  const votes = [...state.votes, voter];
  if (!isMajority(state, votes.length)) return { ...state, votes };
  const nextIndex = Object.fromEntries(state.peers.map((peer) => [peer, state.log.length + 1]));
  return replicate(ctx, { ...state, role: "leader", nextIndex, matchIndex: {} });
}

function sendEntries(ctx: Context, state: State, peer: string): void {
  const prevIndex = (state.nextIndex[peer] ?? 1) - 1;
  const prevTerm = termAt(state, prevIndex);
  const entries = state.log.slice(prevIndex);
  send(ctx, state, peer, { type: "append_entries", prevIndex, prevTerm, entries, commit: state.commit });
}

function replicate(ctx: Context, state: State): State {
  for (const peer of state.peers) sendEntries(ctx, state, peer);
  return resetTimer(ctx, state);
}

function appendEntries(ctx: Context, state: State, leader: string, message: AppendEntries): State {
  const { prevIndex, prevTerm, entries } = message;
  if (termAt(state, prevIndex) !== prevTerm) {
    // Committed entries match the leader's, so it can resume after them.
    send(ctx, state, leader, { type: "rejected", index: state.commit });
    return state;
  }
  // A late message whose entries are all known must not shorten the log.
  const isKnown = entries.every((entry, i) => termAt(state, prevIndex + i + 1) === entry.term);
  const next = isKnown
    ? state
    : persist(ctx, { ...state, log: [...state.log.slice(0, prevIndex), ...entries] });
  const index = prevIndex + entries.length;
  send(ctx, next, leader, { type: "accepted", index });
  return commitUpTo(ctx, next, Math.min(message.commit, index));
}

function countCopy(ctx: Context, state: State, peer: string, index: number): State {
  if (index <= (state.matchIndex[peer] ?? 0)) return state;
  const matchIndex = { ...state.matchIndex, [peer]: index };
  const next = { ...state, matchIndex, nextIndex: { ...state.nextIndex, [peer]: index + 1 } };
  const copies = 1 + Object.values(matchIndex).filter((match) => match >= index).length;
  return isMajority(next, copies) && termAt(next, index) === next.term ? commitUpTo(ctx, next, index) : next;
}

function commitUpTo(ctx: Context, state: State, index: number): State {
  return state.log.slice(state.commit, index).reduce((next, entry) => apply(ctx, next, entry.request), state);
}

function apply(ctx: Context, state: State, request: Request): State {
  const commit = state.commit + 1;
  const { [commit]: caller, ...waiting } = state.waiting;
  const list = state.lists[request[1]] ?? [];
  if (caller !== undefined) replyTo(ctx, caller, request[0] === "get" ? ["ok", list] : "ok");
  const next = { ...state, commit, waiting };
  if (request[0] === "get") return next;
  const [, key, value, client, seq] = request;
  if (seq <= (state.lastSeq[client] ?? 0)) return next;
  return {
    ...next,
    lists: { ...state.lists, [key]: [...list, value] },
    lastSeq: { ...state.lastSeq, [client]: seq },
  };
}

/** Handles a message of the current term. */
function handle(ctx: Context, state: State, message: Message): State {
  const { from } = message;
  switch (message.type) {
    case "request_vote": {
      if ((state.votedFor ?? from) !== from) return state;
      if (!isUpToDate(state, message.lastIndex, message.lastTerm)) return state;
      const next = persist(ctx, { ...state, votedFor: from });
      send(ctx, next, from, { type: "vote" });
      return resetTimer(ctx, next);
    }
    case "vote":
      return countVote(ctx, state, from);
    case "append_entries":
      return appendEntries(ctx, resetTimer(ctx, { ...state, role: "follower" }), from, message);
    case "accepted":
      return state.role === "leader" ? countCopy(ctx, state, from, message.index) : state;
    case "rejected": {
      // Resending on a repeated rejection would multiply the messages.
      if (state.role !== "leader" || message.index + 1 >= (state.nextIndex[from] ?? 1)) return state;
      const next = { ...state, nextIndex: { ...state.nextIndex, [from]: message.index + 1 } };
      sendEntries(ctx, next, from);
      return next;
    }
    case "outdated":
      return state;
  }
}

const store = defineServer<State>("store", {
  init(ctx, { node, peers }: LabConfig) {
    const durable = (ctx.diskGet("raft") ?? { term: 0, votedFor: null, log: [] }) as Durable;
    const volatile = { votes: [], timer: 0, commit: 0, nextIndex: {}, matchIndex: {}, waiting: {} };
    return started(
      resetTimer(ctx, { ...durable, ...volatile, node, peers, role: "follower", lists: {}, lastSeq: {} }),
    );
  },

  handleCall(ctx, request: Request, from, state) {
    if (state.role !== "leader") return reply(["error", "not_leader"], state);
    const log = [...state.log, { term: state.term, request }];
    const waiting = { ...state.waiting, [log.length]: from };
    return noreply(replicate(ctx, persist(ctx, { ...state, log, waiting })));
  },

  handleCast(ctx, message: Message, state) {
    if (message.term < state.term) {
      send(ctx, state, message.from, { type: "outdated" });
      return noreply(state);
    }
    const current = message.term > state.term ? adoptTerm(ctx, state, message.term) : state;
    return noreply(handle(ctx, current, message));
  },

  handleInfo(ctx, timer, state) {
    if (timer !== state.timer) return noreply(state);
    return noreply(state.role === "leader" ? replicate(ctx, state) : startElection(ctx, state));
  },
});

export default defineSolution("raft-store", {
  modules: [store],
  start: (config) => serverChild(store, config),
});
