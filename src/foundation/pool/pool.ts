/**
 * The pool server and how its slots are used: `withSlot` waits for one, does the work in the caller, and gives it back. A holder
 * that dies loses its slot; one that gives up waiting loses its place.
 */

import { err, type Result } from "#beam/base/index.ts";
import { type Blocking, type Context, isTagged, type Ref, type Term } from "#beam/kernel/index.ts";
import {
  type ChildSpec,
  cast,
  defineServer,
  type From,
  namedServer,
  noreply,
  replyTo,
  type ServerName,
  started,
  tryCall,
} from "#beam/otp/index.ts";
import {
  claimSlot,
  emptyPool,
  type PoolChange,
  type PoolConfig,
  type PoolState,
  returnSlot,
} from "./pool-state.ts";

const POOL = "pool";

export const poolModule = defineServer<PoolState>(POOL, {
  init: (_ctx, config: PoolConfig) => started(emptyPool(config)),
  handleCall(ctx: Context, [, ticket]: readonly ["claim", Ref], from, state) {
    const claim = { ticket, owner: from as unknown as Term, watch: ctx.monitor(from[0]) };
    return noreply(settled(ctx, claimSlot(state, claim)));
  },
  handleCast(ctx: Context, [, ticket]: readonly ["return", Ref], state) {
    const known = [...state.held, ...state.waiting].find((one) => one.ticket === ticket);
    if (known !== undefined) ctx.demonitor(known.watch, { flush: true });
    return noreply(settled(ctx, returnSlot(state, ticket)));
  },
  handleInfo(ctx, message, state) {
    if (!isTagged(message, "DOWN")) return noreply(state);
    const gone = [...state.held, ...state.waiting].find((one) => one.watch === message[1]);
    return noreply(gone === undefined ? state : settled(ctx, returnSlot(state, gone.ticket)));
  },
});

function settled(ctx: Context, { state, granted }: PoolChange): PoolState {
  if (granted !== undefined) replyTo(ctx, granted.owner as unknown as From, granted.slot);
  return state;
}

/** A pool under this local name. */
export function poolChild(name: string, config: PoolConfig): ChildSpec {
  return namedServer(name, config, POOL);
}

/** Does `body` while holding a slot; `err("pool_timeout")` when there was none within the time. */
export function* withSlot<T>(
  ctx: Context,
  pool: ServerName,
  timeoutUs: number,
  body: (slot: number) => Blocking<Result<T, Term>>,
): Blocking<Result<T, Term>> {
  const ticket = ctx.makeRef();
  const slot = yield* tryCall(ctx, pool, ["claim", ticket], timeoutUs);
  if (!slot.ok) {
    // A grant may already be in flight, so any slot that the ticket holds by now is returned too.
    cast(ctx, pool, ["return", ticket]);
    return err(slot.error === "timeout" ? "pool_timeout" : slot.error);
  }
  try {
    return yield* body(slot.value as number);
  } finally {
    // A caller that catches the exception lives on, so the pool's monitor would never free the slot.
    cast(ctx, pool, ["return", ticket]);
  }
}
