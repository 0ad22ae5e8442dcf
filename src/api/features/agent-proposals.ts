/** The process that waits for the outcome of an agent's proposal, because the agent's callbacks cannot wait. */

import type { Context, Module, Pid, Term } from "#beam/kernel/index.ts";
import { proposeVariableChange } from "../proposals.ts";
import { FOR_BEHAVIOUR } from "./agent-hooks.ts";

export const AGENT_PROPOSALS = "agent_proposals";

export const agentProposalsModule: Module = {
  name: AGENT_PROPOSALS,
  functions: {
    *propose(ctx: Context, agent: Pid, variable: string, proposed: Term) {
      const outcome = yield* proposeVariableChange(ctx, variable, proposed);
      const [value, reason] = outcome.ok ? [outcome.value.value, null] : [proposed, outcome.error.message];
      // The agent traps exits, and would otherwise get an EXIT message too.
      ctx.unlink(agent);
      ctx.send(agent, [FOR_BEHAVIOUR, ["decided", { variable, value, isAccepted: outcome.ok, reason }]]);
      return undefined;
    },
  },
};
