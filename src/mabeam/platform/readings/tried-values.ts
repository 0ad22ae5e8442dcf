/** The values that a live or a measured variable's study knows, now or at the moment of a past decision. */

import type { Node } from "#beam/kernel/index.ts";
import { varianceOf } from "#beam/numeric/index.ts";
import {
  CORRELATION,
  excessOf,
  isLogarithmic,
  lossOf,
  lossOfLevel,
  mergeAll,
  withFewValues,
  Z_95,
} from "../../tuning/measure/index.ts";
import {
  agreedValues,
  criteriaOf,
  definitionOf,
  type Goal,
  goalText,
  includesValues,
  isProbation,
  isSameGoal,
  type Loop,
  type Observation,
  type Sample,
  type Study,
  sourceOf,
  studyOf,
  type Trial,
  type Values,
  valuesOf,
} from "../../tuning/model/index.ts";
import {
  DECISION_LOG,
  type DecisionFact,
  DROPPED_LOG,
  type DroppedFact,
  readFacts,
} from "../../tuning/processes/evidence-log.ts";
import { figureOf, samplesOf } from "./evidence.ts";
import { loopOn } from "./proposals.ts";
import { type Quantity, quantityOf } from "./quantity.ts";
import { hasMergedQuantile, quotedQuantile } from "./quoted-quantile.ts";
import { readTeam } from "./team.ts";
import { readTuning } from "./trials.ts";

export interface TriedValue {
  readonly values: Values;
  /** Infinite where there is no measured figure: training has diverged, or failed requests count as a penalty. */
  readonly mean: number;
  /** Its 95% interval, if that is known. */
  readonly interval: readonly [low: number, high: number] | null;
  /** It was measured before the conditions last changed. */
  readonly isEarlier: boolean;
  readonly breaksConstraint: boolean;
}

export interface TriedValues {
  readonly quantity: Quantity;
  readonly target: number | null;
  /** Of two with the same values, the later one counts. */
  readonly points: readonly TriedValue[];
  /** The values that the points were compared with. */
  readonly agreed: Values;
  /** A variable that is searched together with this one, because each one's measure reads the other. */
  readonly coupled: string | undefined;
}

/** A surge is noticed as several changes of conditions, with little evidence between them. */
const EARLIER_STUDIES = 3;
const UNMEASURED: readonly Trial["verdict"][] = [null, "conditions_changed", "cancelled"];

/** The trials of a proposal, oldest first, also after the loop has dropped them. */
export function readTrialsOf(nodes: readonly Node[], proposal: string): readonly Trial[] {
  const logged = readFacts<DecisionFact>(nodes, DECISION_LOG).map(([, { trial }]) => trial);
  const own = [...logged, ...readTuning(nodes).trials].filter((one) => one.proposal === proposal);
  return [...new Map(own.map((one) => [one.number, one])).values()].sort((a, b) => a.number - b.number);
}

/** The first trial of a proposal, with what its study knew when the value was proposed. */
export function readDecisionFact(nodes: readonly Node[], proposal: string): DecisionFact | undefined {
  return readFacts<DecisionFact>(nodes, DECISION_LOG).find(
    ([, { trial }]) => trial.proposal === proposal,
  )?.[1];
}

/** With a proposal's `trials`, it is the study as it was when the first of them ended. Undefined for training, and without the loop. */
export function readTriedValues(
  nodes: readonly Node[],
  name: string,
  trials: readonly Trial[],
): TriedValues | undefined {
  const loop = loopOn(nodes);
  const source = loop && sourceOf(loop, name);
  if (loop === undefined || source === undefined || source === "training") return undefined;
  const [tuning, team] = [readTuning(nodes), readTeam(nodes)];
  const criteria = criteriaOf(loop, [{ variable: name }]);
  const goal = source === "live" ? (criteria.study?.objective ?? criteria.constraints[0]) : undefined;
  const id = goal === undefined ? name : (criteria.study?.id ?? null);
  const then = readFacts<DecisionFact>(nodes, DECISION_LOG).find(
    ([number, { trial }]) => number === trials[0]?.number && trial.study === id,
  )?.[1];
  const study = then?.study ?? studyOf(tuning, id);
  const agreed = {
    ...(then?.agreed ?? agreedValues(team, Object.keys(team.variables))),
    ...valuesOf(trials[0]?.changes ?? [], "baseValue"),
  };
  const metric = definitionOf(loop, name)?.spec.metric;
  const pointsOf = (observations: readonly Observation[], isEarlier: boolean): readonly TriedValue[] =>
    merged(observations).map((one) => pointOf(one, isEarlier, goal ?? (metric?.isMaximized ? -1 : 1)));
  const dropped = readFacts<DroppedFact>(nodes, DROPPED_LOG)
    .filter(([, fact]) => fact.id === id && fact.study.epoch < study.epoch)
    .slice(-EARLIER_STUDIES);
  const untilUs = then?.trial.endedUs ?? Infinity;
  const known = tuning.trials.filter((one) => one.study === id && (one.endedUs ?? Infinity) <= untilUs);
  const measuredIn = ({ observations, epoch }: Study): readonly Observation[] => {
    const own = known.filter((one) => one.epoch === epoch);
    return goal ? observations.map((one) => asMeasured(loop, goal, one, own)) : observations;
  };
  const ofTrials = trials.map((trial) => ({ trial, isEarlier: trial.epoch < study.epoch }));
  return {
    quantity: goal
      ? quantityOf(nodes, goal, metric?.name)
      : { name: "cost", isMaximized: false, ...metric, unit: "", isLog: false },
    target: (goal && criteria.study?.target && criteria.study.target * goalText(goal).scale) ?? null,
    points: [
      ...dropped.flatMap(([, fact]) => pointsOf(measuredIn(fact.study), true)),
      ...pointsOf(measuredIn(study), false),
      // The two values in question get the figures of their trial, which the sentences beside the plot quote.
      ...ofTrials.flatMap(({ trial, isEarlier }) =>
        goal === undefined ? [] : pointsOf(observationsIn(loop, goal, trial, agreed), isEarlier),
      ),
      ...ofTrials.flatMap(({ trial, isEarlier }) => (goal ? [] : pooledPoint(trial, agreed, isEarlier))),
    ],
    agreed,
    coupled: study.reads.find((other) => studyOf(tuning, other).reads.includes(name)),
  };
}

/** The study rescales a value's figure, and pools it over changing loads. Pages give the figure of its newest trial. */
function asMeasured(loop: Loop, goal: Goal, observation: Observation, trials: readonly Trial[]): Observation {
  const sideIn = ({ from, changes }: Trial): number =>
    (["baseValue", "value"] as const).findIndex((field) =>
      includesValues({ ...from, ...valuesOf(changes, field) }, observation.values),
    );
  const trial = trials.findLast(
    (one) => !isProbation(one) && !UNMEASURED.includes(one.verdict) && sideIn(one) >= 0,
  );
  if (trial === undefined || (isLogarithmic(goal) && !hasMergedQuantile(trial, goal))) return observation;
  const { loss } = observationsIn(loop, goal, trial, {})[sideIn(trial)] as Observation;
  return loss.count === 0 ? observation : { ...observation, loss };
}

/** Agents each add observations of their own. */
function merged(observations: readonly Observation[]): readonly Observation[] {
  const byValues = new Map<string, Observation>();
  for (const one of observations) {
    const key = JSON.stringify(one.values);
    const known = byValues.get(key);
    byValues.set(key, known === undefined ? one : { ...one, loss: mergeAll([known.loss, one.loss]) });
  }
  return [...byValues.values()].filter(({ loss }) => loss.count > 0);
}

/** `scale` is a live goal, or the sign of a measure. */
function pointOf(
  { values, loss, excess = 0 }: Observation,
  isEarlier: boolean,
  scale: Goal | 1 | -1,
): TriedValue {
  const isLive = typeof scale !== "number";
  const figure = (one: number): number => (isLive ? figureOf(scale, one) : scale * one + 0);
  const [mean, { count }] = [isLive ? lossOfLevel(scale, loss) : loss.mean, loss];
  const error = (isLive ? CORRELATION : 1) * Math.sqrt(varianceOf(loss) / count);
  const margin = count < 2 ? null : Z_95 * withFewValues(error, count - 1);
  const [a, b] = [figure(mean - (margin ?? 0)), figure(mean + (margin ?? 0))];
  const interval = margin === null ? null : ([Math.min(a, b), Math.max(a, b)] as const);
  return { values, mean: figure(mean), interval, isEarlier, breaksConstraint: excess > 0 };
}

/** The two sides of a live trial. The study learns of them only at its end, and never of a probation's. */
function observationsIn(loop: Loop, goal: Goal, trial: Trial, agreed: Values): readonly Observation[] {
  if (trial.source !== "live") return [];
  const { study } = criteriaOf(loop, trial.changes);
  // The ballots quote the effect that the log has kept, which can differ from the plain means.
  const isVotedOn = trial.finding === undefined && (trial.interest !== undefined || trial.purpose === "vote");
  const interest = loop.interests.find((one) => isSameGoal(one.goal, goal));
  const voted = isVotedOn && interest ? trial.effects?.[interest.id] : quotedQuantile(loop, trial, goal);
  return [agreed, { ...agreed, ...valuesOf(trial.changes) }].map((values, side) => {
    const sample = (of: Goal): Sample => samplesOf(of, trial)[side] as Sample;
    const isBroken = study?.constraints.some((one) => excessOf(one, sample(one)) > 0);
    const loss = sample(goal);
    const mean = voted ? lossOf(goal, side === 0 ? voted.current : voted.candidate) : lossOfLevel(goal, loss);
    return { values, loss: { count: loss.count, mean, squares: loss.squares }, excess: isBroken ? 1 : 0 };
  });
}

/** A trial of several measures pools their relative gains, which is no figure of this one. */
function pooledPoint({ pooled, changes }: Trial, agreed: Values, isEarlier: boolean): readonly TriedValue[] {
  if (pooled === null || changes.length > 1) return [];
  const { candidate: mean, current } = pooled;
  const margin = pooled.margin && pooled.margin * (Math.abs(current) || Math.abs(mean) || 1);
  const interval = margin ? ([mean - margin, mean + margin] as const) : null;
  return [
    { values: { ...agreed, ...valuesOf(changes) }, mean, interval, isEarlier, breaksConstraint: false },
  ];
}
