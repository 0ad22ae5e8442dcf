/** Joins the open run, the other runs and the page's parameters into what the page and its figure show. */

import type { Band } from "../../../analysis/variants/band.ts";
import { DAY } from "../../../analysis/variants/day.ts";
import type { VariableValue } from "../../../platform/mabeam/variables/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { nearestStop, variableAxis } from "../../../web/picture/search/scales.ts";
import { parseBySpec } from "../../../web/variables/variable-values.ts";
import type { TuningData, Variable } from "../view/assigns.ts";
import type { Scene } from "./plot/layout.ts";
import { compareRuns } from "./standings.ts";
import { type Headline, writeHeadline } from "./verdict.ts";

type Params = PageProps<"tuning">["params"];

/** A young run does not stretch its first seconds over the whole plot. */
const SPAN_MIN_S = 20;

/** The answer to the page's own request for a suggestion. Undefined without one, and null if there is no value to suggest. */
export function findSuggestion(
  { suggestion }: TuningData,
  params: Params,
): NonNullable<TuningData["suggestion"]>["forecast"] | undefined {
  return suggestion !== null && suggestion.request === params["suggest"] ? suggestion.forecast : undefined;
}

/** On a logarithmic scale, a whole number is rounded to a power of two, which is among the fixed values that are run anyway. */
function findMiddle(spec: Variable["spec"]): VariableValue {
  const middle = nearestStop(variableAxis(spec, [spec.initial], []), 0.5);
  const power = 2 ** Math.round(Math.log2(Number(middle)));
  return spec.type === "integer" && spec.scale === "log" && power >= spec.min && power <= spec.max
    ? power
    : middle;
}

/** Until it is moved, the line races from the middle of a live variable's range, and rests on the value of any other. */
export function findVisitorsValue(data: TuningData, params: Params): VariableValue {
  const { spec, value, isLive } = data.variable;
  const text = String(params["fixed"] ?? "");
  const parsed = text === "" ? undefined : parseBySpec(spec, text);
  const chosen = findSuggestion(data, params)?.value ?? (parsed?.ok ? parsed.value : undefined);
  return chosen ?? (isLive ? findMiddle(spec) : value);
}

export function buildScene(
  data: TuningData,
  others: Band | null,
  fixed: VariableValue,
  scenario: string,
): { readonly scene: Scene; readonly headline: Headline } {
  const standings = compareRuns(data, others);
  const band = standings && others;
  const isDay = scenario === DAY.scenario;
  // Each of these is a stop of the axis, so that the visitor's line can rest on it.
  const marked = [fixed, ...[...data.path, ...(band?.rows ?? [])].map(({ value }) => value)];
  const axis = variableAxis(
    data.variable.spec,
    marked.toSorted(),
    data.trials.map(({ value }) => value),
  );
  const endS = Math.max(data.spanS[1], isDay ? DAY.seconds : SPAN_MIN_S);
  return {
    scene: { data, band, standings, axis, fixed, endS },
    headline: writeHeadline(data, standings, band, isDay ? "day" : "run"),
  };
}
