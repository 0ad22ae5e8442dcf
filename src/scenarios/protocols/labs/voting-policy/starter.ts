/** A voting policy. This one believes the first agent, whatever it says. */

import {
  address,
  call,
  defineServer,
  defineSolution,
  type LabConfig,
  noreply,
  reply,
  serverChild,
  started,
} from "mabeam-live";

type Decision = "accept" | "reject";
type State = { readonly voters: readonly string[] };

// You will also need these. Import the function from "mabeam-live".
//   yield* tryCall(ctx, server, request, 20_000)   gives { ok: true, value }, or { ok: false } after 20 ms
//   ctx.diskGet(key), ctx.diskPut(key, value)      the disk, which survives a crash
const policy = defineServer<State>("policy", {
  init: (_ctx, { voters }: LabConfig<{ voters: string[] }>) => started({ voters }),

  *handleCall(ctx, [, proposal]: ["decide", number], _from, state) {
    // Your task: ask all the agents, and combine their votes.
    const vote = yield* call(ctx, address("voter", state.voters[0] as string), ["vote", proposal]);
    return reply(vote, state);
  },

  handleCast(_ctx, [, _proposal, _right]: ["outcome", number, Decision], state) {
    // Your task: learn from the right decision.
    return noreply(state);
  },
});

export default defineSolution("voting-policy", {
  modules: [policy],
  start: (config) => serverChild(policy, config),
});
