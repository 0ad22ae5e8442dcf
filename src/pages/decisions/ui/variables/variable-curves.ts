/** The Variables tab as rows on one time axis: each metric, followed by the variables that it judges. */

import { labelVariable } from "../../../../analysis/tuning/variable-wording.ts";
import { sentenceOf } from "../../../../analysis/tuning/vote-wording.ts";
import { pluralize, SECOND_US } from "../../../../engine/base/index.ts";
import type { Happening, Span } from "../../../../host/assigns/board.ts";
import type { MetricCurve } from "../../../../host/assigns/platform.ts";
import type { VariableRow, VariablesAssigns } from "../../../../host/assigns/views.ts";
import {
  choicesOf,
  isLogarithmic,
  isText,
  type VariableValue,
  valueText,
} from "../../../../web/variables/variable-values.ts";
import { shortened } from "../../../../web/widgets/words.ts";

export const SCORE_ID = "accuracy";
const VALUE_LENGTH_MAX = 16;
const CHANGES_TOLD = 2;
/** With more variables than this, those that nothing has happened to get no row until they are chosen. */
const UNFOLDED_MAX = 4;

export interface CurveGroup {
  /** Null for the variables that nothing measures. */
  readonly metric: MetricCurve | null;
  readonly curves: readonly MetricCurve[];
}

const versionsOf = ({ history }: VariablesAssigns, name: string): VariablesAssigns["history"] =>
  history.filter(({ variable }) => variable === name);

export function formatSetting(value: VariableValue, { unit }: VariableRow): string {
  return shortened(valueText(value), VALUE_LENGTH_MAX) + (unit ? `\u00a0${unit}` : "");
}

/** The curve's id and its line's name are the variable's name. It begins with the value that was in force at the span's start. */
function curveOf(assigns: VariablesAssigns, variable: VariableRow, [fromS, toS]: Span): MetricCurve {
  const { name } = variable;
  const versions = versionsOf(assigns, name);
  const tried = (assigns.tuning?.[name]?.trials ?? []).filter(
    ({ span }) => span[1] >= fromS && span[0] <= toS,
  );
  // Texts have no natural order, so the axis lists them in order of first use.
  const categories = isText(variable)
    ? [...new Set([...versions, ...tried].map(({ value }) => String(value)))]
    : choicesOf(variable);
  const placeOf = (value: VariableValue): number => categories?.indexOf(String(value)) ?? Number(value);
  const endS = Math.min(toS, assigns.endUs / SECOND_US);
  const all = versions.map(({ atUs, value }) => ({ atS: atUs / SECOND_US, value: placeOf(value) }));
  const steps = all.filter(({ atS }, at) => atS <= endS && (all[at + 1]?.atS ?? Infinity) > fromS);
  const points = [...steps, ...steps.slice(-1).map(({ value }) => ({ atS: endS, value }))];
  const trials = tried.map(({ span, value }, number) => ({ number, span, value: placeOf(value), nodes: [] }));
  return {
    ...{ id: name, title: labelVariable(variable), hint: "", unit: "" },
    timeS: points.map(({ atS }) => Math.max(fromS, atS)),
    lines: [{ name, values: points.map(({ value }) => value) }],
    variable: {
      ...{ isLogarithmic: isLogarithmic(variable) || variable.hasLogScale === true, categories, changes: [] },
      trials: trials.filter(({ span }) => span[0] < span[1]),
    },
    dots: trials.flatMap(({ span: [atS, endsS], value }) => (atS < endsS ? [] : { atS, value })),
  };
}

function scoreCurveOf({ accuracy }: VariablesAssigns): MetricCurve {
  const lineOf = (name: string, field: "mean" | "low") => ({
    name,
    values: accuracy.map((point) => 100 * point[field]),
  });
  return {
    ...{ id: SCORE_ID, title: "validation accuracy", hint: "mean and lowest agent", unit: "%" },
    timeS: accuracy.map(({ atUs }) => atUs / SECOND_US),
    lines: [lineOf("mean", "mean"), lineOf("lowest", "low")],
  };
}

function metricIdOf(assigns: VariablesAssigns, { name, hasOwnMetric }: VariableRow): string | null {
  const { tuning, metrics, accuracy } = assigns;
  const isScored = !hasOwnMetric && tuning?.[name]?.objectives.length !== 0 && accuracy.length > 0;
  return metrics?.find(({ judged }) => judged.includes(name))?.id ?? (isScored ? SCORE_ID : null);
}

/** The variables that get no row, because they have not changed, and only single agents have tried other values. */
export function listIdleVariables(assigns: VariablesAssigns, shown: string | undefined): readonly string[] {
  const { order, tuning } = assigns;
  if (tuning === undefined || order.length <= UNFOLDED_MAX) return [];
  const hasTeamTrial = (name: string): boolean =>
    tuning[name]?.trials.some(({ span }) => span[0] < span[1]) ?? false;
  return order.filter(
    (name) => name !== shown && !hasTeamTrial(name) && versionsOf(assigns, name).length < 2,
  );
}

export function groupCurves(
  assigns: VariablesAssigns,
  shown: string | undefined,
  span: Span,
): readonly CurveGroup[] {
  const idle = listIdleVariables(assigns, shown);
  const variables = assigns.order.flatMap((name) =>
    idle.includes(name) ? [] : (assigns.variables[name] ?? []),
  );
  return [...(assigns.metrics ?? []), scoreCurveOf(assigns), null]
    .map((metric) => ({
      metric: metric && withinSpan(metric, span),
      curves: variables
        .filter((variable) => metricIdOf(assigns, variable) === (metric?.id ?? null))
        .map((variable) => curveOf(assigns, variable, span)),
    }))
    .filter(({ curves }) => curves.length > 0);
}

/** The axis of a row spans all its values, so those outside the range must go. */
function withinSpan(curve: MetricCurve, [fromS, toS]: Span): MetricCurve {
  const isInside = (atS = Number.NaN): boolean => atS >= fromS && atS <= toS;
  return {
    ...curve,
    timeS: curve.timeS.filter(isInside),
    lines: curve.lines.map(({ name, values }) => ({
      name,
      values: values.filter((_, at) => isInside(curve.timeS[at])),
    })),
    dots: curve.dots?.filter(({ atS }) => isInside(atS)) ?? [],
  };
}

/** The user's actions, and the changes of the chosen variable. */
export function listMarks(assigns: VariablesAssigns, shown: string | undefined): readonly Happening[] {
  const variable = assigns.variables[shown ?? ""];
  if (variable === undefined) return assigns.actions ?? [];
  const changes = versionsOf(assigns, variable.name)
    .filter(({ version }) => version > 1)
    .map(({ atUs, value, rollback }): Happening => {
      const label = `${rollback ? "rolled back to" : labelVariable(variable)} ${formatSetting(value, variable)}`;
      return { atS: atUs / SECOND_US, kind: "decision", label, text: label };
    });
  return [...(assigns.actions ?? []), ...changes];
}

/** Where the tuning has led so far, beginning with a feature's own variables and the newest change. */
export function describeChanges(assigns: VariablesAssigns): string {
  const changedUs = ({ name }: VariableRow): number => versionsOf(assigns, name).at(-1)?.atUs ?? 0;
  const variables = assigns.order.flatMap((name) => assigns.variables[name] ?? []);
  const changed = variables
    .filter(({ value, initialValue }) => value !== initialValue)
    .sort((a, b) => Number(!a.hasOwnMetric) - Number(!b.hasOwnMetric) || changedUs(b) - changedUs(a));
  if (changed.length === 0)
    return variables.some(({ version }) => version > 1)
      ? "Every value is back where it began."
      : "No value has changed yet.";
  const clauses = changed.slice(0, CHANGES_TOLD).map((one, at) => {
    const [from, to] = [one.initialValue, one.value].map((value) => formatSetting(value, one));
    return `${labelVariable(one)} ${at === 0 ? "went " : ""}from ${from} to ${to}`;
  });
  const more = changed.length - clauses.length;
  return (
    sentenceOf(clauses.join(", and ")) + (more > 0 ? ` ${pluralize(more, "other value")} changed too.` : "")
  );
}
