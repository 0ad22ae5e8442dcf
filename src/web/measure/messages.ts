/** Formats metrics and inputs, and handles the side effects of opening a run. */
import { pluralize } from "../../engine/base/index.ts";
import { experimentStore } from "../state/experiment-store.ts";
import { formatDuration, formatNumber } from "../widgets/format.ts";

const US_PER_MS = 1_000;

/** A value with its unit and three significant digits; milliseconds become seconds where that reads better. */
export function writeValue(value: number, unit: string): string {
  return unit === "ms" ? formatDuration(value * US_PER_MS) : formatNumber(value, unit);
}

export function writeInputs(count: number): string {
  if (count === 0) return "no inputs";
  return pluralize(count, "input");
}

/** On a phone the panel covers the page, so it closes to show the opened run. */
export function closeOnPhone(): void {
  if (matchMedia("(max-width: 640px)").matches) experimentStore.getState().verbs?.closePanel();
}
