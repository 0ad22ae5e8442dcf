/** The Overview's variable card: the value in force, the one before it, and the others that the agents have tried. */

import { type VariableWords, variableWords } from "#analysis/narration/variable-wording.ts";
import type { Run } from "#analysis/run/run.ts";
import { readSearchedVariables } from "#analysis/trials/in-play.ts";
import { type ObservedTrial, readObservedTrials } from "#analysis/trials/observed-trials.ts";
import {
  type GoalLevel,
  isAboutOwnSystem,
  readControl,
  readCurrentGoals,
  readFeatureVariable,
  readTeam,
} from "#mabeam/platform/index.ts";
import type { Trial, VariableRange } from "#mabeam/tuning/model/index.ts";
import { type VariableSpec, type VariableValue, variableOf } from "#mabeam/variables/index.ts";
import type { Focus } from "./focus.ts";

export interface TriedMark {
  readonly value: VariableValue;
  readonly outcome: "trying" | "worse" | "rejected" | "tried";
}

export interface VariableTrack {
  readonly words: VariableWords;
  readonly spec: VariableSpec;
  readonly range: VariableRange | undefined;
  readonly value: VariableValue;
  readonly isFrozen: boolean;
  readonly previous: VariableValue | null;
  /** Newest first, each value once. */
  readonly tried: readonly TriedMark[];
  /** What the variable is tuned for, its constraints, and any other constraint that is broken. */
  readonly goals: readonly GoalLevel[];
  /** The variables that the card can show. */
  readonly choices: readonly VariableWords[];
}

const TRIED_MAX = 4;

export function readVariableTrack(run: Run, { variable: name, actionUs }: Focus): VariableTrack | null {
  if (name === undefined) return null;
  const { nodes, scenario } = run.world;
  const { spec, history = [], isFrozen = false } = variableOf(readTeam(nodes), name) ?? {};
  const current = history.at(-1);
  if (spec === undefined || current === undefined) return null;
  const inForce = readControl(nodes, name)?.value ?? current.value;
  const trials = comparableTrials(run, name, inForce, actionUs ?? 0);
  const winner = trials.findLast(({ changes }) =>
    changes.some(({ variable, value }) => variable === name && value === inForce),
  );
  const tried = trials
    .flatMap((trial) =>
      trial.changes.flatMap(({ variable, value }) =>
        variable === name ? { value, outcome: outcomeOf(trial, winner) } : [],
      ),
    )
    .toReversed()
    .filter(({ value }, at, all) => value !== inForce && all.findIndex((one) => one.value === value) === at);
  const names = new Set([
    ...readSearchedVariables(run)[isAboutOwnSystem(nodes) ? "subject" : "searched"],
    name,
  ]);
  return {
    words: variableWords(scenario, name),
    spec,
    range: readFeatureVariable(nodes, name)?.range,
    value: inForce,
    isFrozen,
    previous: history.findLast(({ value }) => value !== inForce)?.value ?? null,
    tried: tried.slice(0, TRIED_MAX),
    goals: readCurrentGoals(nodes).filter(
      ({ variables, breaches }) => variables.includes(name) || breaches.length > 0,
    ),
    choices: Array.from(names, (one) => variableWords(scenario, one)),
  };
}

/** The trials that ran against the value in force or beside it, under the present conditions and since the user's action. */
function comparableTrials(
  run: Run,
  name: string,
  value: VariableValue,
  actionUs: number,
): readonly ObservedTrial[] {
  const changeIn = ({ changes }: Trial) => changes.find(({ variable }) => variable === name);
  const trials = readObservedTrials(run).filter(
    // A trial that waits for its start tries nothing yet.
    (one) =>
      changeIn(one) && one.startedUs !== null && one.purpose !== "probation" && one.purpose !== "holdback",
  );
  const wonUs = trials.findLast((one) => changeIn(one)?.value === value)?.startedUs ?? 0;
  return trials.filter(
    (one) =>
      one.verdict === null ||
      (one.epoch === trials.at(-1)?.epoch &&
        (one.startedUs ?? 0) >= Math.max(wonUs, actionUs) &&
        (one.startedUs === wonUs || changeIn(one)?.baseValue === value)),
  );
}

function outcomeOf(
  { verdict, vote, startedUs, pooled, isDisturbed }: ObservedTrial,
  winner: Trial | undefined,
): TriedMark["outcome"] {
  if (verdict === null) return "trying";
  if (vote === "rejected") return "rejected";
  // In a race, a verdict is against the old value, and the card compares with the new one. Two winners may differ by chance.
  const hasLost =
    verdict !== "better" &&
    !isDisturbed &&
    startedUs === winner?.startedUs &&
    pooled &&
    winner.pooled &&
    pooled.gain < winner.pooled.gain;
  return hasLost || verdict === "worse" || verdict === "harmful" ? "worse" : "tried";
}
