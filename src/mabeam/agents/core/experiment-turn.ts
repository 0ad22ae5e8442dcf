/**
 * Mutual exclusion for experiments: one agent per node tries a new value of a variable at a time, so that trials do not take all
 * schedulers from training. The lock ("turn") is a name in the process registry.
 *
 * A small process linked to the agent acquires the name and exits when the experiment is over. So the agent never blocks, and
 * killing it releases the turn.
 *
 * A hung or failing registry does not stop the search. The holder then looks the turn up in the registry's
 * cached tables, which needs no call, and excludes others with a local name.
 *
 * On a node without a registry, agents experiment without taking turns.
 */

import {
  type Blocking,
  type Context,
  type Module,
  type Pid,
  receive,
  type Term,
} from "#beam/kernel/index.ts";
import { taskStart } from "#beam/otp/index.ts";
import { lookupNow, PROCESS_REGISTRY, register } from "#foundation/registry/index.ts";
import { countOnNode, shouldBypass } from "#foundation/service/index.ts";

/** Namespace of the turns; the key is the variable. */
export const EXPERIMENTS = "experiments";

/** Node counter of the turns that were taken without the registry. */
export const FALLBACK_TURNS = "fallback_turns";

/** The module, and the local name of a holder that the registry does not know of. */
const TURN = "experiment_turn";

/** Seeded bug: without the registry nobody gets a turn, so the search stops. */
const NO_FALLBACK = "search_needs_registry";

type Claim = { readonly agent: string; readonly variable: string; readonly pid: Pid };

/** Asks for the turn: `["trial", "granted", holder]` or `["trial", "refused"]` comes later. False: no registry, no turns. */
export function askForTurn(ctx: Context, agent: string, variable: string): boolean {
  if (ctx.whereis(PROCESS_REGISTRY) === undefined) return false;
  const claim: Claim = { agent, variable, pid: ctx.self };
  taskStart(ctx, [TURN, "hold", [claim]], { link: true, label: `${agent} experiments` });
  return true;
}

/** Gives the turn back. */
export function endTurn(ctx: Context, holder: Term): void {
  ctx.send(holder as Pid, "over");
}

function* claimTurn(ctx: Context, { agent, variable }: Claim): Blocking<boolean> {
  if (!shouldBypass(ctx, PROCESS_REGISTRY)) {
    const claimed = yield* register(ctx, { namespace: EXPERIMENTS, key: variable, metadata: { agent } });
    if (claimed.ok) return ctx.whereis(TURN) === undefined;
    if (claimed.error[0] !== "unavailable") return false;
  }
  if (ctx.hasDefect(NO_FALLBACK)) return false;
  if (ctx.whereis(TURN) !== undefined || lookupNow(ctx, EXPERIMENTS, variable) !== undefined) return false;
  ctx.register(TURN, ctx.self);
  countOnNode(ctx, FALLBACK_TURNS);
  return true;
}

/** The holder of a turn; list it in a scenario's code. */
export const experimentTurnModule: Module = {
  name: TURN,
  functions: {
    *hold(ctx: Context, claim: Claim): Blocking<void> {
      const isGranted = yield* claimTurn(ctx, claim);
      ctx.send(claim.pid, isGranted ? ["trial", "granted", ctx.self] : ["trial", "refused"]);
      if (isGranted) yield* receive((message) => message === "over");
    },
  },
};
