/** A state-based PN-counter: two growing totals for each node, gossiped and merged by their maximum. */

import {
  address,
  cast,
  defineServer,
  defineSolution,
  type LabConfig,
  noreply,
  reply,
  serverChild,
  started,
} from "mabeam-live";

const GOSSIP_US = 100_000;

/** By node, what it has added and what it has subtracted. */
type Totals = Readonly<Record<string, readonly [added: number, subtracted: number]>>;
type State = { readonly config: LabConfig; readonly totals: Totals };

function add(totals: Totals, node: string, amount: number): Totals {
  const [added, subtracted] = totals[node] ?? [0, 0];
  return { ...totals, [node]: amount >= 0 ? [added + amount, subtracted] : [added, subtracted - amount] };
}

function merge(ours: Totals, theirs: Totals): Totals {
  const merged = { ...ours };
  for (const [node, their] of Object.entries(theirs)) {
    const our = ours[node] ?? their;
    merged[node] = [Math.max(our[0], their[0]), Math.max(our[1], their[1])];
  }
  return merged;
}

function countOf(totals: Totals): number {
  return Object.values(totals).reduce((count, [added, subtracted]) => count + added - subtracted, 0);
}

const counter = defineServer<State>("counter", {
  init(ctx, config: LabConfig) {
    ctx.sendAfter(GOSSIP_US, ctx.self, "gossip");
    return started({ config, totals: (ctx.diskGet("totals") as Totals | undefined) ?? {} });
  },

  handleCall(ctx, request: "value" | ["add", number], _from, state) {
    if (request === "value") return reply(countOf(state.totals), state);
    const totals = add(state.totals, state.config.node, request[1]);
    ctx.diskPut("totals", totals);
    return reply("ok", { ...state, totals });
  },

  handleCast(_ctx, theirs: Totals, state) {
    return noreply({ ...state, totals: merge(state.totals, theirs) });
  },

  handleInfo(ctx, _gossip: "gossip", state) {
    for (const peer of state.config.peers) cast(ctx, address("counter", peer), state.totals);
    ctx.sendAfter(GOSSIP_US, ctx.self, "gossip");
    return noreply(state);
  },
});

export default defineSolution("crdt-counter", {
  modules: [counter],
  start: (config) => serverChild(counter, config),
});
