/**
 * A Raft store that is driven by one periodic tick, and replicates one entry at a time. A new leader appends an empty entry.
 * Reads bypass the log: they wait until a majority has answered a later message (section 8 of the paper).
 */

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

const TICK_US = 50_000;

type Append = readonly ["append", key: string, value: number, client: string, seq: number];
type Request = Append | readonly ["get", key: string];
type Entry = { readonly term: number; readonly append: Append | null };
type Durable = { readonly term: number; readonly vote: string | null; readonly log: readonly Entry[] };
type Progress = { readonly next: number; readonly match: number; readonly round: number };
/** It is answered once `index` is applied and a majority has seen `round`. */
type Caller = {
  readonly from: From;
  readonly request: Request;
  readonly index: number;
  readonly round: number;
};

type Body =
  | { readonly is: "ask"; readonly length: number; readonly lastTerm: number }
  | { readonly is: "grant" }
  | {
      readonly is: "entry";
      readonly after: number;
      readonly afterTerm: number;
      readonly entry: Entry | null;
      readonly commit: number;
      readonly round: number;
    }
  | { readonly is: "ack"; readonly fits: boolean; readonly length: number; readonly round: number };
type Message<Is = Body["is"]> = Body & { readonly is: Is; readonly term: number; readonly from: string };

type State = Durable & {
  readonly node: string;
  readonly peers: readonly string[];
  readonly role: "follower" | "candidate" | "leader";
  readonly deadlineUs: number;
  readonly voters: readonly string[];
  readonly progress: Readonly<Record<string, Progress>>;
  readonly round: number;
  readonly callers: readonly Caller[];
  readonly applied: number;
  readonly lists: Readonly<Record<string, readonly number[]>>;
  readonly seqs: Readonly<Record<string, number>>;
};

const termAt = ({ log }: Durable, index: number): number => log[index - 1]?.term ?? 0;
const deadline = (ctx: Context): number => ctx.now() + ctx.drawBetween("election", 180_000, 400_000);

function save(ctx: Context, state: State, change: Partial<Durable>): State {
  const next = { ...state, ...change };
  ctx.diskPut("durable", { term: next.term, vote: next.vote, log: next.log });
  return next;
}

function send(ctx: Context, { term, node }: State, to: string, body: Body): void {
  cast(ctx, address("store", to), { ...body, term, from: node });
}

function replicate(ctx: Context, state: State, peers: readonly string[]): State {
  for (const peer of peers) {
    const after = (state.progress[peer]?.next ?? 1) - 1;
    const { applied: commit, round } = state;
    const entry = state.log[after] ?? null;
    send(ctx, state, peer, { is: "entry", after, afterTerm: termAt(state, after), entry, commit, round });
  }
  return state;
}

function applyUpTo(state: State, index: number): State {
  let { lists, seqs } = state;
  for (const { append } of state.log.slice(state.applied, index)) {
    if (append === null) continue;
    const [, key, value, client, seq] = append;
    if (seq <= (seqs[client] ?? 0)) continue;
    lists = { ...lists, [key]: [...(lists[key] ?? []), value] };
    seqs = { ...seqs, [client]: seq };
  }
  return { ...state, lists, seqs, applied: Math.max(state.applied, index) };
}

/** The highest value that the leader and enough peers for a majority have reached. */
function ofMajority({ peers, progress }: State, field: "match" | "round"): number {
  return peers.map((peer) => progress[peer]?.[field] ?? 0).sort((a, b) => b - a)[peers.length / 2 - 1] ?? 0;
}

function commitAndAnswer(ctx: Context, before: State): State {
  const stored = ofMajority(before, "match");
  const state = termAt(before, stored) === before.term ? applyUpTo(before, stored) : before;
  const isDue = ({ index, round }: Caller) => index <= state.applied && round <= ofMajority(state, "round");
  for (const { from, request } of state.callers.filter(isDue))
    replyTo(ctx, from, request[0] === "get" ? ["ok", state.lists[request[1]] ?? []] : "ok");
  return { ...state, callers: state.callers.filter((caller) => !isDue(caller)) };
}

function onAsk(ctx: Context, state: State, { from, length, lastTerm }: Message<"ask">): State {
  const ownTerm = termAt(state, state.log.length);
  if (lastTerm < ownTerm || (lastTerm === ownTerm && length < state.log.length)) return state;
  if (state.vote !== null && state.vote !== from) return state;
  const voted = save(ctx, state, { vote: from });
  send(ctx, voted, from, { is: "grant" });
  return { ...voted, deadlineUs: deadline(ctx) };
}

function onGrant(ctx: Context, state: State, { from }: Message<"grant">): State {
  if (state.role !== "candidate" || state.voters.includes(from)) return state;
  const voters = [...state.voters, from];
  if (voters.length * 2 < state.peers.length) return { ...state, voters };
  const next = state.log.length + 1;
  const progress = Object.fromEntries(state.peers.map((peer) => [peer, { next, match: 0, round: 0 }]));
  const logged = save(ctx, state, { log: [...state.log, { term: state.term, append: null }] });
  return replicate(ctx, { ...logged, role: "leader", progress }, state.peers);
}

function onEntry(ctx: Context, before: State, message: Message<"entry">): State {
  const { from, after, afterTerm, entry, commit, round } = message;
  let state: State = { ...before, role: "follower", deadlineUs: deadline(ctx) };
  if (termAt(state, after) !== afterTerm) {
    const conflict = state.log.findIndex(({ term }) => term === termAt(before, after));
    send(ctx, state, from, {
      is: "ack",
      fits: false,
      length: conflict < 0 ? state.log.length : conflict,
      round,
    });
    return state;
  }
  if (entry !== null && termAt(state, after + 1) !== entry.term)
    state = save(ctx, state, { log: [...state.log.slice(0, after), entry] });
  const length = entry === null ? after : after + 1;
  send(ctx, state, from, { is: "ack", fits: true, length, round });
  return applyUpTo(state, Math.min(commit, length));
}

function onAck(ctx: Context, before: State, { from, fits, length, round }: Message<"ack">): State {
  const old = before.progress[from];
  if (before.role !== "leader" || old === undefined) return before;
  const match = fits ? Math.max(old.match, length) : old.match;
  const next = Math.max(match + 1, fits ? old.next : Math.min(old.next, length + 1));
  const progress = { ...before.progress, [from]: { next, match, round: Math.max(old.round, round) } };
  const state = commitAndAnswer(ctx, { ...before, progress });
  return next !== old.next && next <= state.log.length ? replicate(ctx, state, [from]) : state;
}

function onMessage(ctx: Context, before: State, message: Message): State {
  let state = before;
  if (message.term > state.term) {
    for (const { from } of state.callers) replyTo(ctx, from, ["error", "not_leader"]);
    if (state.role === "leader") state = { ...state, deadlineUs: deadline(ctx) };
    state = save(ctx, { ...state, role: "follower", callers: [] }, { term: message.term, vote: null });
  }
  const isCurrent = message.term === state.term;
  if (message.is === "grant") return isCurrent ? onGrant(ctx, state, message) : state;
  if (message.is === "ack") return isCurrent ? onAck(ctx, state, message) : state;
  if (isCurrent) return message.is === "ask" ? onAsk(ctx, state, message) : onEntry(ctx, state, message);
  send(ctx, state, message.from, { is: "ack", fits: false, length: state.log.length, round: 0 });
  return state;
}

function stand(ctx: Context, before: State): State {
  const state = save(ctx, before, { term: before.term + 1, vote: before.node });
  const { length } = state.log;
  for (const peer of state.peers)
    send(ctx, state, peer, { is: "ask", length, lastTerm: termAt(state, length) });
  return { ...state, role: "candidate", voters: [], deadlineUs: deadline(ctx) };
}

function onRequest(ctx: Context, before: State, request: Request, from: From): State {
  const { log, term, peers, progress } = before;
  if (request[0] === "get") {
    const round = before.round + 1;
    const callers = [...before.callers, { from, request, index: log.length, round }];
    return replicate(ctx, { ...before, round, callers }, peers);
  }
  const state = save(ctx, before, { log: [...log, { term, append: request }] });
  const callers = [...state.callers, { from, request, index: state.log.length, round: 0 }];
  const idle = peers.filter((peer) => progress[peer]?.next === state.log.length);
  return replicate(ctx, { ...state, callers }, idle);
}

const store = defineServer<State>("store", {
  init(ctx, { node, peers }: LabConfig) {
    const durable = (ctx.diskGet("durable") as Durable | undefined) ?? { term: 0, vote: null, log: [] };
    ctx.sendAfter(ctx.drawBetween("phase", 1, TICK_US), ctx.self, "tick");
    const volatile = { voters: [], progress: {}, round: 0, callers: [], applied: 0, lists: {}, seqs: {} };
    return started({ ...durable, ...volatile, node, peers, role: "follower", deadlineUs: deadline(ctx) });
  },

  handleCall: (ctx, request: Request, from, state) =>
    state.role === "leader"
      ? noreply(onRequest(ctx, state, request, from))
      : reply(["error", "not_leader"], state),

  handleCast: (ctx, message: Message, state) => noreply(onMessage(ctx, state, message)),

  handleInfo(ctx, _tick, state) {
    ctx.sendAfter(TICK_US, ctx.self, "tick");
    if (state.role === "leader") return noreply(replicate(ctx, state, state.peers));
    return noreply(ctx.now() < state.deadlineUs ? state : stand(ctx, state));
  },
});

export default defineSolution("raft-store", {
  modules: [store],
  start: (config) => serverChild(store, config),
});
