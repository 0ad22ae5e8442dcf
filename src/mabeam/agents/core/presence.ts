/**
 * An agent's entry in its node's process registry: its name, capabilities and incarnation.
 *
 * The agent registers during its own start, and only the registry's monitor removes the entry. An entry that was lost with the
 * registry's tables is recreated.
 *
 * On a node without a registry, agents skip registration.
 */

import { ok } from "#beam/base/index.ts";
import type { Blocking, Context, Module, Pid } from "#beam/kernel/index.ts";
import { taskStart } from "#beam/otp/index.ts";
import { lookupNow, PROCESS_REGISTRY, type Registration, register } from "#foundation/registry/index.ts";
import { shouldBypass } from "#foundation/service/index.ts";
import type { AgentSpec } from "./agent-spec.ts";
import type { LearnerState } from "./learner-state.ts";

/** Namespace of the agents' names. */
export const AGENT_NAMES = "agents";

const CLERK = "agent_clerk";

type Entry = { readonly spec: AgentSpec; readonly incarnation: number; readonly pid: Pid };

/** Registers the agent. The error names the current holder. An unresponsive registry does not prevent the start. */
export function* enrol(ctx: Context, spec: AgentSpec, incarnation: number) {
  if (ctx.whereis(PROCESS_REGISTRY) === undefined || shouldBypass(ctx, PROCESS_REGISTRY))
    return ok("registered");
  return yield* register(ctx, registrationOf({ spec, incarnation, pid: ctx.self }));
}

/** Registers the agent again if its entry is gone. It does not block, because a helper process calls the registry. */
export function stayEnrolled(ctx: Context, { spec, incarnation }: LearnerState): void {
  if (ctx.whereis(PROCESS_REGISTRY) === undefined || isEnrolled(ctx, spec.id)) return;
  if (shouldBypass(ctx, PROCESS_REGISTRY)) return;
  const entry: Entry = { spec, incarnation, pid: ctx.self };
  taskStart(ctx, [CLERK, "enrol", [entry]], { link: true, label: `${spec.id} enrols` });
}

/** True unless the agent of this node is known to be away. */
export function isEnrolled(ctx: Context, agent: string): boolean {
  return ctx.whereis(PROCESS_REGISTRY) === undefined || lookupNow(ctx, AGENT_NAMES, agent) !== undefined;
}

function registrationOf({ spec, incarnation, pid }: Entry): Registration {
  const { id, capabilities } = spec;
  return { namespace: AGENT_NAMES, key: id, pid, metadata: { capabilities, incarnation } };
}

/** A helper process that calls the registry for an agent, so that the agent never blocks. */
export const clerkModule: Module = {
  name: CLERK,
  functions: {
    *enrol(ctx: Context, entry: Entry): Blocking<void> {
      yield* register(ctx, registrationOf(entry));
    },
  },
};
