/**
 * A specialist: an agent that trains only on its own groups of rows, and shares its model only while sharing is on.
 *
 * It also trains a second model that it never shares, with the same rows, settings and number of steps. That model is the
 * baseline "alone". It costs no virtual time.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { getDataset, initialModelOf, optionsOf, type Plain } from "#mabeam/agents/core/index.ts";
import { type AgentRole, type AgentState, roleState } from "#mabeam/platform/index.ts";
import {
  type BatchCursor,
  evaluate,
  type PackedModel,
  startBatches,
  trainSteps,
} from "#ml/learning/index.ts";
import { KEEPS_SHARING, SHARING } from "./names.ts";
import { specialityName } from "./specialities.ts";

type Specialist = {
  /**
   * The model that is never shared, and its position in the agent's training rows. The platform's control model cannot serve
   * as the baseline, because it is averaged too.
   */
  readonly alone: { readonly model: Plain<PackedModel>; readonly cursor: Plain<BatchCursor> };
  /** Whether sharing was on at the end of the last task. */
  readonly isSharing: boolean;
};

/** What the agent keeps from its last validation. */
type Validated = {
  /** The validated weights. The current ones lean towards the agent's own classes after each task, and back after each averaging. */
  readonly model: Plain<PackedModel>;
  readonly aloneAccuracy: number;
};

export const SPECIALIST = roleState<Validated, Specialist>("specialist");

function isSharing(ctx: Context): boolean {
  const condition = ctx.condition(SHARING);
  return ctx.hasDefect(KEEPS_SHARING) ? condition !== undefined : condition === true;
}

export function specialistRole(specialityCount: number): AgentRole {
  return {
    onStart: (ctx, agent) => specialise(ctx, agent, specialityName(agent.spec.index % specialityCount)),
    mayShare: isSharing,
    afterValidation(ctx, agent) {
      const { learnt, spec } = agent;
      const alone = SPECIALIST.saved(learnt)?.alone.model;
      if (alone === undefined) return agent;
      const aloneAccuracy = evaluate(alone, getDataset(ctx, spec.config.heldOut)).accuracy;
      return SPECIALIST.withLive(agent, { model: learnt.model, aloneAccuracy });
    },
    afterTask(ctx, agent) {
      const before = SPECIALIST.saved(agent.learnt);
      if (before === undefined) return agent;
      const after = { alone: trainAlone(ctx, agent, before.alone), isSharing: isSharing(ctx) };
      if (after.isSharing !== before.isSharing)
        record(ctx, after.isSharing ? "specialist.started_sharing" : "specialist.stopped_sharing", {
          agent: agent.spec.id,
        });
      return SPECIALIST.withSaved(agent, after);
    },
  };
}

/** Restricts the agent to its own rows. The platform's trials and votes use the same dataset, so they see no other rows either. */
function specialise(ctx: Context, agent: AgentState, dataset: string): AgentState {
  const { spec, learnt } = agent;
  const placed = { ...agent, spec: { ...spec, config: { ...spec.config, dataset } } };
  if (SPECIALIST.saved(learnt) !== undefined) return placed;
  const source = createPrng("first pass", ctx.draw(`agent:${spec.id}`));
  const cursor = startBatches(getDataset(ctx, dataset).rows, source);
  return SPECIALIST.withSaved(
    { ...placed, learnt: { ...learnt, cursor, control: { ...learnt.control, cursor } } },
    { alone: { model: initialModelOf(spec.config), cursor }, isSharing: false },
  );
}

function trainAlone(ctx: Context, agent: AgentState, alone: Specialist["alone"]): Specialist["alone"] {
  const { id, config } = agent.spec;
  const options = optionsOf(agent);
  if (options === undefined || config.stepsPerTask === 0) return alone;
  const { model, cursor } = trainSteps(
    alone.model,
    getDataset(ctx, config.dataset),
    { ...options, steps: config.stepsPerTask, cursor: alone.cursor },
    createPrng("task", ctx.draw(`alone:${id}`)),
  );
  return { model, cursor };
}
