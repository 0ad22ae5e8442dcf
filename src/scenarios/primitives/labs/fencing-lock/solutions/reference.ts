/** A lease lock with fencing tokens, and a storage server that checks them. */

import {
  type Context,
  defineServer,
  defineSolution,
  type LabConfig,
  reply,
  serverChild,
  started,
} from "mabeam-live";

type Request =
  "acquire" | "read" | readonly ["release", token: number] | readonly ["write", token: number, value: number];

type Stored = { readonly token: number; readonly value: number | null };
type State = {
  readonly leaseUs: number;
  readonly token: number;
  readonly freeAtUs: number;
  readonly stored: Stored;
};

function acquire(ctx: Context, state: State) {
  if (ctx.now() < state.freeAtUs) return reply("busy", state);
  const token = state.token + 1;
  ctx.diskPut("token", token);
  return reply(["ok", token], { ...state, token, freeAtUs: ctx.now() + state.leaseUs });
}

function write(ctx: Context, state: State, stored: Stored) {
  if (stored.token < state.stored.token) return reply("stale", state);
  ctx.diskPut("stored", stored);
  return reply("ok", { ...state, stored });
}

const fencing = defineServer<State>("fencing", {
  init(ctx, config: LabConfig<{ lease_ms: number }>) {
    const leaseUs = config.lease_ms * 1000;
    const token = (ctx.diskGet("token") ?? 0) as number;
    const stored = (ctx.diskGet("stored") ?? { token: 0, value: null }) as Stored;
    // A lease may have been granted just before a crash.
    return started({ leaseUs, token, stored, freeAtUs: ctx.now() + leaseUs });
  },

  handleCall(ctx, request: Request, _from, state) {
    if (request === "acquire") return acquire(ctx, state);
    if (request === "read") return reply(["ok", state.stored.value], state);
    if (request[0] === "write") return write(ctx, state, { token: request[1], value: request[2] });
    return reply("ok", request[1] === state.token ? { ...state, freeAtUs: ctx.now() } : state);
  },
});

export default defineSolution("fencing-lock", {
  modules: [fencing],
  start: (config) => serverChild(fencing, config),
});
