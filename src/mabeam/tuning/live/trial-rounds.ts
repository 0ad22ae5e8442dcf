/** Starts live trials, and adds each round of the nodes' windows to them. */

import { isCure, type Judgement, mainGoalOf, pooledOf, shownRounds } from "../judge/index.ts";
import { endTrial, holdBack, putTrial, runningTrial } from "../log/index.ts";
import {
  directEffect,
  evidenceIn,
  excessOverBudgets,
  isOverBudget,
  logGain,
  newest,
  outcomesIn,
  readingsIn,
  sampleIn,
} from "../measure/index.ts";
import {
  comparesWithPast,
  criteriaOf,
  type Draft,
  holdsLease,
  includesValues,
  isProbation,
  isRunning,
  LEASE_US,
  type Loop,
  type Reading,
  type Round,
  type Trial,
  TUNING,
  TUNING_BUGS,
  type TuningCommand,
  valuesInForce,
  valuesOf,
} from "../model/index.ts";
import { caseOf, conclude, judge, type Started } from "./verdicts.ts";

type Command<Kind> = TuningCommand & { readonly kind: Kind };

/** A trial without requests for so long is given up. A probation waits. */
const IDLE_US = 4_000_000;
const ROUNDS_KEPT = 128;

/** The variables that these trials change, or are searched together with. */
export function namesIn(loop: Loop, trials: readonly Pick<Trial, "changes">[]): readonly string[] {
  const names = trials.flatMap(({ changes }) => [
    ...changes.map(({ variable }) => variable),
    ...(criteriaOf(loop, changes).study?.variables.map(({ spec }) => spec.name) ?? []),
  ]);
  return [...new Set(names)];
}

/** Whether the readings show any of the requests that the trial is about. A plain setting may matter to those of any study. */
export function hasRequests(
  loop: Loop,
  { changes }: Pick<Trial, "changes">,
  readings: readonly Reading[],
): boolean {
  const { study } = criteriaOf(loop, changes);
  const studies = study === undefined ? loop.studies : [study];
  if (studies.length === 0) return readings.length > 0;
  return readings.some(
    (one) =>
      excessOverBudgets(loop.slos, [one]) > 0 ||
      studies.some(({ objective, load }) => {
        const value = one.values[objective.key];
        return load === null
          ? value !== undefined && (objective.statistic !== "rate" || value > 0)
          : (one.values[load.key] ?? 0) > 0;
      }),
  );
}

export function applyLaunch(draft: Draft, { trials, before, nodes }: Command<"launch">): void {
  const { nowUs, trials: all } = draft.state[TUNING];
  const isLeasing = trials.some(({ leased }) => leased.length > 0);
  if (isLeasing && all.some((one) => holdsLease(one) && one.isIdle !== true)) return;
  // The miss that called for several candidates may be over by now.
  const isMissed = draft.loop.slos.some(
    (slo) => !slo.judgesModel && isOverBudget(slo, outcomesIn(slo, newest(before, 1))),
  );
  for (const { trial: number, leased } of isMissed || draft.hasDefect(TUNING_BUGS.alwaysWide)
    ? trials
    : trials.slice(0, 1)) {
    const trial = runningTrial(draft, number);
    if (trial === undefined || trial.startedUs !== null || (trial.isClusterWide && !isMissed)) continue;
    putTrial(draft, {
      ...trial,
      ...{ startedUs: nowUs, leased, leaseUntilUs: nowUs + LEASE_US },
      nodes: nodes.map((one) => ({ ...one, before: {}, during: {}, windows: 0 })),
      readings: { before, during: [], stop: null, after: [], measuredUs: nowUs },
    });
  }

  // Candidates that got no nodes are not kept waiting.
  for (const trial of draft.state[TUNING].trials)
    if (isLeasing && isRunning(trial) && trial.isWide && trial.startedUs === null)
      endTrial(draft, trial, "cancelled");
}

/** The trial's new readings by side. A node counts only while it really runs on its side's values. */
function roundOf({ state, loop }: Draft, trial: Started, readings: readonly Reading[]): Round {
  const { changes, purpose, leased, nodes } = trial;
  const agreed = valuesInForce(state, namesIn(loop, [trial]));
  const other = { ...agreed, ...valuesOf(changes, purpose === "holdback" ? "baseValue" : "value") };
  const fresh = readings.filter(({ node, endUs }) =>
    nodes.every((one) => one.node !== node || one.lastUs !== endUs),
  );
  const isOnTrial = ({ node }: Reading): boolean => purpose === "probation" || leased.includes(node);
  return {
    trial: fresh.filter(
      (one) => isOnTrial(one) && includesValues(one.point, trial.readings.stop === null ? other : agreed),
    ),
    control: fresh.filter((one) => !isOnTrial(one) && includesValues(one.point, agreed)),
  };
}

function withRound(draft: Draft, trial: Started, all: readonly Reading[]): Started {
  const { nowUs } = draft.state[TUNING];
  const { readings } = trial;
  const round = roundOf(draft, trial, all);
  // A probation may outlast the nodes that it began with.
  const joined = all
    .filter(({ node }) => trial.nodes.every((one) => one.node !== node))
    .map(({ node }) => ({ node, before: {}, during: {}, windows: 0, lastUs: 0 }));
  const nodes = [...trial.nodes, ...joined].map((one) => ({
    ...one,
    lastUs: all.find(({ node }) => node === one.node)?.endUs ?? one.lastUs,
  }));
  if (readings.stop !== null)
    return { ...trial, nodes, readings: { ...readings, after: [...readings.after, round] } };
  const renewed = { ...trial, nodes, leaseUntilUs: nowUs + LEASE_US };
  const hasSides =
    round.trial.length > 0 &&
    (round.control.length > 0 || comparesWithPast(trial) || nowUs - readings.measuredUs < IDLE_US / 2);
  if (!hasSides || !hasRequests(draft.loop, trial, readingsIn([round]))) return renewed;
  const { isIdle: _woken, ...awake } = renewed;
  const isSettled = round.trial.some(({ ageUs }) => ageUs >= caseOf(draft, trial).settleUs);
  const measuredUs = round.control.length > 0 || comparesWithPast(trial) ? nowUs : readings.measuredUs;
  const during = [...readings.during, round].slice(-ROUNDS_KEPT);
  return withFigures(draft, {
    ...awake,
    rounds: trial.rounds + Number(isSettled),
    readings: { ...readings, during, measuredUs },
  });
}

/** The figures that pages and voters see. */
function withFigures(draft: Draft, trial: Started): Started {
  const given = caseOf(draft, trial);
  const goal = mainGoalOf(given);
  // A trial on all nodes is judged by where the cluster has got to.
  const rounds = trial.isClusterWide ? given.during.slice(-3) : shownRounds(given);
  const evidence = evidenceIn(draft.loop.goals, given.before, readingsIn(rounds));
  const nodes = trial.nodes.map((one) => ({
    ...one,
    during: {},
    windows: 0,
    ...evidence.find(({ node }) => node === one.node),
  }));
  const effect = directEffect(goal, given.before, rounds);
  const [old, next] = comparesWithPast(trial)
    ? [sampleIn(goal, given.before), effect.trial]
    : trial.purpose === "holdback"
      ? [effect.trial, effect.control]
      : [effect.control, effect.trial];
  return { ...trial, nodes, pooled: pooledOf(goal, old, next, logGain(goal, old, next)) };
}

/**
 * A probation waits for requests. It needs a holdback if they have stopped since the change, which may be the cause, and a
 * holdback needs other nodes if its own get none.
 */
function onIdle(draft: Draft, trial: Started, readings: readonly Reading[]): void {
  const { loop, hasDefect } = draft;
  const elsewhere = trial.purpose === "probation" ? trial.readings.before : readings;
  if (!isProbation(trial)) endTrial(draft, trial, "no_data");
  else if (hasDefect(TUNING_BUGS.passesUnmeasured)) endTrial(draft, trial, "harmless");
  else if (loop.nodes > 1 && hasRequests(loop, trial, elsewhere)) holdBack(draft, trial, []);
  else putTrial(draft, { ...trial, isIdle: true });
}

export function applyRound(draft: Draft, { readings }: Command<"round">): void {
  const { nowUs, trials } = draft.state[TUNING];
  const started = trials.filter((one): one is Started => isRunning(one) && one.readings !== undefined);
  const measured = started.map((one) => withRound(draft, one, readings));
  const hasCure = measured.some(
    (one) => one.isWide && one.readings.stop === null && isCure(caseOf(draft, one)),
  );
  for (const [at, trial] of measured.entries()) {
    const { stop, during, measuredUs } = trial.readings;
    const isNews = stop !== null || during !== started[at]?.readings.during;
    const { verdict, isProvisional, ...reasons }: Judgement =
      isNews || (hasCure && trial.isWide)
        ? judge(draft, trial, hasCure && trial.isWide === true)
        : { verdict: null };
    if (verdict === null && stop === null && Math.abs(nowUs - measuredUs) > IDLE_US)
      onIdle(draft, trial, readings);
    else if (verdict === null) putTrial(draft, trial);
    else if (isProvisional)
      putTrial(draft, { ...trial, readings: { ...trial.readings, stop: { verdict, ...reasons } } });
    else conclude(draft, trial, { ...(stop?.settleUs && { settleUs: stop.settleUs }), ...reasons, verdict });
  }
}
