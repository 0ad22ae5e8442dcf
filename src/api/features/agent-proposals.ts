/** The process that waits for the outcome of an agent's proposal, because the agent's callbacks cannot wait. */

import { err } from "../../engine/base/index.ts";
import { type Context, type Module, type Pid, receiveWithin, type Term } from "../../engine/kernel/index.ts";
import type { VariableValue } from "../../platform/mabeam/variables/index.ts";
import { FEATURE_VARIABLES, isInRange } from "../../platform/tuning/model/index.ts";
import { proposeVariableChange, REFUSAL_US } from "../proposals.ts";
import { FOR_BEHAVIOUR } from "./agent-hooks.ts";

export const AGENT_PROPOSALS = "agent_proposals";

/** A number outside the variable's range in the parameter `ranges` becomes the nearer end. Another such value is refused. */
function* proposeWithinRange(
  ctx: Context,
  variable: string,
  proposed: Term,
): ReturnType<typeof proposeVariableChange<Term>> {
  const range = FEATURE_VARIABLES.valuesIn(ctx).find(({ spec }) => spec.name === variable)?.range;
  if (range === undefined) return yield* proposeVariableChange(ctx, variable, proposed);
  const { start, min = start, max = start, choices } = range;
  const isNumber = typeof proposed === "number" && typeof start === "number" && choices === undefined;
  const value = isNumber ? Math.max(Number(min), Math.min(Number(max), proposed)) : proposed;
  if (isInRange(range, value as VariableValue)) return yield* proposeVariableChange(ctx, variable, value);
  yield* receiveWithin(REFUSAL_US, () => false);
  return err({
    type: "not_permitted",
    message: `the parameter ranges does not allow this value of ${variable}`,
  });
}

export const agentProposalsModule: Module = {
  name: AGENT_PROPOSALS,
  functions: {
    *propose(ctx: Context, agent: Pid, variable: string, proposed: Term) {
      const outcome = yield* proposeWithinRange(ctx, variable, proposed);
      const [value, reason] = outcome.ok ? [outcome.value.value, null] : [proposed, outcome.error.message];
      // The agent traps exits, and would otherwise get an EXIT message too.
      ctx.unlink(agent);
      ctx.send(agent, [FOR_BEHAVIOUR, ["decided", { variable, value, isAccepted: outcome.ok, reason }]]);
      return undefined;
    },
  },
};
