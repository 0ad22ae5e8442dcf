/** The coordinator's part in edition 2's live trials: it chooses the nodes, writes their windows to the log, and notices when conditions change. */

import { createPrng } from "../../../engine/base/index.ts";
import type { Context } from "../../../engine/kernel/index.ts";
import { median, shuffledIndices, sumBy } from "../../../engine/numeric/index.ts";
import { leaseSize } from "../log/index.ts";
import { excessOf, gainBetween, mergeAll, ranOn, sampleOf, samplesIn } from "../measure/index.ts";
import type { NodeWindow, TuningCommand } from "../model/index.ts";
import {
  agreedValues,
  criteriaOf,
  type Heard,
  includesValues,
  isProbation,
  isRunning,
  type LiveStudy,
  type Loop,
  type LoopView,
  type StudySituation,
  studyOf,
  type Trial,
  type TrialSituation,
  TUNING,
  TUNING_BUGS,
  valuesOf,
  winnersOf,
} from "../model/index.ts";

const BASELINE_WINDOWS = 8;
/** A trial that cannot start, or gets no windows, is given up after so long. */
const PATIENCE_US = 5_000_000;
/** The present conditions are read from so many windows of each node, and only when all of them are from after a change. */
const RECENT = { windows: 3, afterUs: 1_600_000 } as const;
/** Conditions have changed when the load or the objective has moved by this factor or share, and by more than chance. */
const CHANGE = { loadFactor: 1.2, level: 0.35, z: 4 } as const;
/** Some changes show neither in the load nor at the current values, so old evidence is dropped anyway. */
const EVIDENCE_US = 300_000_000;

export function stepTrial(ctx: Context, loop: Loop, running: TrialSituation): TuningCommand | undefined {
  const { trial, heard, waitedUs } = running;
  const { settleUs } = criteriaOf(loop, trial.changes);
  const isAlone = loop.nodes === 1 && trial.purpose !== "probation";
  if (isAlone || waitedUs > PATIENCE_US + settleUs) return { kind: "give_up", trial: trial.number };
  if (trial.startedUs === null) return start(ctx, loop, running);
  const windows = heard.flatMap(({ node, windows: own }): NodeWindow[] => {
    const window = own.at(-1);
    const hasOld =
      trial.purpose === "probation" ? false : trial.leased.includes(node) === (trial.purpose === "holdback");
    const isCounted =
      window !== undefined &&
      ranOn(window, valuesOf(trial.changes, hasOld ? "baseValue" : "value"), settleUs);
    return isCounted ? [{ node, endUs: window.endUs, values: window.values }] : [];
  });
  return { kind: "windows", trial: trial.number, windows };
}

function start(ctx: Context, loop: Loop, { view, trial, heard }: TrialSituation): TuningCommand | undefined {
  const size = trial.purpose === "probation" ? 0 : leaseSize(heard.length);
  if (heard.length === 0 || (size === 0 && trial.purpose !== "probation")) return undefined;
  const order = shuffledIndices(heard.length, createPrng("trial nodes", ctx.draw(TUNING)));
  const shuffled = Array.from(order, (at) => (heard[at] as Heard).node);
  const suspects = trial.leased.filter((node) => shuffled.includes(node));
  const isEverywhere = size > 0 && ctx.hasDefect(TUNING_BUGS.trialOnAllNodes);
  const leased = isEverywhere
    ? shuffled.slice(1)
    : (suspects.length > 0 ? suspects : shuffled).slice(0, size);
  const { settleUs } = criteriaOf(loop, trial.changes);
  const tuned = loop.studies.flatMap(({ variables }) => variables.map(({ spec }) => spec.name));
  const earlier = {
    ...agreedValues(view, tuned),
    ...valuesOf(trial.changes, trial.purpose === "holdback" ? "value" : "baseValue"),
  };
  const { epoch, sinceUs } = studyOf(view[TUNING], trial.study);
  const ageUs = epoch === 0 ? Number.POSITIVE_INFINITY : Math.abs(ctx.systemTimeUs() - sinceUs);
  const nodes = heard.map(({ node, windows }) => {
    const lastUs = windows.at(-1)?.endUs ?? 0;
    // Windows from another trial, or from before the conditions changed, would make a node look different from the others.
    const usual = windows.filter((one) => ranOn(one, earlier, settleUs) && lastUs - one.startUs <= ageUs);
    return { node, before: samplesIn(loop.goals, usual.slice(-BASELINE_WINDOWS)), lastUs };
  });
  return { kind: "start", trial: trial.number, leased: leased.toSorted((a, b) => a - b), nodes };
}

/** Events per second and node, and the node-seconds that it was measured over. */
function loadOf(
  { load }: LiveStudy,
  heard: readonly Heard[],
): { readonly rate: number; readonly seconds: number } | undefined {
  const windows = heard.flatMap((one) => one.windows.slice(-RECENT.windows));
  if (load === null || windows.length === 0) return undefined;
  const seconds = sumBy(windows, ({ startUs, endUs }) => (endUs - startUs) / 1_000_000);
  return { rate: sumBy(windows, ({ values }) => values[load.key] ?? 0) / windows.length, seconds };
}

/** Near saturation the level moves by the second. That is no reason to drop a candidate that beats the current values. */
function isAhead({ study, pooled }: Trial, id: string): boolean {
  return study === id && pooled !== null && pooled.gain > Math.min(CHANGE.level / 2, pooled.margin ?? 1);
}

/** Agents move between nodes when some fail and when they return, which a trial would put down to its candidate. */
function lackedNodes(view: LoopView, id: string, nodes: number): boolean {
  const { sinceUs } = studyOf(view[TUNING], id);
  return view[TUNING].trials.some(
    (one) =>
      one.study === id &&
      one.purpose === "search" &&
      (one.startedUs ?? sinceUs) > sinceUs &&
      one.nodes.length < nodes,
  );
}

/** Records how the current values do, or that this is no longer what was recorded. */
export function watchConditions(
  ctx: Context,
  loop: Loop,
  { view, study, heard }: StudySituation,
): TuningCommand | undefined {
  const { id, objective, settleUs } = study;
  const { epoch, sinceUs, load: knownLoad, observations } = studyOf(view[TUNING], id);
  const ageUs = Math.abs(ctx.systemTimeUs() - sinceUs);
  if (ageUs < RECENT.afterUs) return undefined;
  if (lackedNodes(view, id, heard.length)) return { kind: "conditions", study: id, epoch, cause: "nodes" };
  const load = loadOf(study, heard);
  if (load !== undefined && knownLoad !== null) {
    const [low, high] = [Math.min(load.rate, knownLoad), Math.max(load.rate, knownLoad)];
    const isBeyondChance = high - low > CHANGE.z * Math.sqrt((high + low) / load.seconds);
    if (high > CHANGE.loadFactor * low && isBeyondChance)
      return { kind: "conditions", study: id, epoch, cause: "load" };
  }
  const values = agreedValues(
    view,
    study.variables.map(({ spec }) => spec.name),
  );
  const recent = heard
    .map(({ windows }) => windows.slice(-RECENT.windows))
    .filter(
      (windows) => windows.length === RECENT.windows && windows.every((one) => ranOn(one, values, settleUs)),
    )
    .map((windows) => samplesIn(loop.goals, windows));
  const samples = recent.map((one) => sampleOf(objective, one)).filter(({ count }) => count > 0);
  const all = mergeAll(samples);
  const running = view[TUNING].trials.filter((one) => isRunning(one) && one.source === "live");
  // Until a probation is over, a new level may be the change's own effect.
  if (all.count < RECENT.windows || 2 * samples.length < heard.length || running.some(isProbation))
    return undefined;
  const known = observations.find((one) => includesValues(one.values, values));
  if (known === undefined || (load !== undefined && knownLoad === null)) {
    // Traffic that has only just begun would look like a change of load a moment later.
    const isLoaded = ({ windows }: Heard): boolean =>
      (windows.at(-RECENT.windows - 1)?.values[study.load?.key ?? ""] ?? 1) > 0;
    if (!heard.some(isLoaded)) return undefined;
    const excess = sumBy(study.constraints, (goal) =>
      excessOf(goal, mergeAll(recent.map((one) => sampleOf(goal, one)))),
    );
    return {
      kind: "baseline",
      study: id,
      epoch,
      observation: { values, loss: all, excess },
      load: load?.rate ?? null,
    };
  }
  const typical = { ...all, mean: median(samples.map(({ mean }) => mean)) };
  const { gain, error } = gainBetween(objective, known.loss, typical);
  const hasRemedy = [...running, ...winnersOf(view, ctx.systemTimeUs())].some((one) => isAhead(one, id));
  if (error !== null && !hasRemedy && Math.abs(gain) > Math.max(CHANGE.level, CHANGE.z * error))
    return { kind: "conditions", study: id, epoch, cause: "level" };
  return ageUs > EVIDENCE_US && running.length === 0
    ? { kind: "conditions", study: id, epoch, cause: "aged" }
    : undefined;
}
