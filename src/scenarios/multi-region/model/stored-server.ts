/** A server with a periodic tick whose state is on disk, so that a restart loses at most one tick of its measurements. */

import {
  type Context,
  getDoubleWritten,
  isDamaged,
  isTagged,
  type Module,
  type Node,
  putDoubleWritten,
  type Ref,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { mayWrite } from "#foundation/service/index.ts";
import { readServerState } from "#mabeam/platform/index.ts";

const TICK_US = 200_000;

interface Behaviour<S> {
  readonly initial: S;
  tick(ctx: Context, state: S): S;
  handle(ctx: Context, message: Term, state: S): S;
  /** The tag of a message that is acknowledged, so that its effect cannot wait for the next tick to be stored. */
  readonly storesAfter?: string;
}

type Ticking<S> = { readonly data: S; readonly timer: Ref };

export function defineStoredServer<S extends Term>(name: string, behaviour: Behaviour<S>): Module {
  const armed = (ctx: Context, data: S): Ticking<S> => ({
    data,
    timer: ctx.startTimer(TICK_US, ctx.self, "tick"),
  });
  return defineServer<Ticking<S>>(name, {
    init: (ctx) => started(armed(ctx, (getDoubleWritten(ctx, name) as S | undefined) ?? behaviour.initial)),
    handleInfo(ctx, message, { data, timer }) {
      if (!isTagged(message, "timeout") || message[1] !== timer) {
        const { storesAfter } = behaviour;
        const isStored = storesAfter !== undefined && isTagged(message, storesAfter);
        if (isStored && !mayWrite(ctx)) return noreply({ timer, data });
        const handled = behaviour.handle(ctx, message, data);
        if (isStored) putDoubleWritten(ctx, name, handled);
        return noreply({ timer, data: handled });
      }
      if (!mayWrite(ctx)) return noreply(armed(ctx, data));
      const next = behaviour.tick(ctx, data);
      putDoubleWritten(ctx, name, next);
      return noreply(armed(ctx, next));
    },
  });
}

/** For observers. While the server is down, what it stored last. */
export function readStored<S>(node: Node | undefined, name: string): S | undefined {
  const stored = node?.disk.get(name);
  return (
    readServerState<Ticking<S>>(node, name)?.data ??
    (isDamaged(stored) ? undefined : (stored as S | undefined))
  );
}
