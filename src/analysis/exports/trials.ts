/**
 * A study's trials as CSV have the columns of Optuna's `Study.trials_dataframe()`: `number` (from 0), `value`,
 * `datetime_start`, `datetime_complete`, `duration`, a `params_NAME` for each parameter, and `state`. A failed trial
 * has the state `FAIL` and no value.
 *
 * **Download CSV** on the Trials page, `export --format trials-csv` and `optimise --csv` write them. Times are virtual
 * and count from the start of 1970; `optimise` leaves them empty. With several samplers or seeds it adds
 * `user_attrs_sampler` and `user_attrs_seed`.
 *
 * @format Trials
 */

import type { Parameters, ParameterValue } from "#beam/world/scenario.ts";
import { type CsvField, csvTable } from "./csv.ts";

/** One trial of a hyperparameter study, for export. */
export interface TrialRecord {
  /** From 0. */
  readonly number: number;
  readonly state: string;
  readonly value: number | null;
  readonly beganUs: number | null;
  readonly endedUs: number | null;
  readonly params: Parameters;
  readonly userAttrs?: Parameters;
}

const US_PER_DAY = 86_400_000_000;

/** Virtual time 0 is written as the start of 1970. As in Optuna, the parameter columns are sorted by name. */
export function trialsCsv(trials: readonly TrialRecord[]): string {
  const namesOf = (field: "params" | "userAttrs"): string[] =>
    [...new Set(trials.flatMap((trial) => Object.keys(trial[field] ?? {})))].sort();
  const [params, attrs] = [namesOf("params"), namesOf("userAttrs")];
  const header = [
    ...["number", "value", "datetime_start", "datetime_complete", "duration"],
    ...params.map((name) => `params_${name}`),
    ...attrs.map((name) => `user_attrs_${name}`),
    "state",
  ];
  const rows = trials.map(({ number, value, beganUs, endedUs, state, ...trial }): readonly CsvField[] => [
    number,
    value ?? undefined,
    beganUs === null ? undefined : dateTime(beganUs),
    endedUs === null ? undefined : dateTime(endedUs),
    beganUs === null || endedUs === null ? undefined : duration(endedUs - beganUs),
    ...params.map((name) => fieldOf(trial.params[name])),
    ...attrs.map((name) => fieldOf(trial.userAttrs?.[name])),
    state.toUpperCase(),
  ]);
  return csvTable(header, rows);
}

function fieldOf(value: ParameterValue | undefined): CsvField {
  if (typeof value !== "boolean") return value;
  return value ? "True" : "False";
}

/** No run lasts a virtual month. */
function dateTime(us: number): string {
  return `1970-01-${padded(1 + us / US_PER_DAY, 2)} ${timeOfDay(us)}`;
}

function duration(us: number): string {
  return `${Math.floor(us / US_PER_DAY)} days ${timeOfDay(us)}`;
}

function timeOfDay(us: number): string {
  const seconds = (us % US_PER_DAY) / 1e6;
  return `${padded(seconds / 3_600, 2)}:${padded((seconds / 60) % 60, 2)}:${padded(seconds % 60, 2)}.${padded(us % 1e6, 6)}`;
}

function padded(value: number, digits: number): string {
  return String(Math.floor(value)).padStart(digits, "0");
}
