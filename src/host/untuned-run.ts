/**
 * The run on the screen once more, with `tuning=off`: the same seed, parameters and inputs. It keeps the curves of its
 * objectives, so it only ever goes forward, and starts again when an input changes its past.
 */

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
      const untuned = { ...spec, parameters: { ...spec.parameters, tuning: "off" } };
      const run = await openSpec(untuned, this.#loadResource, { checks: false, isLean: true });
      if (!run.ok) return run;
      this.#open = { spec, run: run.value, curves: new Map(), seconds: [], totals: [], wholeRun: new Map() };
    }
    const { run, curves, seconds, totals, wholeRun } = this.#open as Followed;
    const { world } = run;
    while (world.nowUs + STEP_US <= untilUs) {
      run.advance(world.nowUs + STEP_US, Number.POSITIVE_INFINITY);
      wholeRun.set(world.nowUs, { quantiles: record(run, curves), goals: readGoalLevels(world.nodes) });
      const atS = world.nowUs / 1_000_000;
      if (Number.isInteger(atS)) totals.push({ atS, totals: readOutcomeTotals(world.nodes) });
      const second = Number.isInteger(atS) && readNewestSecond(world);
      if (second) seconds.push(second);
      if (!hasTime()) break;
    }
    const untilS = untilUs / 1_000_000;
    const isRecent = (atS: number): boolean => atS <= untilS && atS >= untilS - REPLIED_S;
    const clients = seconds.filter(({ atS }) => isRecent(atS));
    const outcomes = totals.filter(({ atS }) => atS <= untilS).slice(-COMPARED_SECONDS);
    const recent = Array.from(curves, ([id, curve]) => [id, [...curve].filter(([atS]) => isRecent(atS))]);
    const isThere = world.nowUs + STEP_US > untilUs;
    const { [SCORE_CURVE]: score = [], ...objectives } = Object.fromEntries(recent);
    const atUs = Math.min(world.nowUs, untilUs);
    const { quantiles = {}, goals = [] } = wholeRun.get(atUs - (atUs % STEP_US)) ?? {};
    return { ok: true, value: { atUs, isThere, score, clients, outcomes, objectives, quantiles, goals } };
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
    if (!isSamePast || !isPlain) return false;
    for (const input of added) world.schedule(input);
    open.spec = spec;
    return true;
  }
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
