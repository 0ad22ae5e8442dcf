/** A CRDT counter. One replica runs on each of the three nodes. */

import {
  defineServer,
  defineSolution,
  type LabConfig,
  noreply,
  reply,
  serverChild,
  started,
} from "mabeam-live";

type State = { readonly config: LabConfig; readonly count: number };

// You will also need these. Import the functions from "mabeam-live".
//   cast(ctx, address("counter", peer), message)   sends to handleCast on another node
//   ctx.sendAfter(100_000, ctx.self, message)      sends to handleInfo in 100 ms
//   ctx.diskGet(key), ctx.diskPut(key, value)      the disk, which survives a crash
const counter = defineServer<State>("counter", {
  init: (_ctx, config: LabConfig) => started({ config, count: 0 }),

  handleCall(_ctx, request: "value" | ["add", number], _from, state) {
    if (request === "value") return reply(state.count, state);
    // Your task: the replicas in state.config.peers never hear of this addition.
    return reply("ok", { ...state, count: state.count + request[1] });
  },

  handleCast(_ctx, _message, state) {
    // Your task: merge what another replica sends.
    return noreply(state);
  },
});

export default defineSolution("crdt-counter", {
  modules: [counter],
  start: (config) => serverChild(counter, config),
});
