/** Joins the open run, the other runs and the page's parameters into what the page and its figure show. */

import type { Band } from "#analysis/variants/band.ts";
import { DAY } from "#analysis/variants/day.ts";
import type { VariableValue } from "#mabeam/variables/index.ts";
import type { PageProps } from "../../../page.ts";
import { nearestStop, variableAxis } from "../../../parts/picture/search/scales.ts";
import { parseBySpec } from "../../../parts/variables/variable-values.ts";
import type { TuningData, Variable } from "../view/assigns.ts";
import type { Scene } from "./plot/layout.ts";
import { compareRuns } from "./standings.ts";
import { type Headline, writeHeadline } from "./verdict.ts";

type Params = PageProps<"tuning">["params"];

/** A young run does not stretch its first seconds over the whole plot. */
const SPAN_MIN_S = 8;

/** The answer to the page's own request for a suggestion. Undefined without one, and null if there is no value to suggest. */
export function findSuggestion(
  { suggestion }: TuningData,
  params: Params,
): NonNullable<TuningData["suggestion"]>["forecast"] | undefined {
  return suggestion !== null && suggestion.request === params["suggest"] ? suggestion.forecast : undefined;
}

/** Where the visitor's handle waits: in the middle of a live variable's range, and at the value of any other. */
function findRest({ spec, value, isLive }: Variable): VariableValue {
  return isLive ? nearestStop(variableAxis(spec, [spec.initial], []), 0.5) : value;
}

/** Null until the visitor has chosen a value, or has asked for a suggestion. */
export function findVisitorsValue(data: TuningData, params: Params): VariableValue | null {
  const text = String(params["fixed"] ?? "");
  const parsed = text === "" ? undefined : parseBySpec(data.variable.spec, text);
  return findSuggestion(data, params)?.value ?? (parsed?.ok ? parsed.value : null);
}

export function buildScene(
  data: TuningData,
  others: Band | null,
  fixed: VariableValue | null,
  scenario: string,
): { readonly scene: Scene; readonly headline: Headline } {
  const standings = compareRuns(data, others);
  const band = standings && others;
  const isDay = scenario === DAY.scenario;
  const handle = fixed ?? findRest(data.variable);
  // Each of these is a stop of the axis, so that the visitor's line can rest on it.
  const marked = [handle, ...[...data.path, ...(band?.rows ?? [])].map(({ value }) => value)];
  const axis = variableAxis(data.variable.spec, marked.toSorted(), [
    ...data.trials.map(({ value }) => value),
    ...data.approved.map(({ bound }) => bound),
  ]);
  const endS = Math.max(data.spanS[1], isDay ? DAY.seconds : SPAN_MIN_S);
  const day = (band?.untilS ?? 0) < DAY.seconds ? "day so far" : "day";
  return {
    scene: { data, band, standings, axis, fixed, handle, endS },
    headline: writeHeadline(data, standings, band, isDay ? day : "run"),
  };
}
