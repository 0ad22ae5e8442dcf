/** Raft leader election. This server starts elections, but nobody votes yet. */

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

type State = {
  readonly node: string;
  readonly peers: readonly string[];
  readonly role: "follower" | "candidate" | "leader";
  readonly term: number;
  /** The number of the latest timer. Messages from earlier ones are ignored. */
  readonly timer: number;
};

type Message = { readonly type: "request_vote"; readonly term: number; readonly from: string };

function resetTimer(ctx: Context, state: State): State {
  const timer = state.timer + 1;
  // Times are in microseconds.
  ctx.sendAfter(ctx.drawBetween("election", 150_000, 300_000), ctx.self, timer);
  return { ...state, timer };
}

const raft = defineServer<State>("raft", {
  // ctx.diskPut(key, value) and ctx.diskGet(key) keep data across a crash.
  init: (ctx, { node, peers }: LabConfig) =>
    started(resetTimer(ctx, { node, peers, role: "follower", term: 0, timer: 0 })),

  handleCall: (_ctx, _status, _from, state) => reply([state.role, state.term], state),

  handleCast(_ctx, _message: Message, state) {
    // Your task: grant votes, count them, and follow a leader's heartbeats.
    return noreply(state);
  },

  handleInfo(ctx, timer, state) {
    if (timer !== state.timer) return noreply(state);
    const term = state.term + 1;
    for (const peer of state.peers)
      cast(ctx, address("raft", peer), { type: "request_vote", term, from: state.node });
    return noreply(resetTimer(ctx, { ...state, role: "candidate", term }));
  },
});

export default defineSolution("raft-election", {
  modules: [raft],
  start: (config) => serverChild(raft, config),
});
