/**
 * The service "slo_monitor" on every member node. Twice a second it sends the outcomes that were counted on its node to the
 * evaluators, and evaluates those that it has received. Its health check carries the conditions that the alerts fire on.
 *
 * Invariant: it judges only by messages and by its own node's tables.
 */

import { type Context, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { cast, defineServer, noreply, started } from "#beam/otp/index.ts";
import { openCircuits } from "#foundation/circuit-breaker/index.ts";
import { asService, type Condition, HEALTHY, isDiskRefusing } from "#foundation/service/index.ts";
import { evaluated, NO_OUTCOMES, newTrack, type Track, withReport } from "./burn-rate.ts";
import { type Batch, countHere, merged } from "./node-outcomes.ts";
import { OUTCOME_SAMPLERS, objectivesIn } from "./objective.ts";
import { EVALUATORS, evaluatorsOf, SLO_MONITOR } from "./report.ts";
import { CIRCUIT_OPEN, DISK_REFUSES_WRITES, OBJECTIVE_NO_DATA } from "./rules.ts";
import { observeOutcomes } from "./totals.ts";
import { sampleTraining } from "./training.ts";

const TICK_US = 500_000;

/** Seeded bug: an open circuit is no condition. */
const IGNORES_CIRCUITS = "health_ignores_open_circuit";

export type SloState = {
  /** Counted on this node since the last tick. */
  readonly unsent: Batch;
  readonly tracks: { readonly [objective: string]: Track };
  /** Null while other nodes are the evaluators. Only an evaluator expects reports. */
  readonly evaluatorSinceUs: number | null;
};

function received(ctx: Context, state: SloState, batch: Batch, isCounted = true): SloState {
  const tracks = { ...state.tracks };
  for (const [id, outcomes] of Object.entries(batch)) {
    const track = tracks[id];
    if (track !== undefined) tracks[id] = withReport(track, isCounted ? outcomes : NO_OUTCOMES, ctx.now());
  }
  return { ...state, tracks };
}

function tick(ctx: Context, before: SloState): SloState {
  ctx.sendAfter(TICK_US, ctx.self, "tick");
  const nowUs = ctx.now();
  const samplers = [sampleTraining, ...OUTCOME_SAMPLERS.valuesIn(ctx)];
  const samples = samplers.map((sample) => sample(ctx));
  const sampled = samples.reduce(merged, {});
  countHere(ctx, sampled);
  observeOutcomes(ctx, sampled);
  const batch = samples.reduce(merged, before.unsent);
  const evaluators = evaluatorsOf(ctx);
  for (const node of evaluators)
    if (node !== ctx.node) cast(ctx, { name: SLO_MONITOR, node }, ["batch", batch]);
  const isEvaluator = evaluators.includes(ctx.node);
  const { tracks } = isEvaluator ? received(ctx, before, batch) : before;
  const judged = objectivesIn(ctx).map((one) => [one.id, evaluated(one, tracks[one.id] as Track, nowUs)]);
  return {
    unsent: {},
    tracks: Object.fromEntries(judged),
    evaluatorSinceUs: isEvaluator ? (before.evaluatorSinceUs ?? nowUs) : null,
  };
}

function objectiveConditions(ctx: Context, { tracks, evaluatorSinceUs }: SloState): readonly Condition[] {
  return objectivesIn(ctx).flatMap(({ id, maxSilenceUs }) => {
    const { isBurning, heardUs } = tracks[id] as Track;
    const silentUs = evaluatorSinceUs === null ? 0 : ctx.now() - Math.max(heardUs, evaluatorSinceUs);
    const isSilent = maxSilenceUs !== null && silentUs > maxSilenceUs;
    return [
      ...(isBurning ? [{ rule: id, subject: "cluster", value: 1 }] : []),
      ...(isSilent ? [{ rule: OBJECTIVE_NO_DATA, subject: id, value: 1 }] : []),
    ];
  });
}

function nodeConditions(ctx: Context): readonly Condition[] {
  const circuits = ctx.hasDefect(IGNORES_CIRCUITS) ? [] : openCircuits(ctx);
  return [
    ...circuits.map((name) => ({ rule: CIRCUIT_OPEN, subject: `${ctx.nodeName}:${name}`, value: 1 })),
    ...(isDiskRefusing(ctx) ? [{ rule: DISK_REFUSES_WRITES, subject: ctx.nodeName, value: 1 }] : []),
  ];
}

const server = defineServer<SloState>(SLO_MONITOR, {
  init(ctx) {
    ctx.sendAfter(TICK_US, ctx.self, "tick");
    const tracks = Object.fromEntries(objectivesIn(ctx).map(({ id }) => [id, newTrack(ctx.now())]));
    return started({ unsent: {}, tracks, evaluatorSinceUs: null });
  },
  handleCast(ctx, request: Term, state) {
    if (isTagged(request, "batch")) return noreply(received(ctx, state, request[1] as Batch));
    if (isTagged(request, "count") || isTagged(request, "served")) countHere(ctx, request[1] as Batch);
    // In a partition, clients still report to the usual evaluators. A stand-in sees from its own requests that they are alive.
    if (isTagged(request, "served") && ctx.node >= EVALUATORS && state.evaluatorSinceUs !== null)
      return noreply(received(ctx, state, request[1] as Batch, false));
    if (!isTagged(request, "count")) return noreply(state);
    return noreply({ ...state, unsent: merged(state.unsent, request[1] as Batch) });
  },
  handleInfo: (ctx, message, state) => noreply(message === "tick" ? tick(ctx, state) : state),
});

export const sloMonitorModule: Module = asService<SloState>(server, {
  health: (ctx, state) => ({
    ...HEALTHY,
    conditions: [...objectiveConditions(ctx, state), ...nodeConditions(ctx)],
  }),
});
