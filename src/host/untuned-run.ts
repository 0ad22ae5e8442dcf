/**
 * The run on the screen once more, with `tuning=off`: the same seed, parameters and inputs. It keeps the curves of its
 * objectives, so it only ever goes forward, and starts again when an input changes its past. For a user's own team, the same
 * service with the built-in tuner runs in step with it.
 */

import { differentiate, listCounters, readCounterTotal } from "../analysis/cluster/counters.ts";
import { readNewestSecond } from "../analysis/cluster/traffic.ts";
import type { Run } from "../analysis/run/run.ts";
import { COMPARED_SECONDS, type TimedTotals } from "../analysis/tuning/objective-costs.ts";
import { needsConsole } from "../engine/world/console.ts";
import {
  measureAgreed,
  readAccuracy,
  readGoalLevels,
  readObjectiveSeries,
  readOutcomeTotals,
  readTeam,
  readWholeRunQuantile,
} from "../platform/cluster/index.ts";
import type { RunSpec, UntunedCurves } from "./compare-protocol.ts";
import { type LoadResource, openSpec } from "./open-spec.ts";
import type { Reply } from "./protocol.ts";

/** As long as a node's window. */
const STEP_US = 500_000;
/** As long as a run keeps its samples. */
const REPLIED_S = 1_200;
/** No variable has this name. */
const SCORE_CURVE = "";

interface Followed {
  spec: RunSpec;
  readonly run: Run;
  readonly curves: Map<string, Map<number, number>>;
  readonly seconds: UntunedCurves["clients"][number][];
  /** It is dropped if it fails. */
  builtIn: Pick<Followed, "run" | "seconds"> | undefined;
  /** The totals of each counter, by time. */
  readonly counters: Map<string, Map<number, number>>;
  readonly totals: TimedTotals[];
  /** By time. */
  readonly wholeRun: Map<number, Pick<UntunedCurves, "quantiles" | "goals">>;
}

export class UntunedRun {
  readonly #loadResource: LoadResource;
  #open: Followed | undefined;

  constructor(loadResource: LoadResource) {
    this.#loadResource = loadResource;
  }

  /** Advances towards `untilUs` while `hasTime`. `spec` is that of the run with tuning. */
  async follow(spec: RunSpec, untilUs: number, hasTime: () => boolean): Promise<Reply<UntunedCurves>> {
    if (!this.#takeInputs(spec)) {
      this.#open = undefined;
      const opened = await openFollowed(spec, this.#loadResource);
      if (!opened.ok) return opened;
      this.#open = opened.value;
    }
    const open = this.#open as Followed;
    const { run, curves, seconds, counters, totals, wholeRun } = open;
    const { world } = run;
    while (world.nowUs + STEP_US <= untilUs) {
      run.advance(world.nowUs + STEP_US, Number.POSITIVE_INFINITY);
      wholeRun.set(world.nowUs, { quantiles: record(run, curves), goals: readGoalLevels(world.nodes) });
      const atS = world.nowUs / 1_000_000;
      advanceBuiltIn(open);
      if (Number.isInteger(atS)) {
        totals.push({ atS, totals: readOutcomeTotals(world.nodes) });
        for (const one of [{ run, seconds }, open.builtIn]) {
          const second = one && readNewestSecond(one.run.world);
          if (second) one.seconds.push(second);
        }
        for (const chart of listCounters(world))
          counters.set(
            chart.id,
            (counters.get(chart.id) ?? new Map()).set(atS, readCounterTotal(chart, world)),
          );
      }
      if (!hasTime()) break;
    }
    const untilS = untilUs / 1_000_000;
    const isRecent = (atS: number): boolean => atS <= untilS && atS >= untilS - REPLIED_S;
    const clients = seconds.filter(({ atS }) => isRecent(atS));
    const outcomes = totals.filter(({ atS }) => atS <= untilS).slice(-COMPARED_SECONDS);
    const rates = Array.from(counters, ([id, curve]) => [id, differentiate([...curve])] as const);
    const recent = [...curves, ...rates].map(([id, curve]) => [
      id,
      [...curve].filter(([atS]) => isRecent(atS)),
    ]);
    const rival = open.builtIn && { builtInClients: open.builtIn.seconds.filter(({ atS }) => isRecent(atS)) };
    const isThere = world.nowUs + STEP_US > untilUs;
    const { [SCORE_CURVE]: score = [], ...objectives } = Object.fromEntries(recent);
    const atUs = Math.min(world.nowUs, untilUs);
    const { quantiles = {}, goals = [] } = wholeRun.get(atUs - (atUs % STEP_US)) ?? {};
    return {
      ok: true,
      value: { atUs, isThere, score, clients, outcomes, objectives, quantiles, goals, ...rival },
    };
  }

  /** Whether the open run can go on as `spec`, which may add inputs that are still to come. */
  #takeInputs(spec: RunSpec): boolean {
    const open = this.#open;
    if (open === undefined) return false;
    const known = open.spec.inputs.length;
    const added = spec.inputs.slice(known);
    const { world } = open.run;
    const isSamePast =
      JSON.stringify({ ...spec, inputs: spec.inputs.slice(0, known) }) === JSON.stringify(open.spec);
    const lastUs = Math.max(world.nowUs + 1, ...open.spec.inputs.map(({ atUs }) => atUs));
    // A console line needs its code loaded, which opening does.
    const isPlain = added.every(({ atUs }) => atUs >= lastUs) && !needsConsole(added);
    const rival = open.builtIn?.run.world;
    // The run with the built-in tuner lacks the team's own actions, and opening skips them.
    const isKnown = added.every(({ action }) => !rival || rival.actions.find(action.kind));
    if (!isSamePast || !isPlain || !isKnown) return false;
    for (const input of added) rival?.schedule(input);
    for (const input of added) world.schedule(input);
    open.spec = spec;
    return true;
  }
}

/** A service that asks for the team, as with `listAgents(ctx, kind)`, throws in the run that lacks it. */
function advanceBuiltIn(open: Followed): void {
  try {
    open.builtIn?.run.advance(open.run.world.nowUs, Number.POSITIVE_INFINITY);
  } catch {
    open.builtIn = undefined;
  }
}

async function openFollowed(spec: RunSpec, loadResource: LoadResource): Promise<Reply<Followed>> {
  const how = { checks: false, isLean: true };
  const run = await openSpec(
    { ...spec, parameters: { ...spec.parameters, tuning: "off" } },
    loadResource,
    how,
  );
  if (!run.ok) return run;
  const rival =
    run.value.world.scenario.withBuiltInTuner &&
    (await openSpec({ ...spec, hasBuiltInTuner: true }, loadResource, how));
  if (rival?.ok === false) return rival;
  const builtIn = rival && { run: rival.value, seconds: [] };
  const empty = { curves: new Map(), seconds: [], counters: new Map(), totals: [], wholeRun: new Map() };
  return { ok: true, value: { spec, run: run.value, builtIn, ...empty } };
}

/** Adds the present to the curves, and returns the quantiles so far. */
function record(
  { world: { nodes, nowUs } }: Run,
  curves: Map<string, Map<number, number>>,
): UntunedCurves["quantiles"] {
  const quantiles: Record<string, number> = {};
  const put = (id: string, atS: number, value: number | undefined): void => {
    if (value !== undefined) curves.set(id, (curves.get(id) ?? new Map()).set(atS, value));
  };
  const nowS = nowUs / 1_000_000;
  put(SCORE_CURVE, nowS, readAccuracy(nodes).accuracy?.mean);
  for (const name of Object.keys(readTeam(nodes).variables)) {
    const objective = readObjectiveSeries(nodes, name);
    if (objective?.id !== name) continue;
    // Nobody calls a measure while tuning is off.
    if (objective.source === "measure") put(name, nowS, measureAgreed(nodes, name, nowUs));
    else for (const [atS, value] of objective.current) put(name, atS, value);
    const quantile = readWholeRunQuantile(nodes, name);
    if (quantile !== undefined) quantiles[name] = quantile;
  }
  return quantiles;
}
