/** At-most-once RPC: stubs retry under a unique id, and the server keeps each id's answer on disk. */

import {
  address,
  type Context,
  call,
  cast,
  defineServer,
  defineSolution,
  type From,
  type LabConfig,
  noreply,
  replyTo,
  serverChild,
  started,
  type Term,
} from "mabeam-live";

const RETRY_US = 100_000;

type Request = readonly ["request", id: string, stub: string, amount: number];
type Answer = readonly ["answer", id: string, answer: Term];

const server = defineServer<null>("rpc_server", {
  init: () => started(null),

  *handleCast(ctx, [, id, stub, amount]: Request) {
    if (ctx.diskGet(id) === undefined) {
      // A crash before the receipt is stored must not lead to a second booking.
      ctx.diskPut(id, "unknown");
      const receipt = yield* call(ctx, "ledger", ["charge", amount]);
      ctx.diskPut(id, ["ok", receipt]);
    }
    cast(ctx, address("rpc", stub), ["answer", id, ctx.diskGet(id)]);
    return noreply(null);
  },
});

type Stub = {
  readonly node: string;
  readonly boot: number;
  readonly sequence: number;
  readonly waiting: Readonly<Record<string, From>>;
};

function transmit(ctx: Context, request: Request): void {
  cast(ctx, address("rpc", "n1"), request);
  ctx.sendAfter(RETRY_US, ctx.self, request);
}

const stub = defineServer<Stub>("rpc_stub", {
  init(ctx, { node }: LabConfig) {
    const boot = ((ctx.diskGet("boot") as number | undefined) ?? 0) + 1;
    ctx.diskPut("boot", boot);
    return started({ node, boot, sequence: 0, waiting: {} });
  },

  handleCall(ctx, [, amount]: ["charge", number], from, state) {
    const id = `${state.node}/${state.boot}/${state.sequence}`;
    transmit(ctx, ["request", id, state.node, amount]);
    return noreply({ ...state, sequence: state.sequence + 1, waiting: { ...state.waiting, [id]: from } });
  },

  handleCast(ctx, [, id, answer]: Answer, state) {
    const { [id]: from, ...waiting } = state.waiting;
    if (from !== undefined) replyTo(ctx, from, answer);
    return noreply({ ...state, waiting });
  },

  handleInfo(ctx, request: Request, state) {
    if (request[1] in state.waiting) transmit(ctx, request);
    return noreply(state);
  },
});

export default defineSolution("at-most-once-rpc", {
  modules: [server, stub],
  start: (config) => serverChild(config.node === "n1" ? server : stub, config, { name: "rpc" }),
});
