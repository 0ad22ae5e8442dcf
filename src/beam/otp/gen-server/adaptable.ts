/**
 * Lets Elixir's adapter stand in front of a supervisor or a registry, whose requests and state have the engine's own layout. It
 * gets the messages of a server that Elixir has started. Of any other server it gets Elixir's calls and, once Elixir runs on the
 * node (`:rex` is registered), unexpected messages and abnormal stops.
 *
 * Invariant: the node's code is asked for the adapter only then, so other runs do not depend on whether Elixir is loaded.
 */

import { type Context, isTagged, type Module, REX, Ref, readTagRef, type Term } from "../../kernel/index.ts";
import { isOrderly } from "../supervisor/child-spec.ts";
import type { AnyCallbacks, ServerCallbacks } from "./gen-server.ts";
import type { From } from "./server-results.ts";

/** The kernel module whose callbacks are an `Adapter`. Its function `apply` calls a function of Elixir with a state. */
export const OTP_ADAPTER = "$otp_adapter";

export interface Adapter {
  /** The callbacks that stand in front of `own`, which are those of the module `kind`. */
  adapt(kind: string, own: AnyCallbacks): Omit<AnyCallbacks, "init">;
}

/** `origin` is what the adapter knows of the start. Only a server that Elixir has started has it. */
export type AdaptableState = { readonly origin?: Term };

/** TypeScript's calls are tagged with a bare alias, and Elixir's with another form of a monitor. */
function languageOf(from: From): "typescript" | "elixir" | undefined {
  const tag: Term = Array.isArray(from) ? from[1] : undefined;
  if (tag instanceof Ref && tag.slot >= 0) return "typescript";
  return (readTagRef(tag)?.slot ?? -1) === -1 ? undefined : "elixir";
}

/** As `defineServer`. */
export function defineAdaptable<S extends AdaptableState>(
  name: string,
  callbacks: ServerCallbacks<S>,
): Module {
  const own = callbacks as AnyCallbacks;
  const pick = (ctx: Context, isAdapted: boolean): Omit<AnyCallbacks, "init"> => {
    const adapter = isAdapted ? (ctx.code.get(OTP_ADAPTER)?.callbacks as Adapter | undefined) : undefined;
    return adapter?.adapt(name, own) ?? own;
  };
  const forMessage = (ctx: Context, state: Term, isUsual: boolean): Omit<AnyCallbacks, "init"> =>
    pick(ctx, (state as S).origin !== undefined || (!isUsual && ctx.whereis(REX) !== undefined));
  const forCaller = (ctx: Context, state: Term, from: From): Omit<AnyCallbacks, "init"> => {
    const language = languageOf(from);
    return language === undefined ? forMessage(ctx, state, false) : pick(ctx, language === "elixir");
  };
  const adaptable: AnyCallbacks = {
    init: own.init,
    handleCall: (ctx, request, from, state) =>
      forCaller(ctx, state, from).handleCall?.(ctx, request, from, state),
    handleCast: (ctx, request, state) =>
      forMessage(ctx, state, isTagged(request, "try_again_restart")).handleCast?.(ctx, request, state),
    handleInfo: (ctx, message, state) =>
      forMessage(ctx, state, isTagged(message, "EXIT") || isTagged(message, "timeout")).handleInfo?.(
        ctx,
        message,
        state,
      ),
    terminate: (ctx, reason, state) =>
      forMessage(ctx, state, isOrderly(reason)).terminate?.(ctx, reason, state),
    noteParentExit: (ctx, message, state) =>
      forMessage(ctx, state, isOrderly((message as readonly Term[])[2])).noteParentExit?.(
        ctx,
        message,
        state,
      ),
    stateView: (ctx, from, state) => forCaller(ctx, state, from).stateView?.(ctx, from, state),
  };
  return { name, callbacks: adaptable };
}
