/** A key-value store on Raft. The state machine is here; bring your election from the previous lab and add the log. */

import {
  defineServer,
  defineSolution,
  type LabConfig,
  noreply,
  reply,
  serverChild,
  started,
  type Term,
} from "mabeam-live";

type Request =
  | readonly ["get", key: string]
  | readonly ["append", key: string, value: number, client: string, seq: number];
type Lists = { readonly [key: string]: readonly number[] };

type State = {
  readonly node: string;
  readonly peers: readonly string[];
  readonly role: "follower" | "candidate" | "leader";
  readonly lists: Lists;
};

/** The state machine: gives the reply to a request, and the next lists. */
function apply(lists: Lists, request: Request): [Term, Lists] {
  const list = lists[request[1]] ?? [];
  if (request[0] === "get") return [["ok", list], lists];
  // Your task: a client may send the same append several times.
  const [, key, value] = request;
  return ["ok", { ...lists, [key]: [...list, value] }];
}

const store = defineServer<State>("store", {
  // ctx.diskPut(key, value) and ctx.diskGet(key) keep data across a crash.
  init: (_ctx, { node, peers }: LabConfig) => started({ node, peers, role: "follower", lists: {} }),

  handleCall(_ctx, request: Request, _from, state) {
    if (state.role !== "leader") return reply(["error", "not_leader"], state);
    // Your task: put the request in the log and return noreply(state). Once it is committed, apply it and answer with
    // replyTo(ctx, from, result).
    const [result, lists] = apply(state.lists, request);
    return reply(result, { ...state, lists });
  },

  // Your task: messages from peers, sent with cast(ctx, address("store", peer), message).
  handleCast: (_ctx, _message, state) => noreply(state),

  // Your task: the election timeout and the heartbeat.
  handleInfo: (_ctx, _message, state) => noreply(state),
});

export default defineSolution("raft-store", {
  modules: [store],
  start: (config) => serverChild(store, config),
});
