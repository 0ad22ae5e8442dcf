/** Reliable broadcast. This server runs on each of the four nodes. */

import {
  call,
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
//   cast(ctx, address("broadcast", peer), message)   sends to handleCast on another node
//   ctx.sendAfter(100_000, ctx.self, message)        sends to handleInfo in 100 ms
const broadcast = defineServer<State>("broadcast", {
  init: (_ctx, config: LabConfig) => started({ config }),

  *handleCall(ctx, [, message]: ["broadcast", number], _from, state) {
    yield* call(ctx, "inbox", ["deliver", message]);
    // Your task: get the message to every node in state.config.peers.
    return reply("ok", state);
  },

  handleCast(_ctx, _message, state) {
    // Your task: handle what the other nodes send.
    return noreply(state);
  },
});

export default defineSolution("reliable-broadcast", {
  modules: [broadcast],
  start: (config) => serverChild(broadcast, config),
});
