/** An agent's next step on a live study. In order: repair a missed SLO, undo a regression, and only then look for a gain. */

import { createPrng } from "../../../engine/base/index.ts";
import type { VariableValue } from "../../mabeam/variables/index.ts";
import { GAIN_MIN } from "../judge/index.ts";
import { contextAt, logGain, lossOf } from "../measure/index.ts";
import {
  areSameValues,
  awaitsRecovery,
  earlierVisit,
  failuresNow,
  isAllowed,
  isFree,
  pendingReturn,
  recalledCure,
} from "../memory/index.ts";
import {
  agreedValues,
  changesTo,
  type FeatureVariable,
  includesValues,
  type LiveStudy,
  type Memory,
  type Observation,
  type Plan,
  type Sampler,
  studyOf,
  type Trial,
  TUNING,
  TUNING_BUGS,
  type Values,
  valuesOf,
} from "../model/index.ts";
import {
  choicesOf,
  type Dimension,
  furtherPoint,
  isNumeric,
  type Landscape,
  nextPoint,
  type Probe,
  rescuePoints,
} from "../search/index.ts";

/** The most candidates that run at once. */
const ARMS_MAX = 4;
/** A winner is proposed after at most so many further trials. */
const FURTHER_TRIALS_MAX = 3;
const WINNER_WAIT_US = 10_000_000;
/** Changes that take longer than this to show are slow. */
const SLOW_US = 3_500_000;
/** The loss up to which a point is flat: if its trial found no difference, and in any case. */
const FLAT = { undecided: 0.1, any: 0.03 } as const;
/** Candidates whose excess differs by less are ranked by their objective. */
const EXCESS_ALIKE = 0.03;
/** A variable rests so long after so many trials without any effect, of cautious steps and of full ones. */
const INERT = { restUs: 600_000_000, cautious: 2, full: 4 } as const;

/** A study as one agent sees it. */
interface Scene {
  readonly sampler: Sampler;
  readonly study: LiveStudy;
  readonly memory: Memory;
  readonly agreed: Values;
  readonly observations: readonly Observation[];
  /** The study's ended search trials, and those of them in this epoch. */
  readonly history: readonly Trial[];
  readonly trials: readonly Trial[];
}

function observationAt({ observations }: Scene, values: Values): Observation | undefined {
  return observations.find((one) => includesValues(one.values, values));
}

function pointOf({ agreed }: Scene, { changes }: Trial): Values {
  return { ...agreed, ...valuesOf(changes) };
}

/** A repair of an SLO comes first, then a return to the last good values, and only then a gain in the objective. */
function bestOf(scene: Scene, all: readonly Trial[]): Trial | undefined {
  const [repairs, returns] = [
    all.filter(({ finding }) => finding?.kind === "slo"),
    all.filter(({ patienceUs }) => patienceUs !== undefined),
  ];
  const scored = ([repairs, returns].find(({ length }) => length > 0) ?? all).map((trial) => {
    const { excess = 0, loss } = observationAt(scene, pointOf(scene, trial)) ?? {};
    return { trial, excess, loss: loss?.mean ?? 0 };
  });
  const least = Math.min(...scored.map(({ excess }) => excess));
  return scored
    .filter(({ excess }) => excess <= (least === 0 ? 0 : least + EXCESS_ALIKE))
    .sort((a, b) => a.loss - b.loss)[0]?.trial;
}

function isInert({ history, trials, sampler }: Scene, name: string, isCautious: boolean): boolean {
  const own = history.filter(({ changes }) => changes.length === 1 && changes[0]?.variable === name);
  const isFlat = ({ verdict, pooled }: Trial): boolean =>
    (verdict === "no_gain" || verdict === "not_sure") && Math.abs(pooled?.gain ?? 1) < FLAT.undecided;
  const flat = own.filter((one) => isFlat(one) && (isCautious || !trials.includes(one)));
  const hasEffect = own.some(
    ({ verdict, finding }) => verdict === "better" || (verdict === "worse" && finding === undefined),
  );
  return (
    !hasEffect &&
    flat.length >= (isCautious ? INERT.cautious : INERT.full) &&
    sampler.sampling.nowUs - (flat.at(-1)?.endedUs ?? 0) < INERT.restUs
  );
}

function dimensionOf(scene: Scene, centre: Values, { spec, candidates }: FeatureVariable): Dimension {
  const value = centre[spec.name] as VariableValue;
  const prng = createPrng(
    "candidates",
    spec.name,
    String(value),
    studyOf(scene.sampler.view[TUNING], scene.study.id).epoch,
  );
  const listed = candidates?.(value, { ...contextAt(scene.sampler, centre), random: () => prng.nextUnit() });
  return {
    spec,
    choices: listed ?? (isNumeric(spec) ? undefined : choicesOf(spec)),
    isExplored: scene.observations.some(({ values }) => values[spec.name] !== value),
  };
}

function probesAround(scene: Scene, centre: Values): readonly Probe[] {
  const own = observationAt(scene, centre);
  const measured = scene.observations.flatMap((one): readonly Probe[] => {
    if (own === undefined || one === own) return [];
    const { gain } = logGain(scene.study.objective, own.loss, one.loss);
    const isUndecided = one.verdict === "no_gain" || one.verdict === "not_sure";
    const isWall = (one.excess ?? 0) > (own.excess ?? 0) * (1 + EXCESS_ALIKE);
    // A repair was measured with the backlog that it inherited, so it may be far better than it looked.
    if (isWall && one.verdict === "better") return [{ values: one.values, gain: null, kind: "wall" }];
    return [
      {
        values: one.values,
        gain,
        kind: isWall ? "wall" : -gain < (isUndecided ? FLAT.undecided : FLAT.any) ? "flat" : "worse",
      },
    ];
  });
  const failed = failuresNow(scene.memory).map(
    ({ values }): Probe => ({ values: { ...centre, ...values }, gain: null, kind: "wall" }),
  );
  return [...measured, ...failed];
}

function mayTry({ sampler, study, memory }: Scene, values: Values): boolean {
  return isAllowed(sampler.view, study, memory, values);
}

function landscapeAround(scene: Scene, winner: Trial | undefined): Landscape {
  const { study, memory, agreed, trials } = scene;
  const centre = winner === undefined ? agreed : pointOf(scene, winner);
  const own = observationAt(scene, centre);
  const won =
    winner ??
    trials.findLast((one) => one.verdict === "better" && includesValues(agreed, valuesOf(one.changes)));
  const isTargetMet =
    study.target !== null &&
    own !== undefined &&
    own.loss.mean <= lossOf(study.objective, study.target) &&
    (own.excess ?? 0) === 0;
  const isCautious = study.target !== null && (isTargetMet || won !== undefined);
  const probes = probesAround(scene, centre);
  const triesOf = (values: Values): number =>
    trials.filter((one) => areSameValues(pointOf(scene, one), values)).length;
  const isUnsure = (values: Values): boolean =>
    ["not_sure", "no_gain"].includes(observationAt(scene, values)?.verdict ?? "");
  return {
    dimensions: study.variables
      .filter((one) => isFree(scene.sampler.view, one))
      .filter(
        ({ spec }) => (memory.misses.isSevere && won === undefined) || !isInert(scene, spec.name, isCautious),
      )
      .map((one) => dimensionOf(scene, centre, one)),
    centre,
    previous: won && { ...centre, ...valuesOf(won.changes, "baseValue") },
    probes,
    retries: probes
      .filter(
        ({ values, gain, kind }) =>
          kind === "flat" &&
          (gain ?? 0) >= GAIN_MIN &&
          isUnsure(values) &&
          triesOf(values) < 2 &&
          mayTry(scene, values),
      )
      .map(({ values }) => values),
    isCautious,
    isOpen: (values) =>
      observationAt(scene, values) === undefined && triesOf(values) < 3 && mayTry(scene, values),
  };
}

/** The last good values, the cures of other loads, and values from the whole range, on all nodes but one. */
function rescue(scene: Scene, target: Values | undefined): readonly Values[] {
  const landscape = landscapeAround(scene, undefined);
  const { cures, previous } = scene.memory;
  const known = [...cures.slice(-1), ...(previous === null ? [] : [previous])]
    .map(({ values }) => values)
    .filter(landscape.isOpen);
  const all = [...(target === undefined ? [] : [target]), ...known, ...rescuePoints(landscape)];
  const distinct = all.filter((one, at) => all.findIndex((other) => areSameValues(one, other)) === at);
  return distinct.slice(0, Math.min(ARMS_MAX, scene.sampler.loop.nodes - 1));
}

function sceneOf(sampler: Sampler, study: LiveStudy): Scene | undefined {
  const { view, hasDefect } = sampler;
  const { memory, observations, epoch } = studyOf(view[TUNING], study.id);
  const agreed = agreedValues(
    view,
    study.variables.map(({ spec }) => spec.name),
  );
  if (memory === undefined || !areSameValues(memory.values, agreed)) return undefined;
  const history = view[TUNING].trials.filter((one) => one.study === study.id && one.purpose === "search");
  return {
    ...{ sampler, study, agreed, observations, history },
    memory: hasDefect?.(TUNING_BUGS.forgetsGoodValues)
      ? { ...memory, regression: null, previous: null }
      : memory,
    trials: history.filter((one) => one.epoch === epoch),
  };
}

/** The values to try next; several only while an SLO is missed on most nodes. */
function candidatesIn(scene: Scene): readonly Values[] {
  const { memory, sampler, trials } = scene;
  const target = pendingReturn(sampler.view, scene.study, memory);
  // Other candidates would keep a return waiting for as long as their effects take to show.
  if (target !== undefined && memory.settleUs > SLOW_US) return [target];
  const isRescue =
    memory.misses.isSevere &&
    !trials.some(({ verdict, proposal }) => verdict === "better" && proposal !== null);
  const arms =
    isRescue || (sampler.hasDefect?.(TUNING_BUGS.alwaysWide) && memory.baseline !== null)
      ? rescue(scene, target)
      : [];
  if (arms.length > 0) return arms;
  if (target !== undefined) return [target];
  if (
    memory.baseline === null ||
    (memory.misses.slos.length === 0 && sampler.sampling.nowUs < memory.holdUntilUs)
  )
    return [];
  const landscape = landscapeAround(scene, undefined);
  const earlier = trials.length === 0 ? earlierVisit(memory, sampler.sampling.nowUs)?.values : undefined;
  const next = earlier !== undefined && landscape.isOpen(earlier) ? earlier : nextPoint(landscape);
  return next === undefined ? [] : [next];
}

export function planLive(sampler: Sampler, study: LiveStudy, winners: readonly Trial[]): Plan | undefined {
  const scene = sceneOf(sampler, study);
  if (scene === undefined) return undefined;
  const { memory, trials } = scene;
  const { epoch } = studyOf(sampler.view[TUNING], study.id);
  const best = bestOf(scene, winners);
  if (best !== undefined) {
    const isUrgent =
      memory.misses.slos.length > 0 ||
      best.patienceUs !== undefined ||
      best.finding?.kind === "slo" ||
      best.decidedBy !== undefined;
    const first = winners[0] as Trial;
    const further = trials.filter(({ number }) => number > first.number).length;
    // Slow trials would keep a known gain waiting, and a load that keeps changing would discard it.
    const isSlow =
      Math.max(memory.settleUs, study.settleUs) + sampler.sampling.nowUs - (first.startedUs ?? 0) >
      WINNER_WAIT_US;
    const isRestless = memory.visits.some(({ atUs }) => sampler.sampling.nowUs - atUs < 2 * WINNER_WAIT_US);
    const mayWait = !isUrgent && !isSlow && !isRestless && further < FURTHER_TRIALS_MAX;
    const next = mayWait ? furtherPoint(landscapeAround(scene, best)) : undefined;
    return next === undefined ? { propose: best } : { tryValues: next, epoch };
  }
  if (awaitsRecovery(memory)) return undefined;
  const cure = recalledCure(memory);
  const wasRecalled = sampler.view[TUNING].trials.some(
    (one) => one.finding?.kind === "recalled" && one.study === study.id && one.epoch === epoch,
  );
  if (cure !== undefined && !wasRecalled && mayTry(scene, cure))
    return { propose: { changes: changesTo(sampler.view, cure) } };
  const [first, ...further] = candidatesIn(scene);
  return first && { tryValues: first, further, epoch };
}
