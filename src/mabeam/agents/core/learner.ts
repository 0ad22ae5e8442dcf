/**
 * How an agent starts, and how it switches to new versions of the variables. The gen_server is `../agent.ts`.
 *
 * Invariants
 * - The agent trains only with versions it has applied; applied versions never go back.
 * - What it has learnt is in the agent state store after every task, so its process may die at any time.
 * - It is in the process registry of its node from before it is ready until it ends.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Blocking, Context, Term } from "#beam/kernel/index.ts";
import { call, cast } from "#beam/otp/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { type AgentJoin, type AppliedValue, VARIABLES } from "../../coordination/index.ts";
import { KEEPS_OLD_VERSION } from "../../variables/index.ts";
import { AGENT_DIRECTORY } from "./agent-directory.ts";
import type { AgentSpec } from "./agent-spec.ts";
import { AGENT_STATES, type Restored, type SavedAgent, saveAgent } from "./agent-states.ts";
import type { LearnerState } from "./learner-state.ts";
import { enrol } from "./presence.ts";
import { postponed } from "./trials.ts";

/** The name of the agent's module. */
export const LEARNER = "learner";

interface Entered {
  readonly incarnation: number;
  /** What this node's store has of the agent. */
  readonly restored: Restored | undefined;
}

/** First half of an agent's start: enters the directory and the registry, and loads the saved state. */
export function* enter(ctx: Context, spec: AgentSpec): Blocking<Result<Entered, Term>> {
  ctx.trapExit(true);
  const incarnation = (yield* call(ctx, AGENT_DIRECTORY, ["enter", spec, ctx.self])) as number | null;
  if (incarnation === null) return err("disk_refused");
  const enrolled = yield* enrol(ctx, spec, incarnation);
  if (!enrolled.ok && enrolled.error[0] === "already_registered") return err(enrolled.error as Term);
  const restored = (yield* call(ctx, AGENT_STATES, ["load", spec.id])) as Restored | undefined;
  return ok({ incarnation, restored });
}

/** Second half: joins the variables server and starts the task timer. */
export function joinCluster(ctx: Context, spec: AgentSpec, learnt: SavedAgent): LearnerState {
  const { id: agent, weight, config } = spec;
  const { incarnation } = learnt;
  const applied = Object.fromEntries(
    Object.values(learnt.applied).map(({ variable, version }) => [variable, version]),
  );
  const join: AgentJoin = { agent, incarnation, weight, pid: ctx.self, applied };
  cast(ctx, VARIABLES, ["join", join]);
  cast(ctx, AGENT_DIRECTORY, ["running", agent, ctx.self]);
  // Agents begin at different moments, so that they do not all want the scheduler at once.
  ctx.startTimer(ctx.drawBetween(`agent:${agent}`, 1, config.taskEveryUs), ctx.self, "task");
  const state: LearnerState = {
    spec,
    incarnation,
    learnt,
    isSuspended: false,
    isHeld: false,
    training: null,
    gossip: null,
    votes: [],
    trials: { factor: 0, failures: 0, dueTask: 0 },
  };
  return postponed(ctx, state, state.trials);
}

/** Switches to the versions atomically and acknowledges them. Versions that are not newer are only acknowledged again. */
export function applyVersions<S extends LearnerState>(
  ctx: Context,
  state: S,
  values: readonly AppliedValue[],
): S {
  const { spec, incarnation, learnt } = state;
  const { id: agent } = spec;
  const isKept = (version: number): boolean => version > 1 && ctx.hasDefect(KEEPS_OLD_VERSION);
  const applied = { ...learnt.applied };
  let hasSwitched = false;
  for (const value of values) {
    const { variable, version, token } = value;
    if (version <= (applied[variable]?.version ?? 0) || isKept(version)) continue;
    applied[variable] = value;
    hasSwitched = true;
    record(ctx, "agent.applied", { agent, variable, version, value: value.value, token });
  }
  const versions = Object.fromEntries(values.map(({ variable, version }) => [variable, version]));
  cast(ctx, VARIABLES, ["applied", { agent, incarnation, versions }]);
  if (!hasSwitched) return state;
  const next = { ...learnt, incarnation, applied };
  // The save is durable, so that a node crash after the sync does not take the agent back to older tokens.
  saveAgent(ctx, next, true);
  // The search starts afresh from the new version, after the agent has trained with it for a while.
  return postponed(ctx, { ...state, learnt: next }, { ...state.trials, failures: 0 });
}
