/** At-most-once RPC. This module runs on n1 as the server, and on n2 and n3 as a stub. */

import {
  defineServer,
  defineSolution,
  type LabConfig,
  noreply,
  reply,
  serverChild,
  started,
} from "mabeam-live";

type State = { readonly config: LabConfig };

// You will also need these. Import the functions from "mabeam-live".
//   state.config.node                            this node's name, such as "n2"
//   cast(ctx, address("rpc", "n1"), message)     sends to handleCast on another node
//   yield* call(ctx, server, request)            waits for a reply, in a generator: *handleCast(…) {…}
//   replyTo(ctx, from, answer)                   answers a call later, after noreply(state)
//   ctx.sendAfter(100_000, ctx.self, message)    sends to handleInfo in 100 ms
//   ctx.diskGet(key), ctx.diskPut(key, value)    the disk, which survives a crash
const rpc = defineServer<State>("rpc", {
  init: (_ctx, config: LabConfig) => started({ config }),

  handleCall(_ctx, [, _amount]: ["charge", number], _from, state) {
    // Your task: have the server on n1 book the amount, and answer ["ok", receipt].
    return reply("unknown", state);
  },

  handleCast(_ctx, _message, state) {
    // Your task: handle requests on the server, and their answers on a stub.
    return noreply(state);
  },
});

export default defineSolution("at-most-once-rpc", {
  modules: [rpc],
  start: (config) => serverChild(rpc, config),
});
