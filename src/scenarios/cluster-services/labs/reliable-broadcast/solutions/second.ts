/**
 * Lazy reliable broadcast: a node relays the messages of another only once it has lost the connection to it.
 * Each peer has an outbox, which is sent as one batch until the peer acknowledges it.
 */

import {
  address,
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

type News = { readonly origin: string; readonly message: number };
type Batch = readonly ["batch" | "received", from: string, news: readonly News[]];
type State = {
  readonly delivered: readonly News[];
  readonly suspected: readonly string[];
  readonly outboxes: { readonly [peer: string]: readonly News[] };
};

const TICK_US = 120_000;

const lacks = (list: readonly News[], { message }: News): boolean =>
  !list.some((other) => other.message === message);

function enqueue(state: State, news: readonly News[]): State {
  const outboxes = Object.entries(state.outboxes).map(([peer, outbox]) => [peer, [...outbox, ...news]]);
  return { ...state, outboxes: Object.fromEntries(outboxes) };
}

function* deliver(ctx: Context, state: State, news: readonly News[]) {
  for (const { message } of news) yield* call(ctx, "inbox", ["deliver", message]);
  return { ...state, delivered: [...state.delivered, ...news] };
}

const broadcast = defineServer<State>("broadcast", {
  init(ctx, { peers }: LabConfig) {
    ctx.monitorNodes(true);
    ctx.sendAfter(TICK_US, ctx.self, ["tick"]);
    const outboxes = Object.fromEntries(peers.map((peer) => [peer, []]));
    return started({ delivered: [], suspected: [], outboxes });
  },

  *handleCall(ctx, [, message]: ["broadcast", number], _from, state) {
    const news = [{ origin: ctx.nodeName, message }];
    return reply("ok", enqueue(yield* deliver(ctx, state, news), news));
  },

  *handleCast(ctx, [tag, from, news]: Batch, state) {
    if (tag === "received") {
      const outbox = (state.outboxes[from] ?? []).filter((one) => lacks(news, one));
      return noreply({ ...state, outboxes: { ...state.outboxes, [from]: outbox } });
    }
    const fresh = news.filter((one) => lacks(state.delivered, one));
    cast(ctx, address("broadcast", from), ["received", ctx.nodeName, news]);
    const orphans = fresh.filter(({ origin }) => state.suspected.includes(origin));
    return noreply(enqueue(yield* deliver(ctx, state, fresh), orphans));
  },

  handleInfo(ctx, [tag, node]: [string, string], state) {
    if (tag === "tick") {
      ctx.sendAfter(TICK_US, ctx.self, ["tick"]);
      for (const [peer, outbox] of Object.entries(state.outboxes))
        if (outbox.length > 0) cast(ctx, address("broadcast", peer), ["batch", ctx.nodeName, outbox]);
      return noreply(state);
    }
    if (tag !== "nodedown" || state.suspected.includes(node)) return noreply(state);
    // The node may only be cut off, so its outbox stays.
    const orphans = state.delivered.filter(({ origin }) => origin === node);
    return noreply(enqueue({ ...state, suspected: [...state.suspected, node] }, orphans));
  },
});

export default defineSolution("reliable-broadcast", {
  modules: [broadcast],
  start: (config) => serverChild(broadcast, config),
});
