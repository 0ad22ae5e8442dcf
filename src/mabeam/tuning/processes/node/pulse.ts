/** Ten times a second, each node sends the coordinator its counts of requests, and the coordinator runs the fast loop on them. */

import type { Context } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { seriesHere } from "#foundation/telemetry/index.ts";
import { outcomesHere } from "../../../platform/slo/node-outcomes.ts";
import { variableOf } from "../../../variables/index.ts";
import { NEW_MONITOR, watchPulses } from "../../control/index.ts";
import { isGuardOn } from "../../live/index.ts";
import { eventsIn, listRequestSlos } from "../../measure/index.ts";
import {
  isSearchOn,
  type LiveStudy,
  type LoopView,
  loopOf,
  PULSE_US,
  type Pulse,
  TUNING_BUGS,
} from "../../model/index.ts";
import { type Coordinating, revised, submit } from "./coordinator.ts";
import { tellCoordinator } from "./view.ts";
import { outcomesBetween } from "./windows.ts";

/** A node's totals at its last pulse, one for each study that has pulses. */
export type Counts = { readonly atUs: number; readonly totals: readonly Pulse[] };

/** The studies that name their load. With `tuning=off` there are none. */
export function listPulsedStudies(ctx: Context): readonly LiveStudy[] {
  return isSearchOn(ctx) ? loopOf(ctx).studies.filter(({ load }) => load !== null) : [];
}

/** Answers are the events of a duration that the study watches. Without one, they are the events of the SLOs. */
function countTotals(ctx: Context, study: LiveStudy): Pulse {
  const loop = loopOf(ctx);
  const own = loop.interests.filter(({ studies }) => studies.includes(study.id));
  const timed = [{ goal: study.objective, unitUs: study.unitUs }, ...own].find(
    ({ unitUs }) => unitUs !== null,
  );
  const [series, all] = [seriesHere(ctx), outcomesHere(ctx)];
  const outcomes = Object.fromEntries(
    listRequestSlos(loop).flatMap(({ id }) => (all[id] ? [[id, all[id]]] : [])),
  );
  const durations = series.flatMap(
    ({ metric, histogram }) => (metric === timed?.goal.metric.id && histogram) || [],
  );
  return {
    node: ctx.node,
    outcomes,
    arrived: sumBy(series, ({ metric, value, histogram }) =>
      metric === study.load?.metric.id ? (histogram?.count ?? value) : 0,
    ),
    answered: timed
      ? sumBy(durations, ({ count }) => count)
      : Math.max(0, ...Object.values(outcomes).map(eventsIn)),
    waitedUs: sumBy(durations, ({ sum }) => sum) * (timed?.unitUs ?? 0),
  };
}

/** Nothing is sent after a pause, whose counts would look like a surge, nor after a restart of the telemetry, which counts from 0. */
export function sendPulse(ctx: Context, view: LoopView, before: Counts | null): Counts {
  const totals = listPulsedStudies(ctx).map((study) => countTotals(ctx, study));
  const pulses = totals.map((total, at): Pulse => {
    const old = before?.totals[at] ?? total;
    return {
      node: ctx.node,
      outcomes: outcomesBetween(old.outcomes, total.outcomes),
      arrived: total.arrived - old.arrived,
      answered: total.answered - old.answered,
      waitedUs: Math.round(total.waitedUs - old.waitedUs),
    };
  });
  const isRegular = before !== null && ctx.now() - before.atUs < 2 * PULSE_US;
  if (isRegular && pulses.every(({ arrived, answered }) => arrived >= 0 && answered >= 0))
    tellCoordinator(ctx, view, ["pulses", pulses]);
  return { atUs: ctx.now(), totals };
}

export function runFastLoop<S extends Coordinating>(ctx: Context, before: S): S {
  const { view, coordinator } = before;
  const common = {
    view,
    slos: listRequestSlos(loopOf(ctx)),
    nowUs: ctx.systemTimeUs(),
    isGuardOn: isGuardOn(ctx),
    ignoresBound: ctx.hasDefect(TUNING_BUGS.ignoresBound),
  };
  let state = before;
  const monitors = listPulsedStudies(ctx).map((study, at) => {
    if (study.variables.some(({ spec }) => variableOf(view, spec.name) === undefined)) return NEW_MONITOR;
    const fresh = coordinator.pulses.flatMap((own) => own[at] ?? []);
    const { monitor, action, note } = watchPulses(
      { ...common, study },
      coordinator.monitors[at] ?? NEW_MONITOR,
      fresh,
    );
    state = submit(ctx, submit(ctx, state, `action:${study.id}`, action), `note:${study.id}`, note);
    return monitor;
  });
  return revised(state, { monitors, pulses: [] });
}
