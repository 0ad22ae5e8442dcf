/** Suspension is part of the replicated roster, so it outlasts a restart or a move of the agent. */

import type { Blocking, Context } from "../../../engine/kernel/index.ts";
import { cast } from "../../../engine/otp/index.ts";
import { AGENT_DIRECTORY } from "../../mabeam/agents/index.ts";
import { type AgentAway, VARIABLES } from "../../mabeam/coordination/index.ts";
import { hotCall } from "../calls/hot-call.ts";
import type { AgentState } from "./agent-state.ts";
import { publishAsAgent } from "./publish.ts";
import type { Member } from "./roster.ts";
import { READ_STATUS } from "./roster-server.ts";

export function* refreshStatus(ctx: Context, state: AgentState): Blocking<AgentState> {
  const desired = yield* hotCall(ctx, READ_STATUS, state.spec.id);
  return desired.ok ? followRoster(ctx, state, desired.value) : state;
}

export function followRoster(
  ctx: Context,
  state: AgentState,
  desired: Member["desired"] | undefined,
): AgentState {
  if (desired !== (state.isSuspended ? "running" : "suspended")) return state;
  const { id: agent } = state.spec;
  const isSuspended = desired === "suspended";
  const away: AgentAway = { agent, incarnation: state.incarnation, isAway: isSuspended };
  cast(ctx, VARIABLES, ["away", away]);
  cast(ctx, AGENT_DIRECTORY, ["move", agent, isSuspended ? "suspend" : "resume"]);
  const type = isSuspended ? "agent.suspended" : "agent.resumed";
  return publishAsAgent(ctx, { ...state, isSuspended }, type, {});
}
