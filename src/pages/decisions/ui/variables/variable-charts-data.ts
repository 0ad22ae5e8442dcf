/**
 * Data for the two charts of the variables page: accuracy over time with one variable's versions as marks, and that
 * variable's value. They share a time axis, so that cause and effect line up.
 */

import { SECOND_US } from "../../../../engine/base/index.ts";
import type { VariableRow, VariablesAssigns } from "../../../../host/assigns/views.ts";
import type { RunCurves } from "../../../../host/compare-protocol.ts";
import { type ChartData, type ChartMark, LINEAR_FROM_ZERO } from "../../../../web/charts/chart-types.ts";
import {
  choicesOf,
  isLogarithmic,
  isText,
  type VariableValue,
} from "../../../../web/variables/variable-values.ts";

const PERCENT = 100;

type History = VariablesAssigns["history"];

/** Time span of both charts in virtual seconds, up to the present; null before anything was recorded. */
function sharedSpan(assigns: VariablesAssigns): readonly [number, number] | null {
  const times = [...assigns.accuracy, ...assigns.history].map((point) => point.atUs / SECOND_US);
  if (times.length === 0) return null;
  return [Math.min(...times), assigns.endUs / SECOND_US];
}

/** Accuracy of the agents, with the versions of `variable` as marks. */
export function accuracyData(assigns: VariablesAssigns, variable: VariableRow | undefined): ChartData {
  const { accuracy } = assigns;
  return {
    timeS: accuracy.map((point) => point.atUs / SECOND_US),
    lines: [{ id: "mean", label: "mean of agents", values: accuracy.map((point) => point.mean * PERCENT) }],
    bands: [
      {
        id: "spread",
        label: "agents",
        low: accuracy.map((point) => point.low * PERCENT),
        high: accuracy.map((point) => point.high * PERCENT),
      },
    ],
    marks: versionMarks(assigns.history.filter((step) => step.variable === variable?.name)),
    scale: LINEAR_FROM_ZERO,
    spanS: sharedSpan(assigns),
    axisCharsMin: longestChoice(variable),
    stepped: false,
  };
}

/** The accuracy chart keeps as much room beside its axis as the names in the chart below need. */
function longestChoice(variable: VariableRow | undefined): number {
  const choices = variable === undefined ? null : choicesOf(variable);
  return (choices ?? []).reduce((most, choice) => Math.max(most, choice.length), 0);
}

/** Every version after the first: the first is where the run began, not a change. */
function versionMarks(history: History): ChartMark[] {
  return history.slice(1).map((step) => ({
    id: `v${step.version}`,
    atS: step.atUs / SECOND_US,
    label: `v${step.version}`,
  }));
}

export function historyData(assigns: VariablesAssigns, variable: VariableRow): ChartData {
  const steps = assigns.history.filter((step) => step.variable === variable.name);
  const categories = categoriesOf(variable, steps);
  const place = placeOf(categories);
  // A text may be too long for the axis, which then names the first version that had it.
  const labels = isText(variable)
    ? categories?.map((text) => `as v${steps.find(({ value }) => value === text)?.version}`)
    : undefined;
  const timeS = steps.map((step) => step.atUs / SECOND_US);
  const values = steps.map((step) => place(step.value));
  // The value holds until now: the line is drawn to the end of the axis.
  const end = assigns.endUs / SECOND_US;
  const last = values.at(-1);
  if (last !== undefined && (timeS.at(-1) ?? 0) < end) {
    timeS.push(end);
    values.push(last);
  }
  return {
    timeS,
    lines: [{ id: variable.name, label: variable.name, values }],
    bands: [],
    marks: versionMarks(steps),
    scale: {
      kind: isLogarithmic(variable) ? "log" : "linear",
      zeroBased: true,
      categories: labels ?? categories,
    },
    spanS: sharedSpan(assigns),
    axisCharsMin: 0,
    stepped: true,
  };
}

/** Text values have no natural order, so the axis lists them in order of first use. */
function categoriesOf(variable: VariableRow, steps: History): readonly string[] | null {
  return isText(variable) ? [...new Set(steps.map(({ value }) => String(value)))] : choicesOf(variable);
}

/** Where a value stands on the axis: itself, or its place among the choices. */
function placeOf(categories: readonly string[] | null): (value: VariableValue) => number {
  return (value) => (categories === null ? Number(value) : categories.indexOf(String(value)));
}

/** The mean accuracy of the compared run. */
export function accuracyGhost({ variables: { accuracy } }: RunCurves) {
  if (accuracy.length === 0) return null;
  const values = accuracy.map((point) => point.mean * PERCENT);
  const timeS = accuracy.map((point) => point.atUs / SECOND_US);
  return { timeS, lines: [{ id: "mean", label: "mean of agents", values }] };
}

/** The values of the same variable in the compared run. */
export function historyGhost({ variables: { history } }: RunCurves, variable: VariableRow) {
  const steps = history.filter((step) => step.variable === variable.name);
  if (steps.length === 0 || isText(variable)) return null;
  const place = placeOf(choicesOf(variable));
  const lines = [{ id: variable.name, label: variable.name, values: steps.map((step) => place(step.value)) }];
  return { timeS: steps.map((step) => step.atUs / SECOND_US), lines };
}
