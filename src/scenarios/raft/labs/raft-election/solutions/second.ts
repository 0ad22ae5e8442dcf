/**
 * Leader election as pure transitions, driven by one periodic tick. A candidate repeats its request to those who have not
 * granted it, and a leader steps down when no majority answers.
 */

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

const TICK_US = 20_000;
const TICKS_PER_ROUND = 3;

type Kind = "ask" | "grant" | "beat" | "ack";
type Message = readonly [kind: Kind, term: number, from: string];
type Durable = { readonly term: number; readonly vote: string | null };

type State = Durable & {
  readonly node: string;
  readonly peers: readonly string[];
  readonly role: "follower" | "candidate" | "leader";
  /** The peers that have granted a candidate's request, or answered a leader since its last timeout. */
  readonly supporters: readonly string[];
  readonly ticks: number;
  readonly patience: number;
};

type Step = readonly [State, ...(readonly [to: string, kind: Kind])[]];

const hasMajority = ({ supporters, peers }: State): boolean => (supporters.length + 1) * 2 > peers.length + 1;

function round(state: State): Step {
  if (state.role === "leader") return [state, ...state.peers.map((peer) => [peer, "beat"] as const)];
  const undecided = state.peers.filter((peer) => !state.supporters.includes(peer));
  return state.role === "candidate" ? [state, ...undecided.map((peer) => [peer, "ask"] as const)] : [state];
}

function onTick(before: State, patience: number): Step {
  const ticks = before.ticks + 1;
  if (ticks < before.patience)
    return ticks % TICKS_PER_ROUND === 0 ? round({ ...before, ticks }) : [{ ...before, ticks }];
  const state: State = { ...before, ticks: 0, patience, supporters: [] };
  if (before.role === "leader") return round(hasMajority(before) ? state : { ...state, role: "follower" });
  return round({ ...state, role: "candidate", term: state.term + 1, vote: state.node });
}

function onMessage(before: State, [kind, term, from]: Message): Step {
  const state: State = term > before.term ? { ...before, term, vote: null, role: "follower" } : before;
  if (term < state.term) return kind === "beat" || kind === "ask" ? [state, [from, "ack"]] : [state];
  if (kind === "beat") return [{ ...state, role: "follower", ticks: 0 }, [from, "ack"]];
  if (kind === "ask")
    return (state.vote ?? from) === from ? [{ ...state, vote: from, ticks: 0 }, [from, "grant"]] : [state];
  if (state.role !== (kind === "grant" ? "candidate" : "leader")) return [state];
  const supported = { ...state, supporters: [...state.supporters.filter((peer) => peer !== from), from] };
  if (kind === "ack" || !hasMajority(supported)) return [supported];
  return round({ ...supported, role: "leader", ticks: 0 });
}

function carryOut(ctx: Context, before: State, [state, ...messages]: Step): State {
  const { term, vote } = state;
  if (term !== before.term || vote !== before.vote) ctx.diskPut("durable", { term, vote });
  for (const [to, kind] of messages) cast(ctx, address("raft", to), [kind, term, state.node]);
  return state;
}

const drawPatience = (ctx: Context): number => ctx.drawBetween("patience", 10, 22);

const raft = defineServer<State>("raft", {
  init(ctx, { node, peers }: LabConfig) {
    const durable = (ctx.diskGet("durable") as Durable | undefined) ?? { term: 0, vote: null };
    ctx.sendAfter(ctx.drawBetween("phase", 1, TICK_US), ctx.self, "tick");
    const patience = drawPatience(ctx);
    return started({ ...durable, node, peers, role: "follower", supporters: [], ticks: 0, patience });
  },

  handleCall: (_ctx, _status, _from, state) => reply([state.role, state.term], state),

  handleCast: (ctx, message: Message, state) => noreply(carryOut(ctx, state, onMessage(state, message))),

  handleInfo(ctx, _tick, state) {
    ctx.sendAfter(TICK_US, ctx.self, "tick");
    return noreply(carryOut(ctx, state, onTick(state, drawPatience(ctx))));
  },
});

export default defineSolution("raft-election", {
  modules: [raft],
  start: (config) => serverChild(raft, config),
});
