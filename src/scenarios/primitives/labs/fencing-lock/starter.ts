/** A lock with fencing tokens. This one has no leases, its token never changes, and its storage accepts every write. */

import { defineServer, defineSolution, type LabConfig, reply, serverChild, started } from "mabeam-live";

type Request =
  "acquire" | "read" | readonly ["release", token: number] | readonly ["write", token: number, value: number];

type State = { readonly leaseUs: number; readonly isHeld: boolean; readonly value: number | null };

// ctx.now() is the monotonic clock in microseconds. ctx.diskPut(key, value) and ctx.diskGet(key) keep data across a crash.
const fencing = defineServer<State>("fencing", {
  init: (_ctx, config: LabConfig<{ lease_ms: number }>) =>
    started({ leaseUs: config.lease_ms * 1000, isHeld: false, value: null }),

  handleCall(_ctx, request: Request, _from, state) {
    // The lock, on n1. Your task: tokens and leases.
    if (request === "acquire")
      return state.isHeld ? reply("busy", state) : reply(["ok", 1], { ...state, isHeld: true });
    if (request !== "read" && request[0] === "release") return reply("ok", { ...state, isHeld: false });

    // The storage, on n2. Your task: refuse outdated tokens.
    if (request === "read") return reply(["ok", state.value], state);
    const [, _token, value] = request;
    return reply("ok", { ...state, value });
  },
});

export default defineSolution("fencing-lock", {
  modules: [fencing],
  start: (config) => serverChild(fencing, config),
});
