/**
 * The rules of "Tune it yourself". A round is an ordinary run with `tuning=off` that has the script's first input.
 * Nothing else marks it, so its link, its journal and its entry in the browser's history all reopen it.
 */

import type { TrafficSecond } from "#analysis/cluster/traffic.ts";
import type { VariableWords } from "#analysis/narration/variable-wording.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import type { GoalLevel } from "#mabeam/platform/index.ts";
import type { VariableRange } from "#mabeam/tuning/model/index.ts";
import type { VariableSpec, VariableValue } from "#mabeam/variables/index.ts";

/** In seconds of the run. A round starts once the cluster is serving. */
export const ROUND = { startS: 2, surgeS: 12, surgeEndS: 24, endS: 32 } as const;

export interface Rules {
  readonly variable: VariableWords;
  readonly spec: VariableSpec;
  readonly range?: VariableRange | undefined;
  /** The path of the setting that takes the variable's value. */
  readonly setting: string;
  readonly ends: readonly [low: string, high: string];
  /** Null where only the run will tell. */
  readonly surgePerSecond: number | null;
  readonly hasCapacity: boolean;
  readonly objectiveMs: number;
  readonly script: readonly [steady: InputRecord, surge: InputRecord, surgeEnd: InputRecord];
}

export interface Round {
  readonly value: VariableValue;
  /** Up to now, or to the end of the round. */
  readonly seconds: readonly TrafficSecond[];
  /** The tuned metrics and constraints up to the last of those seconds. */
  readonly goals: readonly GoalLevel[];
  /** False once an input of the script was due and did not come, as after an undo. Such a round has no result. */
  readonly isIntact: boolean;
}

export interface Challenge {
  readonly rules: Rules;
  /** Null unless the run is a round. */
  readonly round: Round | null;
}

/** An action that has been through a link can have its fields in another order. */
export function hasInput(inputs: readonly InputRecord[], wanted: InputRecord): boolean {
  const textOf = (action: Action): string => JSON.stringify(Object.entries(action).sort());
  return inputs.some(({ atUs, action }) => atUs === wanted.atUs && textOf(action) === textOf(wanted.action));
}

export function moveTo({ setting }: Rules, value: VariableValue): Action {
  return { kind: "set_config", target: "network", path: setting, value };
}

/** The value that an action moves the slider to, if it does. */
export function movedValue({ setting }: Rules, action: Action): VariableValue | undefined {
  return action.kind === "set_config" && action.path === setting ? action.value : undefined;
}
