/**
 * An agent's next step on a live study. In order: repair a missed SLO, undo a regression, bring an interest back within its
 * limit, and only then look for a gain.
 */

import {
  causeOf,
  excessOverLimit,
  findInterest,
  interestOf,
  interestStateOf,
  outcomeOf,
  positionsOf,
} from "../interests/index.ts";
import { areSameValues, awaitsRecovery, earlierVisit, pendingReturn, recalledCure } from "../memory/index.ts";
import {
  changesTo,
  type LiveStudy,
  type Plan,
  type Sampler,
  studyOf,
  type Trial,
  TUNING,
  TUNING_BUGS,
  type Values,
} from "../model/index.ts";
import { furtherPoint, nextPoint, rescuePoints } from "../search/index.ts";
import { EXCESS_ALIKE, landscapeAround, mayTry } from "./landscape.ts";
import { observationAt, pointOf, type Scene, sceneFor, sceneOf } from "./scene.ts";

/** The most candidates that run at once. */
const ARMS_MAX = 4;
/** A winner is proposed after at most so many further trials. */
const FURTHER_TRIALS_MAX = 3;
const WINNER_WAIT_US = 10_000_000;
/** Changes that take longer than this to show are slow. */
const SLOW_US = 3_500_000;
/** A winner that leaves its interest past the limit waits for at most so many further trials. */
const RESTORING_TRIALS_MAX = 8;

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
    (memory.misses.slos.length === 0 &&
      !scene.speaker?.isPastLimit &&
      sampler.sampling.nowUs < memory.holdUntilUs)
  )
    return [];
  const landscape = landscapeAround(scene, undefined);
  const earlier = trials.length === 0 ? earlierVisit(memory, sampler.sampling.nowUs)?.values : undefined;
  const next = earlier !== undefined && landscape.isOpen(earlier) ? earlier : nextPoint(landscape);
  return next === undefined ? [] : [next];
}

/** The next trial after a win, before the best winner is proposed; undefined if that is to be proposed now. */
function pointAfterWin(scene: Scene, winners: readonly Trial[], best: Trial): Values | undefined {
  const { memory, trials, study, sampler, speaker } = scene;
  const isUrgent =
    memory.misses.slos.length > 0 ||
    best.patienceUs !== undefined ||
    best.finding?.kind === "slo" ||
    best.decidedBy !== undefined;
  const first = winners[0] as Trial;
  const further = trials.filter(({ number }) => number > first.number).length;
  const positions = positionsOf(sampler.loop, sampler.view[TUNING], best, best.effects ?? {});
  const isOpposed = positions.some((one) => !["gain", "restored", "unaffected"].includes(causeOf(one)));
  if (speaker?.isPastLimit === true) {
    const own = positions.find(({ interest }) => interest === speaker.interest);
    const isShort =
      own?.effect !== undefined && excessOverLimit(own.interest, own.limit, own.effect.candidate) > 0;
    const isVetoed = positions.some((one) => causeOf(one) === "limit");
    // Only a value within the limit passes against the others' wishes.
    if (!isShort || !isOpposed || isVetoed || further >= RESTORING_TRIALS_MAX) return undefined;
    const landscape = landscapeAround(scene, best);
    return furtherPoint(landscape) ?? nextPoint(landscape);
  }
  // Slow trials would keep a known gain waiting, and a load that keeps changing would discard it.
  const isSlow =
    Math.max(memory.settleUs, study.settleUs) + sampler.sampling.nowUs - (first.startedUs ?? 0) >
    WINNER_WAIT_US;
  const isRestless = memory.visits.some(({ atUs }) => sampler.sampling.nowUs - atUs < 2 * WINNER_WAIT_US);
  const mayWait = !isUrgent && !isOpposed && !isSlow && !isRestless && further < FURTHER_TRIALS_MAX;
  return mayWait ? furtherPoint(landscapeAround(scene, best)) : undefined;
}

function planIn(scene: Scene, winners: readonly Trial[]): Plan | undefined {
  const { sampler, study, memory, speaker } = scene;
  const { epoch } = studyOf(sampler.view[TUNING], study.id);
  const common = { epoch, ...(speaker && { interest: speaker.interest.id }) };
  const best = bestOf(scene, winners);
  if (best !== undefined) {
    const next = pointAfterWin(scene, winners, best);
    return next === undefined ? { propose: best } : { tryValues: next, ...common };
  }
  if (awaitsRecovery(memory)) return undefined;
  const cure = recalledCure(memory);
  const wasRecalled = sampler.view[TUNING].trials.some(
    (one) => one.finding?.kind === "recalled" && one.study === study.id && one.epoch === epoch,
  );
  if (cure !== undefined && !wasRecalled && mayTry(scene, cure))
    return { propose: { changes: changesTo(sampler.view, cure) } };
  const [first, ...further] = candidatesIn(scene);
  return first && { tryValues: first, further, ...common };
}

/** Whether the agreed values miss an SLO, break a constraint or may have done harm. Mending that is every agent's business. */
function needsRepair(scene: Scene): boolean {
  const { memory, agreed } = scene;
  const isBeyond = scene.study.constraints.length > 0 && (observationAt(scene, agreed)?.excess ?? 0) > 0;
  return memory.misses.slos.length > 0 || memory.regression !== null || isBeyond;
}

/** The agent plans for its own interest. It leaves the turn to one that has a winner waiting, or is past its limit. */
function planForInterest(scene: Scene, winners: readonly Trial[]): Plan | undefined {
  const { loop, view, sampling } = scene.sampler;
  const own = interestOf(loop, view[TUNING], sampling.agent);
  if (own === undefined || !own.studies.includes(scene.study.id)) return undefined;
  const { pastLimit } = interestStateOf(view[TUNING]);
  const ownWinners = winners.filter(({ interest }) => interest === own.id);
  if (ownWinners.length === 0 && winners.length > 0) return undefined;
  const mustWait =
    ownWinners.length === 0 &&
    !pastLimit.includes(own.id) &&
    pastLimit.some((id) => {
      const other = findInterest(loop, id);
      const hasSpeaker = scene.sampler.team?.some((agent) => interestOf(loop, view[TUNING], agent) === other);
      return (
        other?.studies.includes(scene.study.id) &&
        hasSpeaker &&
        planIn(sceneFor(other, scene), []) !== undefined
      );
    });
  return mustWait ? undefined : planIn(sceneFor(own, scene), ownWinners);
}

export function planLive(sampler: Sampler, study: LiveStudy, winners: readonly Trial[]): Plan | undefined {
  const scene = sceneOf(sampler, study);
  if (scene === undefined) return undefined;
  if (sampler.loop.interests.length === 0) return planIn(scene, winners);
  const repairs = winners.filter((one) => one.interest === undefined || outcomeOf(one) !== "neutral");
  const repair = repairs.length > 0 || needsRepair(scene) ? planIn(scene, repairs) : undefined;
  return repair ?? planForInterest(scene, winners);
}
