/**
 * Placeholder processes: a debt without a supervised form. Each stands for a fact that the roster and the placement already
 * hold as data, so with its flag on it is not spawned, and those that exist end.
 */

import type { Context, Module, Term } from "#beam/kernel/index.ts";
import type { ServerCallbacks } from "#beam/otp/index.ts";
import { isFlagOff, subscribeToFlags } from "#foundation/feature-flags/index.ts";
import { defineHelper, RUN, spawnBare } from "#foundation/spawn-sites/index.ts";
import type { AgentState, PlatformAgentSpec } from "../../agents/agent-state.ts";

const ASSIGNMENT = "assignment_placeholder";
const REGISTRATION = "registration_placeholder";
const STOP = "stop_placeholder";

const REGISTRATION_US = 30_000_000;

type Placeholder = { readonly name: string | null };

function hold(ctx: Context, kind: string, name: string | null): void {
  if (isFlagOff(ctx, `no_${kind}`)) spawnBare(ctx, kind, { name });
}

export const PLACEHOLDER_MODULES: readonly Module[] = [ASSIGNMENT, REGISTRATION, STOP].map((kind) =>
  defineHelper<Placeholder>(kind, (ctx, message, state) => {
    if (message === RUN) {
      subscribeToFlags(ctx);
      if (state.name !== null && ctx.whereis(state.name) === undefined) ctx.register(state.name, ctx.self);
      if (kind === REGISTRATION) ctx.sendAfter(REGISTRATION_US, ctx.self, "expired");
    }
    return message !== "expired" && isFlagOff(ctx, `no_${kind}`) ? state : undefined;
  }),
);

/** The agent's module, which also spawns the placeholders when it starts and stops. */
export function withPlaceholders(agent: Module): Module {
  const inner = agent.callbacks as ServerCallbacks<AgentState>;
  const callbacks: ServerCallbacks<AgentState> = {
    ...inner,
    init(ctx, spec: PlatformAgentSpec) {
      const name = `${spec.id}_registration`;
      hold(ctx, ASSIGNMENT, null);
      if (ctx.whereis(name) === undefined) hold(ctx, REGISTRATION, name);
      return inner.init(ctx, spec as never);
    },
    terminate(ctx, reason: Term, state) {
      if (reason === "shutdown") hold(ctx, STOP, `${state.spec.id}_stopped`);
      return inner.terminate?.(ctx, reason, state);
    },
  };
  return { ...agent, callbacks };
}
