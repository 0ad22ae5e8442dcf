/** A candidate is measured by its own requests, and after its warm-up. */

import { ln, momentsOf, varianceOf } from "#beam/numeric/index.ts";
import { logGain, readingsIn, sampleIn } from "../../measure/index.ts";
import { settleUsOf } from "../../memory/index.ts";
import {
  criteriaOf,
  type Goal,
  type Reading,
  studyOf,
  type Trial,
  type TrialReadings,
  TUNING,
} from "../../model/index.ts";
import { changeText } from "../node/narrate.ts";
import { changedTrials, type Step, stepChecker } from "./observers.ts";

/** A larger value may be a penalty, and then says nothing about when its request began. */
const DURATION_MAX_US = 5_000_000;
/** A warm-up is plain if each of so many rounds gains this much on the one before, and the last two so many standard deviations. */
const PLAIN = { rounds: 4, gain: 0.03, deviations: 5 } as const;

/** Whether the trial's figures count more windows of a node than have surely held only the candidate's requests. */
function countsEarlierRequests({ readings, nodes, leased }: Trial, { key }: Goal, settleUs: number): boolean {
  const { during = [] } = readings ?? {};
  const durationOf = ({ tails }: Reading): number => tails[key]?.longestUs ?? 0;
  const waitUs = Math.max(settleUs, ...readingsIn(during).map(durationOf));
  const { trial = [], control = [] } = during.at(-1) ?? {};
  // The figures are provisional until both sides have such a window.
  if (![trial, control].every((side) => side.some(({ ageUs }) => ageUs >= waitUs))) return false;
  const own = readingsIn(during, "trial").filter(
    (one) => one.ageUs >= Math.min(DURATION_MAX_US, durationOf(one)),
  );
  return nodes.some(
    ({ node, windows }) => leased.includes(node) && windows > own.filter((one) => one.node === node).length,
  );
}

/** Whether the trial's nodes have improved in every round, by far more than the other windows vary. */
function wasWarmingUp({ before, during }: TrialReadings, goal: Goal, nodes: number): boolean {
  // The values change within the first round.
  const rounds = during
    .slice(1)
    .map(({ trial, control }) => [sampleIn(goal, control), sampleIn(goal, trial)] as const);
  if (rounds.length < PLAIN.rounds || rounds.some(([old, next]) => old.count === 0 || next.count < nodes))
    return false;
  const usual = [...before, ...readingsIn(during, "control")].flatMap(({ values }) => values[goal.key] ?? []);
  if (usual.some((value) => value <= 0)) return false;
  const deviation = Math.sqrt(varianceOf(momentsOf(usual.map(ln))));
  const gains = rounds.map(([old, next]) => logGain(goal, old, next).gain);
  return (
    gains.slice(1).every((gain, at) => gain - Number(gains[at]) > PLAIN.gain) &&
    Number(gains.at(-1)) - Number(gains.at(-3)) > PLAIN.deviations * deviation
  );
}

/** Whether the study's objective has decided against the candidate, although its trial had rounds left. */
function hasLostEarly({ verdict, finding, decidedBy, interest, rounds, roundsMax }: Trial): boolean {
  const isByObjective = finding === undefined && decidedBy === undefined && interest === undefined;
  return (verdict === "worse" || verdict === "harmful") && isByObjective && rounds < roundsMax;
}

function problemWith(trial: Trial, { before, after, loop }: Step): string | undefined {
  const criteria = criteriaOf(loop, trial.changes);
  const { readings } = before[TUNING].trials.find(({ number }) => number === trial.number) ?? {};
  if (criteria.study === undefined || readings === undefined) return undefined;
  const { id, objective } = criteria.study;
  const { stop, during } = readings;
  if (stop !== null)
    return stop.finding === undefined &&
      hasLostEarly(trial) &&
      wasWarmingUp(readings, objective, trial.leased.length)
      ? `${changeText(trial)} has lost, although its nodes were still warming up`
      : undefined;
  const settleUs = Math.max(
    ...[before, after].map((one) => settleUsOf(criteria, studyOf(one[TUNING], id).memory)),
  );
  return trial.readings?.during !== during && countsEarlierRequests(trial, objective, settleUs)
    ? `the figures of ${changeText(trial)} count requests that began under other values`
    : undefined;
}

export const judgesLastingEffect = stepChecker<Trial>(
  {
    id: "tuning_judges_lasting_effect",
    title: "A candidate is judged neither by requests that began before it, nor by its warm-up.",
  },
  {
    // Wide trials are judged by the SLOs, as early as possible.
    subjects: (step) =>
      changedTrials(step).filter(({ leased, rounds, isWide }) => leased.length > 0 && rounds > 0 && !isWide),
    problemWith,
  },
);
