/** Eager reliable broadcast: each node sends every message that it has to each peer, until the peer acknowledges it. */

import {
  address,
  type Blocking,
  type Context,
  call,
  cast,
  defineServer,
  defineSolution,
  type LabConfig,
  noreply,
  reply,
  serverChild,
  started,
} from "mabeam-live";

const RESEND_US = 100_000;

type State = {
  readonly config: LabConfig;
  readonly delivered: readonly number[];
  /** By peer, the messages that it has acknowledged. */
  readonly acked: Readonly<Record<string, readonly number[]>>;
};
type Packet = readonly [kind: "data" | "ack", peer: string, messages: readonly number[]];

function* deliver(ctx: Context, messages: readonly number[], state: State): Blocking<State> {
  const fresh = messages.filter((message) => !state.delivered.includes(message));
  for (const message of fresh) yield* call(ctx, "inbox", ["deliver", message]);
  return { ...state, delivered: [...state.delivered, ...fresh] };
}

const broadcast = defineServer<State>("broadcast", {
  init(ctx, config: LabConfig) {
    ctx.sendAfter(RESEND_US, ctx.self, "send");
    return started({ config, delivered: [], acked: {} });
  },

  *handleCall(ctx, [, message]: ["broadcast", number], _from, state) {
    return reply("ok", yield* deliver(ctx, [message], state));
  },

  *handleCast(ctx, [kind, peer, messages]: Packet, state) {
    if (kind === "ack") {
      const acked = [...new Set([...(state.acked[peer] ?? []), ...messages])];
      return noreply({ ...state, acked: { ...state.acked, [peer]: acked } });
    }
    cast(ctx, address("broadcast", peer), ["ack", state.config.node, messages]);
    return noreply(yield* deliver(ctx, messages, state));
  },

  handleInfo(ctx, _send: "send", state) {
    for (const peer of state.config.peers) {
      const unacked = state.delivered.filter((message) => !state.acked[peer]?.includes(message));
      if (unacked.length > 0) cast(ctx, address("broadcast", peer), ["data", state.config.node, unacked]);
    }
    ctx.sendAfter(RESEND_US, ctx.self, "send");
    return noreply(state);
  },
});

export default defineSolution("reliable-broadcast", {
  modules: [broadcast],
  start: (config) => serverChild(broadcast, config),
});
