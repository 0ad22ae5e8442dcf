/** The coordinator's part in live trials: it chooses their nodes, writes the nodes' windows to the log, and reports what has changed. */

import { createPrng } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { shuffledIndices } from "#beam/numeric/index.ts";
import { mainGoalOf, sinceRecovery } from "../judge/index.ts";
import { leaseSize, ROUND_US } from "../log/index.ts";
import { byNode, logGain, newest, ranOn, readingOf, sampleIn, typicalLevel } from "../measure/index.ts";
import {
  findLateHarm,
  mayMissPass,
  newsOf,
  settledReadings,
  settleUsOf,
  type Watch,
} from "../memory/index.ts";
import {
  controlledValues,
  criteriaOf,
  type Development,
  type Heard,
  includesValues,
  isRunning,
  type LiveStudy,
  type Loop,
  type LoopView,
  type Reading,
  type Study,
  type StudySituation,
  studyOf,
  type Trial,
  type TrialSituation,
  TUNING,
  TUNING_BUGS,
  type TuningCommand,
  valuesInForce,
  valuesOf,
} from "../model/index.ts";
import { areLimitsKnown, limitNews } from "./limits.ts";
import { memoryOf } from "./study-memory.ts";
import { hasRequests, namesIn } from "./trial-rounds.ts";
import { isGuardOn, planUndo } from "./undo.ts";

/** A trial that cannot start is given up after so long. */
const PATIENCE_US = 5_000_000;
const BEFORE_WINDOWS = 8;
/** An outage grows, so only its newest windows are the standard for a trial on all nodes. */
const OUTAGE_WINDOWS = 2;
/** The windows that show an interest's present level. */
const LEVEL_US = 2_100_000;
/** How long a load counts as new. */
const NEW_LOAD_US = 6_000_000;
/** A node whose level differs so much from a typical one's is a poor place for a trial. */
const UNUSUAL_GAIN = 0.25;

function liveTrialsIn(view: LoopView): readonly Trial[] {
  return view[TUNING].trials.filter((one) => isRunning(one) && one.source === "live");
}

/** The nodes' windows as evidence on these variables. A window that another study's trial has disturbed counts as unsettled. */
function readingsOf(
  loop: Loop,
  { view, heard }: Pick<StudySituation, "view" | "heard">,
  names: readonly string[],
): Watch["readings"] {
  const all = loop.studies.flatMap(({ variables }) => variables.map(({ spec }) => spec.name));
  const others = valuesInForce(
    view,
    all.filter((name) => !names.includes(name)),
  );
  return heard.flatMap(({ node, windows }) => {
    const lastUs = windows.at(-1)?.endUs ?? 0;
    return windows.map((one) => ({
      ...readingOf(node, one, names),
      ...(!ranOn(one, others, 0) && { ageUs: -1 }),
      agoUs: lastUs - one.startUs,
    }));
  });
}

function watchOf(ctx: Context, loop: Loop, { view, study, heard }: StudySituation): Watch {
  const started = liveTrialsIn(view).filter(
    (one) => one.startedUs !== null && (one.isIdle !== true || one.study === study.id),
  );
  const names = study.variables.map(({ spec }) => spec.name);
  const last = view[TUNING].trials.findLast((one) => one.study === study.id && one.endedUs !== null);
  return {
    study,
    triedUs: ctx.hasDefect(TUNING_BUGS.givesUp) ? ctx.systemTimeUs() : (last?.endedUs ?? 0),
    isDisturbed: started.some(
      ({ readings }) => readings?.stop?.finding?.kind === "slo" && readings.stop.finding.isElsewhere,
    ),
    slos: loop.slos,
    known: studyOf(view[TUNING], study.id),
    memory: memoryOf(view, study),
    agreed: valuesInForce(view, names),
    readings: readingsOf(loop, { view, heard }, names),
    running:
      started.length === 0
        ? undefined
        : started.some(({ purpose }) => purpose === "probation" || purpose === "holdback")
          ? "probation"
          : "lease",
    isClockBehind: ctx.systemTimeUs() < view[TUNING].nowUs,
    nowUs: ctx.systemTimeUs(),
  };
}

function isNewLoad({ cause, sinceUs }: Study, nowUs: number): boolean {
  return cause === "load" && nowUs - sinceUs < NEW_LOAD_US;
}

/** A trial may harm the other nodes, so limits are checked between trials, and soon after a new load. */
function watchLimits(ctx: Context, loop: Loop, situation: StudySituation): TuningCommand | undefined {
  const { view, study } = situation;
  if (loop.interests.length === 0 || study !== loop.studies[0]) return undefined;
  const watch = watchOf(ctx, loop, situation);
  if (watch.running === "lease" && !isNewLoad(watch.known, watch.nowUs)) return undefined;
  const names = loop.studies.flatMap(({ variables }) => variables.map(({ spec }) => spec.name));
  const [agreed, readings] = [valuesInForce(view, names), readingsOf(loop, situation, names)];
  const settleUs = Math.max(...loop.studies.map((one) => settleUsOf(one, memoryOf(view, one))));
  const recent = readings.filter(({ agoUs }) => agoUs <= LEVEL_US);
  return limitNews(loop, view[TUNING], {
    recent: settledReadings({ ...watch, agreed, readings: recent }, settleUs),
    all: settledReadings({ ...watch, agreed, readings }, settleUs),
  });
}

export function watchConditions(
  ctx: Context,
  loop: Loop,
  situation: StudySituation,
): TuningCommand | undefined {
  return assessStudy(ctx, loop, situation) ?? watchLimits(ctx, loop, situation);
}

function assessStudy(
  ctx: Context,
  loop: Loop,
  situation: StudySituation,
): (TuningCommand & { readonly kind: "assessment" | "undo" }) | undefined {
  const watch = watchOf(ctx, loop, situation);
  // A probation is about to start, and is the judge of what follows its change.
  const isPending = liveTrialsIn(situation.view).some(
    ({ startedUs, purpose }) => startedUs === null && purpose !== "search",
  );
  if (Object.keys(watch.agreed).length < situation.study.variables.length) return undefined;
  const news = newsOf(isPending ? { ...watch, running: "probation" } : watch);
  const isUpToDate = news === undefined || news.development === "level" || news.development === "breached";
  const mayUndo = isUpToDate && !isPending && watch.running === undefined && isGuardOn(ctx);
  const harm = mayUndo ? findLateHarm(watch) : undefined;
  const undo = harm && planUndo(situation.view, situation.study, harm);
  if (undo !== undefined) return undo;
  return (
    news && {
      kind: "assessment",
      study: situation.study.id,
      epoch: watch.known.epoch,
      values: watch.agreed,
      ...news,
    }
  );
}

/** A winner may have gained at the cost of the other nodes, so their windows during its trial are no standard for its probation. */
function withoutWinningTrials(
  view: LoopView,
  readings: readonly (Reading & { readonly agoUs?: number })[],
  nowUs: number,
): readonly Reading[] {
  const winners = view[TUNING].trials.filter(
    ({ source, verdict, finding }) => source === "live" && verdict === "better" && finding?.kind !== "slo",
  );
  return readings.filter(({ agoUs = 0 }) =>
    winners.every(
      ({ startedUs, endedUs }) =>
        nowUs - agoUs + ROUND_US <= (startedUs ?? 0) || nowUs - agoUs >= (endedUs ?? 0),
    ),
  );
}

/** Each node's latest settled windows on the values that the trial is compared with. */
function readingsBefore(
  ctx: Context,
  loop: Loop,
  { view, trial, heard }: TrialSituation,
): readonly Reading[] {
  const { study, settleUs } = criteriaOf(loop, trial.changes);
  const names = namesIn(loop, [trial]);
  const agreed = {
    ...valuesInForce(view, names),
    ...valuesOf(trial.changes, trial.purpose === "holdback" ? "value" : "baseValue"),
    ...valuesInForce(
      view,
      Object.keys(controlledValues(view[TUNING])).filter((name) => names.includes(name)),
    ),
  };
  const watched = study ?? loop.studies[0];
  const readings = readingsOf(loop, { view, heard }, names);
  if (trial.isClusterWide)
    return heard.flatMap(({ node, windows }) =>
      windows.slice(-OUTAGE_WINDOWS).map((one) => readingOf(node, one, names)),
    );
  const onAgreed = (ageUs: number): readonly Reading[] =>
    watched === undefined
      ? readings.filter((one) => one.ageUs >= ageUs && includesValues(one.point, agreed))
      : settledReadings({ ...watchOf(ctx, loop, { view, study: watched, heard }), agreed, readings }, ageUs);
  const memory = study && memoryOf(view, study);
  const settled = onAgreed(settleUsOf({ settleUs }, memory));
  // A repair cannot wait for settled windows, and a change that does harm at once leaves no time for any.
  const needed = trial.isWide ? heard.length : 1;
  const isRepair =
    trial.isWide ||
    (trial.purpose === "probation" && Boolean(memory?.misses.slos.length) && onAgreed(0).length === 0);
  const early = isRepair ? newest(readings, 1) : onAgreed(0);
  const usable = trial.purpose === "vote" || byNode(settled).length >= needed ? settled : early;
  const undisturbed =
    trial.purpose === "probation" ? withoutWinningTrials(view, usable, ctx.systemTimeUs()) : usable;
  return newest(undisturbed.length >= 2 * heard.length ? undisturbed : usable, BEFORE_WINDOWS).map(
    ({ agoUs: _ago, ...reading }: Reading & { agoUs?: number }) => reading,
  );
}

/** The nodes in the order in which they get a lease: suspects, then typical nodes that have not just had one. Chance decides the rest. */
function nodesInOrder(
  ctx: Context,
  loop: Loop,
  { view, trial, heard }: TrialSituation,
  before: readonly Reading[],
): readonly number[] {
  const goal = mainGoalOf(criteriaOf(loop, trial.changes));
  const typical = typicalLevel(goal, before);
  const last = newest(readingsOf(loop, { view, heard }, namesIn(loop, [trial])), 1);
  const oldestUs = Math.max(...last.map(({ ageUs }) => ageUs));
  const rankOf = (node: number): number => {
    if (trial.leased.includes(node)) return trial.leased.indexOf(node) - heard.length;
    const own = sampleIn(
      goal,
      before.filter((one) => one.node === node),
    );
    const isUnusual =
      typical !== null && (own.count === 0 || Math.abs(logGain(goal, typical, own).gain) > UNUSUAL_GAIN);
    const ageUs = last.find((one) => one.node === node)?.ageUs ?? 0;
    return 2 * Number(isUnusual) + Number(ageUs < Math.min(oldestUs / 2, 4_000_000));
  };
  const order = shuffledIndices(heard.length, createPrng("trial nodes", ctx.draw(TUNING)));
  return Array.from(order, (at) => (heard[at] as Heard).node).sort((a, b) => rankOf(a) - rankOf(b));
}

function launch(ctx: Context, loop: Loop, situation: TrialSituation): TuningCommand | undefined {
  const { view, trial, heard } = situation;
  const isProbation = trial.purpose === "probation";
  if (heard.length < (isProbation ? 1 : 2)) return undefined;
  const before = readingsBefore(ctx, loop, situation);
  const needed = trial.isWide ? 1 : BEFORE_WINDOWS / 2;
  if (
    trial.purpose === "search" &&
    2 * byNode(before).filter(({ length }) => length >= needed).length < heard.length
  )
    return undefined;
  // A new load may have taken an interest past its limit, which decides what is safe to try.
  if (
    trial.interest !== undefined &&
    isNewLoad(studyOf(view[TUNING], trial.study), ctx.systemTimeUs()) &&
    !areLimitsKnown(loop, view[TUNING], newest(before, 1))
  )
    return undefined;
  const nodes = heard.map(({ node, windows }) => ({ node, lastUs: windows.at(-1)?.endUs ?? 0 }));
  if (isProbation || trial.isClusterWide) {
    const leased = isProbation ? [] : heard.map(({ node }) => node);
    return { kind: "launch", trials: [{ trial: trial.number, leased }], before, nodes };
  }
  const order = nodesInOrder(ctx, loop, situation, before);
  const arms = trial.isWide
    ? liveTrialsIn(view)
        .filter(({ isWide }) => isWide)
        .slice(0, heard.length - 1)
    : [trial];
  const isEverywhere = ctx.hasDefect(TUNING_BUGS.trialOnAllNodes);
  const size = isEverywhere
    ? heard.length - 1
    : Math.min(leaseSize(heard.length), Math.floor((heard.length - 1) / arms.length));
  const trials = arms.map(({ number }, at) => ({
    trial: number,
    leased: order.slice(at * size, (at + 1) * size).toSorted((a, b) => a - b),
  }));
  return { kind: "launch", trials, before: sinceRecovery(loop.slos, before), nodes };
}

/** A probation or a holdback is never given up: without requests it waits for them. */
export function stepTrial(ctx: Context, loop: Loop, situation: TrialSituation): TuningCommand | undefined {
  const { view, trial, heard, waitedUs } = situation;
  const newsOn = (study: LiveStudy): Development | "undo" | undefined => {
    const command = assessStudy(ctx, loop, { view, study, heard });
    return command?.kind === "undo" ? command.kind : command?.development;
  };
  if (trial.startedUs === null) {
    const { study, settleUs } = criteriaOf(loop, trial.changes);
    const isOptional = trial.purpose === "search" || trial.purpose === "vote";
    const isLate = waitedUs > PATIENCE_US + settleUsOf({ settleUs }, study && memoryOf(view, study));
    if (isOptional && (loop.nodes === 1 || isLate)) return { kind: "give_up", trial: trial.number };
    // Between two trials, what has changed meanwhile is recorded first.
    const isOutdated =
      trial.purpose === "search" &&
      loop.studies.some(
        (one) =>
          ![undefined, "load_measured"].includes(newsOn(one)) ||
          watchLimits(ctx, loop, { view, study: one, heard }),
      );
    const mayBeNeedless =
      trial.isWide && study !== undefined && mayMissPass(watchOf(ctx, loop, { view, study, heard }));
    return isOutdated || mayBeNeedless ? undefined : launch(ctx, loop, situation);
  }
  const started = liveTrialsIn(view).filter(({ startedUs }) => startedUs !== null);
  // One command serves all trials. A window under a new load is not held against the values of any.
  if (trial !== started[0] || (!trial.isWide && loop.studies.some((one) => newsOn(one) === "load")))
    return undefined;
  const names = namesIn(loop, started);
  const readings = heard.flatMap(({ node, windows }) =>
    windows.slice(-1).map((one) => readingOf(node, one, names)),
  );
  return started.every((one) => one.isIdle && !hasRequests(loop, one, readings))
    ? undefined
    : { kind: "round", readings };
}
